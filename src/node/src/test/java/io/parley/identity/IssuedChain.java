package io.parley.identity;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.NullMarked;

/** The certificates root, middle and leaf, each issued by the one before, and a stranger. */
@NullMarked
public final class IssuedChain {
  private final Map<String, KeyPair> keys = new HashMap<>();
  private final Map<String, X509Certificate> certificates = new HashMap<>();

  /** The leaf's key has this algorithm. */
  public IssuedChain(String algorithm) throws Exception {
    // As with public authorities, the root's curve is not the others'.
    KeyPairGenerator root = KeyPairGenerator.getInstance("EC");
    root.initialize(384);
    issue("root", "root", root.generateKeyPair());
    issue("middle", "root", CertificateFiles.keys());
    issue("leaf", "middle", KeyPairGenerator.getInstance(algorithm).generateKeyPair());
    issue("stranger", "stranger", CertificateFiles.keys());
  }

  private void issue(String name, String issuer, KeyPair pair) throws Exception {
    keys.put(name, pair);
    Instant now = Instant.now();
    var builder =
        new JcaX509v3CertificateBuilder(
            new X500Principal("CN=" + issuer),
            BigInteger.valueOf(keys.size()),
            Date.from(now.minus(Duration.ofDays(1))),
            Date.from(now.plus(Duration.ofDays(1))),
            new X500Principal("CN=" + name),
            pair.getPublic());
    builder.addExtension(
        Extension.basicConstraints, true, new BasicConstraints(!name.equals("leaf")));
    var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys(issuer).getPrivate());
    certificates.put(name, new JcaX509CertificateConverter().getCertificate(builder.build(signer)));
  }

  public KeyPair keys(String name) {
    return Objects.requireNonNull(keys.get(name));
  }

  /** The names are separated by spaces. */
  public List<X509Certificate> certificates(String names) {
    return Stream.of(names.split(" ", -1)).map(certificates::get).toList();
  }

  public Path write(Path file, String names) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
      for (X509Certificate one : certificates(names)) {
        pem.writeObject(one);
      }
    }
    return Files.writeString(file, text.toString());
  }
}
