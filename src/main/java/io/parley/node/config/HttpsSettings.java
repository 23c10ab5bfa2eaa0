package io.parley.node.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The certificate of the HTTPS port that {@code parley-server} opens. */
public final class HttpsSettings {
  public static final Setting<Optional<Path>> CERTIFICATE =
      Setting.file(
          "parley.https.certificate",
          "The PEM chain for parley.run.address. Left out: one is made.");
  public static final Setting<Optional<Path>> KEY =
      Setting.file("parley.https.key", "Its PEM key, not encrypted, which others may not read.");
  public static final Setting<Optional<Path>> KEY_STORE =
      Setting.file("parley.https.key-store", "The server's copy of both. Set by parley-server.");

  static final List<Setting<?>> ALL = List.of(CERTIFICATE, KEY, KEY_STORE);

  private HttpsSettings() {}
}
