package io.parley.identity;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;

/**
 * This node's identity and trust on the member port. Uses TLS 1.3 (RFC 8446) with a certificate on
 * both sides, whose common name is the node's id. Thread-safe.
 */
public final class MemberIdentity {
  private static final Logger LOG = System.getLogger(MemberIdentity.class.getName());

  private record Loaded(Credentials credentials, SSLContext context, X509TrustManager trust) {}

  private final String node;
  private final Credentials.Source source;
  private volatile Loaded loaded;

  /** The last logged failure of {@link #refresh}, so that it is not logged again on each call. */
  private String failure = "";

  private MemberIdentity(String node, Credentials.Source source) {
    this.node = node;
    this.source = source;
    this.loaded = load(source.current());
  }

  /**
   * An identity derived from the cluster's secret.
   *
   * @param secrets at least one; the first signs this node's certificate, and all are trusted
   * @throws IllegalArgumentException if there is none, or one that is not allowed
   */
  public static MemberIdentity ofSecrets(
      String node, Supplier<List<ClusterSecret>> secrets, InstantSource clock) {
    return new MemberIdentity(node, new SecretCredentials(node, secrets, clock));
  }

  /**
   * An identity from the operator's PEM files (RFC 7468).
   *
   * @param chain the node's certificate, with any intermediate certificates
   * @param key the private key of the node's certificate, not encrypted
   * @param authorities certificates of the trusted authorities
   * @throws IllegalArgumentException naming the file, and what is wrong with it
   */
  public static MemberIdentity ofFiles(String node, Path chain, Path key, Path authorities) {
    return new MemberIdentity(node, new PemCredentials(node, chain, key, authorities));
  }

  /** The node's id. */
  public String node() {
    return node;
  }

  /** The TLS context for new connections. */
  public SSLContext context() {
    return loaded.context();
  }

  /** Whether this certificate chain is trusted now. */
  public boolean trusts(List<X509Certificate> chain) {
    try {
      // "UNKNOWN" is the key exchange type that the JDK itself passes for TLS 1.3.
      loaded.trust().checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }

  /**
   * The id of the node that a certificate is for.
   *
   * @throws CertificateException if it has no common name, or several
   */
  public static String nodeOf(X509Certificate certificate) throws CertificateException {
    RDN[] names =
        X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded())
            .getRDNs(BCStyle.CN);
    if (names.length != 1 || names[0].isMultiValued()) {
      throw new CertificateException(
          "subject: got "
              + certificate.getSubjectX500Principal()
              + ", want one common name (CN), the node's id");
    }
    return IETFUtils.valueToString(names[0].getFirst().getValue());
  }

  /**
   * Loads a changed secret, changed files or a renewed certificate. If that fails, logs the error
   * and keeps the old credentials.
   *
   * @return whether the credentials changed
   */
  public synchronized boolean refresh() {
    try {
      Credentials now = source.current();
      failure = "";
      if (now.equals(loaded.credentials())) {
        return false;
      }
      loaded = load(now);
      return true;
    } catch (RuntimeException e) {
      if (!e.toString().equals(failure)) {
        failure = e.toString();
        LOG.log(
            Level.ERROR,
            "The new secret or certificate cannot be used; this node keeps the old one until you correct the file named below",
            e);
      }
      return false;
    }
  }

  private static Loaded load(Credentials credentials) {
    try {
      PKIXBuilderParameters validation =
          new PKIXBuilderParameters(credentials.authorities(), new X509CertSelector());
      validation.setRevocationEnabled(false);
      credentials.time().ifPresent(time -> validation.setDate(Date.from(time)));
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(new CertPathTrustManagerParameters(validation));
      // The key store exists only in memory, to hand the key to the JDK, so it needs no password.
      char[] password = {};
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(null, password);
      keys.setKeyEntry(
          "node", credentials.key(), password, credentials.chain().toArray(X509Certificate[]::new));
      KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
      keyManagers.init(keys, password);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(keyManagers.getKeyManagers(), trust.getTrustManagers(), new SecureRandom());
      return new Loaded(credentials, context, x509(trust));
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("certificates: " + credentials + ": " + e, e);
    }
  }

  private static X509TrustManager x509(TrustManagerFactory factory) {
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509TrustManager trust) {
        return trust;
      }
    }
    throw new IllegalStateException("This JVM has no X.509 trust manager");
  }
}
