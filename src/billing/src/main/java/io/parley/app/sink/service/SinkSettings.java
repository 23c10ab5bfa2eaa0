package io.parley.app.sink.service;

import io.parley.node.config.ProxySettings;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.outbound.HttpProxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Where sinks may deliver entries. These are settings, so that no API call can add a target. */
@NullMarked
public final class SinkSettings {
  public static final Setting<List<URI>> URLS =
      new Setting<>(
          "parley.sinks.urls",
          "",
          "http or https URLs without login or query, separated by commas",
          "The URL prefixes to which webhook sinks may post. If unset, no webhook is" + " allowed.",
          text -> words(text).stream().map(Setting::httpUrl).toList(),
          // A path may hold a token.
          true);

  public static final Setting<List<String>> DATA_SOURCES =
      new Setting<>(
          "parley.sinks.data-sources",
          "",
          "JNDI names such as jdbc/dwh, separated by commas",
          "The application server's data sources into which sinks may write. If unset, no"
              + " sink may write to a database.",
          SinkSettings::words);

  public static final Setting<Optional<Path>> SECRETS =
      new Setting<>(
          "parley.sinks.secrets",
          "",
          "the path of a folder",
          "The folder with the secrets of webhooks, each in a file that has the secret's"
              + " name. Keep no other files in this folder.",
          text -> text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text)));

  public static final Setting<Optional<URI>> PROXY =
      ProxySettings.url("parley.sinks.proxy", "The proxy through which webhooks are posted.");

  public static final Setting<Optional<Path>> PROXY_LOGIN_FILE =
      ProxySettings.loginFile("parley.sinks.proxy-login-file");

  public static final List<Setting<?>> ALL =
      List.of(URLS, DATA_SOURCES, SECRETS, PROXY, PROXY_LOGIN_FILE);

  private SinkSettings() {}

  public static HttpProxy proxy(Settings settings) {
    return ProxySettings.proxy(settings, PROXY, PROXY_LOGIN_FILE);
  }

  private static List<String> words(String text) {
    return Arrays.stream(text.split("[,\\s]+", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
