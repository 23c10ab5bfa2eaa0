package io.parley.identity;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts the certificates of a file into the order that TLS needs. It uses only the JDK, because the
 * launcher checks a chain with it before a node starts.
 */
public final class CertificateChain {
  /** A signature algorithm for each usual type of key. */
  private static final Map<String, String> SIGNATURES =
      Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

  private CertificateChain() {}

  /**
   * Returns the key's certificate, followed by each one's issuer.
   *
   * @throws IllegalArgumentException naming the file at fault
   */
  public static List<X509Certificate> of(
      List<X509Certificate> certificates, Path file, PrivateKey key, Path keyFile) {
    // The key may fit no certificate, because a renewal replaces two files, and a node may read
    // them between the two replacements.
    X509Certificate leaf =
        leaf(certificates, key)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "certificates: %s has another key, want the one of the certificate in %s"
                            .formatted(keyFile, file)));
    List<X509Certificate> rest = new ArrayList<>(certificates);
    List<X509Certificate> chain = new ArrayList<>();
    for (Optional<X509Certificate> next = Optional.of(leaf);
        next.isPresent();
        next = issuer(next.get(), rest)) {
      X509Certificate found = next.get();
      chain.add(found);
      // Other certificates for the same key go too, such as a cross-signed copy. That also ends the
      // loop at a root, which is its own issuer.
      rest.removeIf(one -> one.getPublicKey().equals(found.getPublicKey()));
    }
    X509Certificate last = chain.get(chain.size() - 1);
    // Leftover certificates, while the chain has not reached a root, mean that a link between them
    // is missing. Clients would fail on that gap long after the file was accepted.
    if (!rest.isEmpty() && !isRoot(last)) {
      throw new IllegalArgumentException(
          "certificates: %s has %s, but lacks %s, which issued %s; add that certificate to the file"
              .formatted(
                  file,
                  rest.get(0).getSubjectX500Principal(),
                  last.getIssuerX500Principal(),
                  last.getSubjectX500Principal()));
    }
    return chain;
  }

  private static Optional<X509Certificate> leaf(List<X509Certificate> all, PrivateKey key) {
    // A key of an unusual type cannot be tested, so its certificate has to come first.
    Stream<X509Certificate> untested =
        all.stream()
            .limit(1)
            .filter(one -> !SIGNATURES.containsKey(one.getPublicKey().getAlgorithm()));
    return Stream.concat(all.stream().filter(one -> isPair(key, one.getPublicKey())), untested)
        .findFirst();
  }

  private static Optional<X509Certificate> issuer(X509Certificate of, List<X509Certificate> rest) {
    // Two authorities may share a name, so prefer one whose key has really signed. Then prefer one
    // that is no root, because a cross-signed certificate leads on to a further root. False sorts
    // first.
    return rest.stream()
        .filter(one -> one.getSubjectX500Principal().equals(of.getIssuerX500Principal()))
        .min(
            Comparator.comparing((X509Certificate one) -> !hasSigned(one, of))
                .thenComparing(CertificateChain::isRoot));
  }

  private static boolean isRoot(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Returns false for a type of key that cannot be tested. */
  public static boolean isPair(PrivateKey own, PublicKey shown) {
    String algorithm = SIGNATURES.get(shown.getAlgorithm());
    if (algorithm == null) {
      return false;
    }
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(own);
      signature.update(shown.getEncoded());
      byte[] signed = signature.sign();
      signature.initVerify(shown);
      signature.update(shown.getEncoded());
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
