package io.parley.identity;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNamesBuilder;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.jcajce.provider.asymmetric.util.EC5Util;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * The certificate authority that each node derives from the cluster's secret. All nodes get the
 * same P-256 key, so signing a certificate proves knowledge of the secret.
 */
final class SecretAuthority {
  /**
   * How long a certificate is valid before and after its creation. Finite, but longer than
   * accidental clock skew between nodes.
   */
  static final Duration VALID = Duration.ofDays(7);

  private static final String PURPOSE = "parley cluster authority P-256";

  /**
   * The derived bytes for the private key. They have 64 bits more than the curve's order, so that
   * reducing them leaves no noticeable bias (FIPS 186-5, A.2.1).
   */
  private static final int KEY_BYTES = 40;

  /** RFC 5280, 4.1.2.5: no known end. */
  private static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

  private final PrivateKey key;
  private final X500Principal name;
  private final X509Certificate certificate;

  SecretAuthority(ClusterSecret secret) {
    X9ECParameters curve = CustomNamedCurves.getByName("P-256");
    // A key generator would not give each node the same key, so the key is computed here: the
    // private key is a number from 1 to n - 1, and the public key is that multiple of the base
    // point.
    BigInteger scalar =
        new BigInteger(1, secret.derive(PURPOSE, KEY_BYTES))
            .mod(curve.getN().subtract(BigInteger.ONE))
            .add(BigInteger.ONE);
    org.bouncycastle.math.ec.ECPoint point =
        new FixedPointCombMultiplier().multiply(curve.getG(), scalar).normalize();
    try {
      KeyFactory keys = KeyFactory.getInstance("EC");
      var domain = EC5Util.convertToSpec(curve);
      key = keys.generatePrivate(new ECPrivateKeySpec(scalar, domain));
      PublicKey publicKey =
          keys.generatePublic(
              new ECPublicKeySpec(
                  new ECPoint(
                      point.getAffineXCoord().toBigInteger(),
                      point.getAffineYCoord().toBigInteger()),
                  domain));
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(publicKey.getEncoded());
      // The name includes a hash of the key, so that the authorities of two secrets differ in name.
      name = new X500Principal("CN=Parley cluster " + HexFormat.of().formatHex(digest, 0, 8));
      JcaX509v3CertificateBuilder own =
          new JcaX509v3CertificateBuilder(
              name, BigInteger.ONE, Date.from(Instant.EPOCH), Date.from(NO_END), name, publicKey);
      own.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
      own.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
      own.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          new JcaX509ExtensionUtils().createSubjectKeyIdentifier(publicKey));
      certificate = signed(own);
    } catch (GeneralSecurityException | OperatorCreationException | CertIOException e) {
      throw new IllegalStateException("This JVM does not support P-256 keys", e);
    }
  }

  /** The trust anchor for node certificates. */
  TrustAnchor anchor() {
    return new TrustAnchor(certificate, null);
  }

  /** A certificate for a node's key, valid for either side of a connection. */
  X509Certificate certify(
      String node, KeyPair keys, BigInteger serial, Instant now, String... hosts) {
    try {
      JcaX509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
              name,
              serial,
              Date.from(now.minus(VALID)),
              Date.from(now.plus(VALID)),
              new X500Principal("CN=" + node),
              keys.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(
          Extension.extendedKeyUsage,
          false,
          new ExtendedKeyUsage(
              new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
      if (hosts.length > 0) {
        GeneralNamesBuilder names = new GeneralNamesBuilder();
        for (String host : hosts) {
          int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
          names.addName(new GeneralName(type, host));
        }
        builder.addExtension(Extension.subjectAlternativeName, false, names.build());
        // Strict clients, such as Python's, require the key identifiers.
        builder.addExtension(
            Extension.authorityKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
      }
      return signed(builder);
    } catch (OperatorCreationException | CertIOException | GeneralSecurityException e) {
      throw new IllegalStateException("No certificate for " + node, e);
    }
  }

  private X509Certificate signed(JcaX509v3CertificateBuilder builder)
      throws OperatorCreationException, CertificateException {
    return new JcaX509CertificateConverter()
        .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }
}
