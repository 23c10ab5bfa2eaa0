package io.parley.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.impl.EdDSAProvider;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.util.Base64URL;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.EdECPoint;
import java.security.spec.EdECPublicKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.Optional;

/**
 * Verifies Ed25519 signatures (RFC 8037) with the JDK, because Nimbus would need another library.
 */
final class Ed25519 extends EdDSAProvider implements JWSVerifier {
  private static final int KEY_BYTES = 32;

  private final PublicKey key;

  private Ed25519(PublicKey key) {
    this.key = key;
  }

  /** A verifier for the key; empty if it is not an Ed25519 key. */
  static Optional<JWSVerifier> verifier(OctetKeyPair pair) throws JOSEException {
    byte[] x = pair.getDecodedX();
    if (!Curve.Ed25519.equals(pair.getCurve()) || x.length != KEY_BYTES) {
      return Optional.empty();
    }
    // The JWK's member "x" holds the whole encoded point (RFC 8032, section 5.1.2): the coordinate
    // y in little-endian order, whose highest bit says whether the coordinate x is odd. BigInteger
    // needs big-endian order.
    byte[] y = new byte[KEY_BYTES];
    for (int i = 0; i < KEY_BYTES; i++) {
      y[i] = x[KEY_BYTES - 1 - i];
    }
    boolean odd = (y[0] & 0x80) != 0;
    y[0] &= 0x7f;
    try {
      EdECPoint point = new EdECPoint(odd, new BigInteger(1, y));
      return Optional.of(
          new Ed25519(
              KeyFactory.getInstance("Ed25519")
                  .generatePublic(new EdECPublicKeySpec(NamedParameterSpec.ED25519, point))));
    } catch (GeneralSecurityException e) {
      throw new JOSEException("Ed25519: " + e.getMessage(), e);
    }
  }

  @Override
  public boolean verify(JWSHeader header, byte[] signed, Base64URL signature) throws JOSEException {
    if (!header.getAlgorithm().equals(JWSAlgorithm.EdDSA)
        && !header.getAlgorithm().equals(JWSAlgorithm.Ed25519)) {
      return false;
    }
    try {
      Signature verifier = Signature.getInstance("Ed25519");
      verifier.initVerify(key);
      verifier.update(signed);
      byte[] bytes = signature.decode();
      // The JDK accepts a signature with a zero byte appended.
      return bytes.length == 2 * KEY_BYTES && verifier.verify(bytes);
    } catch (SignatureException e) {
      return false; // malformed signature
    } catch (GeneralSecurityException e) {
      throw new JOSEException("Ed25519: " + e.getMessage(), e);
    }
  }
}
