package io.parley.text.internal;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the blocks of a PEM file (RFC 7468), for code that has only the JDK. */
public final class PemText {
  private PemText() {}

  /**
   * Decodes the blocks whose label matches a regular expression, and skips everything else.
   *
   * @throws IllegalArgumentException if such a block is not Base64
   */
  public static List<byte[]> blocks(String text, String label) {
    return Pattern.compile("-----BEGIN (?:" + label + ")-----([^-]*)-----END")
        .matcher(text)
        .results()
        .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
        .toList();
  }

  /** Returns at least one certificate, in the order of the text. */
  public static List<X509Certificate> certificates(String text) throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      for (byte[] block : blocks(text, "(?:X509 )?CERTIFICATE")) {
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (IllegalArgumentException e) {
      throw new CertificateException(e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new CertificateException("found no BEGIN CERTIFICATE");
    }
    return certificates;
  }
}
