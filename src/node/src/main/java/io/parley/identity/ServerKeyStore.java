package io.parley.identity;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.jspecify.annotations.Nullable;

/** The PKCS #12 file from which a server takes its HTTPS certificate. For one thread at a time. */
public final class ServerKeyStore {
  /** The alias, and the password that the format requires. The file's mode protects the key. */
  private static final String NAME = "parley";

  private final Path file;
  private final Credentials.Source source;
  private @Nullable Credentials written;

  /**
   * Follows PEM files. Only the key and chain are used, so the chain stands in for the authorities.
   */
  public ServerKeyStore(Path file, Path chain, Path key) {
    this.file = file;
    this.source = new PemCredentials(null, chain, key, chain);
  }

  /** Makes certificates from the file {@code secret} beside it, and writes {@code ca.pem} there. */
  public ServerKeyStore(Path file, InstantSource clock, String... hosts) {
    this.file = file;
    this.source =
        new SecretCredentials(NAME, new SecretFile(file.resolveSibling("secret")), clock, hosts);
  }

  /** Returns whether the certificate has changed. A failure leaves the file as it was. */
  public boolean update() throws IOException, GeneralSecurityException {
    Credentials now = source.current();
    if (now.equals(written)) {
      return false;
    }
    if (source instanceof SecretCredentials own) {
      StringWriter text = new StringWriter();
      try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
        // The signing authority comes first, because keytool imports only the first certificate of
        // a file.
        for (X509Certificate authority : own.signers()) {
          pem.writeObject(authority);
        }
      }
      replace(file.resolveSibling("ca.pem"), text.toString().getBytes(StandardCharsets.US_ASCII));
    }
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry(
        NAME, now.key(), NAME.toCharArray(), now.chain().toArray(X509Certificate[]::new));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.store(bytes, NAME.toCharArray());
    replace(file, bytes.toByteArray());
    written = now;
    return true;
  }

  public X509Certificate certificate() throws IOException, GeneralSecurityException {
    return (X509Certificate)
        KeyStore.getInstance(file.toFile(), NAME.toCharArray()).getCertificate(NAME);
  }

  private static void replace(Path file, byte[] content) throws IOException {
    Path part = Files.createTempFile(file.resolveSibling(""), null, ".part");
    try {
      Files.write(part, content, StandardOpenOption.SYNC);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
