package io.parley.app.site.service.transfer;

import io.parley.node.config.ProxySettings;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.outbound.HttpProxy;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The settings by which a site, such as a shop, connects to its headquarters. */
@NullMarked
public final class LinkSettings {
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

  public static final Setting<Optional<URI>> URL =
      new Setting<>(
          "parley.link.url",
          "",
          "an https URL without login or query, such as https://hq.example.org/parley; http only on loopback",
          "The URL of the headquarters to which this site connects. Set it only on the"
              + " nodes of a site.",
          text -> text.isEmpty() ? Optional.empty() : Optional.of(headquarters(text)),
          // Secret, so that the refusal of a URL with the token in it does not quote that.
          true);

  public static final Setting<Optional<Path>> TOKEN_FILE =
      Setting.file(
          "parley.link.token-file",
          "A file with the token by which this site logs in to headquarters. Every node of"
              + " the site needs the file, even after the site has enrolled.");

  public static final Setting<Optional<Path>> AUTHORITIES =
      Setting.file(
          "parley.link.authorities",
          "A PEM file with the certificates that this site trusts when it connects to"
              + " headquarters. If unset, the site uses Java's default trust store.");

  public static final Setting<Optional<URI>> PROXY =
      ProxySettings.url("parley.link.proxy", "The proxy through which this site connects.");

  public static final Setting<Optional<Path>> PROXY_LOGIN_FILE =
      ProxySettings.loginFile("parley.link.proxy-login-file");

  public static final Setting<Duration> MARGIN =
      Setting.duration(
          "parley.link.margin",
          Duration.ofDays(7),
          Duration.ZERO,
          Duration.ofDays(3650),
          "How long a site keeps entries after it has delivered them. If headquarters is"
              + " restored from a backup that is younger than this, the site can send the lost"
              + " entries again.");

  public static final List<Setting<?>> ALL =
      List.of(URL, TOKEN_FILE, AUTHORITIES, PROXY, PROXY_LOGIN_FILE, MARGIN);

  private LinkSettings() {}

  public static HttpProxy proxy(Settings settings) {
    return ProxySettings.proxy(settings, PROXY, PROXY_LOGIN_FILE);
  }

  private static URI headquarters(String text) {
    URI url = Setting.httpUrl(text.replaceFirst("(/api/v1)?/*$", ""));
    Setting.require(
        url.getScheme().equalsIgnoreCase("https") || LOOPBACK.matcher(url.getHost()).matches(),
        "https");
    return url;
  }
}
