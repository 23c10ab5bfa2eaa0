package io.parley.node.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The certificate of the HTTPS port that {@code parley-server} opens. */
public final class HttpsSettings {
  public static final Setting<Optional<Path>> CERTIFICATE =
      Setting.file(
          "parley.https.certificate",
          "A PEM file with the certificate chain for the HTTPS port that parley.run.address"
              + " opens. If unset, parley-server generates a certificate.");
  public static final Setting<Optional<Path>> KEY =
      Setting.file(
          "parley.https.key",
          "A private PEM file with the unencrypted key for parley.https.certificate.");
  public static final Setting<Optional<Path>> KEY_STORE =
      Setting.file(
          "parley.https.key-store",
          "The key store into which parley-server copies the HTTPS certificate and key for"
              + " WildFly. You need not set it, because parley-server does.");

  static final List<Setting<?>> ALL = List.of(CERTIFICATE, KEY, KEY_STORE);

  private HttpsSettings() {}
}
