package io.parley.identity;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/** A node's PEM files, issued by the administrator's own certificate authority. */
public final class CertificateFiles {
  private final Path folder;
  private final SecretAuthority authority;

  /**
   * @param seed determines the authority; at least 32 characters
   */
  public CertificateFiles(Path folder, String seed) {
    this.folder = folder;
    this.authority = new SecretAuthority(ClusterSecret.of(seed));
  }

  /** Returns the identity of a node that uses these files. */
  public MemberIdentity identity(String node) throws GeneralSecurityException, IOException {
    KeyPair keys = keys();
    X509Certificate certificate = authority.certify(node, keys, BigInteger.TEN, Instant.now());
    return MemberIdentity.ofFiles(
        node,
        write(node + ".pem", certificate),
        write(node + ".key", new JcaPKCS8Generator(keys.getPrivate(), null)),
        write("authorities.pem", authority.anchor().getTrustedCert()));
  }

  static KeyPair keys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  private Path write(String name, Object object) throws IOException {
    return write(folder.resolve(name), object);
  }

  /** One PEM file, which nobody but this user may read. */
  public static Path write(Path file, Object object) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(object);
    }
    Files.writeString(file, text.toString());
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }
}
