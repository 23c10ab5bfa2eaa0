package io.parley.node.config;

import io.parley.identity.PrivateFile;
import io.parley.outbound.HttpProxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Declares and reads the settings of a proxy for outbound calls. */
@NullMarked
public final class ProxySettings {
  private static final int MAX_LOGIN_BYTES = 4096;

  private ProxySettings() {}

  public static Setting<Optional<URI>> url(String name, String purpose) {
    return new Setting<>(
        name,
        "",
        "an http URL without login or query, such as http://proxy:3128",
        purpose + " If unset, Java's system properties choose the proxy.",
        text -> text.isEmpty() ? Optional.empty() : Optional.of(Setting.httpUrl(text)),
        // Secret, so that the refusal of a URL with the login in it does not quote that.
        true);
  }

  public static Setting<Optional<Path>> loginFile(String name) {
    return Setting.file(
        name, "A private file with the line USER:PASSWORD. Set it if the proxy requires a login.");
  }

  public static HttpProxy proxy(
      Settings settings, Setting<Optional<URI>> url, Setting<Optional<Path>> loginFile) {
    Optional<PrivateFile> file =
        settings
            .get(loginFile)
            .map(path -> new PrivateFile(loginFile.name(), path, MAX_LOGIN_BYTES));
    return new HttpProxy(
        settings.get(url).orElse(null), () -> file.map(ProxySettings::login), loginFile.name());
  }

  private static String login(PrivateFile file) {
    List<String> lines = file.lines();
    if (lines.size() != 1 || lines.get(0).indexOf(':') < 1) {
      throw file.refused("has no login, want one line USER:PASSWORD");
    }
    return lines.get(0);
  }
}
