package io.parley.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** An issuer of tokens, with a key for each algorithm. */
public final class TestKeys {
  /** The accepted algorithms. */
  public static final List<JWSAlgorithm> ALGORITHMS =
      List.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256, JWSAlgorithm.EdDSA);

  private final RSAKey rsa;
  private final ECKey ec;
  private final KeyPair ed;
  private final String id;

  /** Creates keys whose ids start with {@code id}. */
  public TestKeys(String id) {
    this.id = id;
    try {
      rsa = new RSAKeyGenerator(2048).keyID(id + "-rsa").generate();
      ec = new ECKeyGenerator(Curve.P_256).keyID(id + "-ec").generate();
      ed = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (JOSEException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The public keys, as JSON. */
  public String publicSet() {
    byte[] encoded = ed.getPublic().getEncoded();
    // RFC 8410: the last 32 bytes of the encoding are the key.
    byte[] x = Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length);
    OctetKeyPair okp =
        new OctetKeyPair.Builder(Curve.Ed25519, Base64URL.encode(x)).keyID(id + "-ed").build();
    return new JWKSet(List.of(rsa, ec, okp)).toPublicJWKSet().toString();
  }

  /** A token. */
  public String sign(JWSAlgorithm algorithm, JWTClaimsSet claims) {
    return sign(algorithm, header -> header, claims);
  }

  /** A token with another header. */
  public String sign(
      JWSAlgorithm algorithm, UnaryOperator<JWSHeader.Builder> change, JWTClaimsSet claims) {
    boolean isRsa = algorithm.getName().startsWith("RS");
    String kind = isRsa ? "-rsa" : algorithm.equals(JWSAlgorithm.ES256) ? "-ec" : "-ed";
    JWSHeader header = change.apply(new JWSHeader.Builder(algorithm).keyID(id + kind)).build();
    Payload payload = claims.toPayload();
    try {
      if (kind.equals("-ed")) {
        Base64URL head = header.toBase64URL();
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(ed.getPrivate());
        String signed = head + "." + payload.toBase64URL();
        signature.update(signed.getBytes(StandardCharsets.US_ASCII));
        return signed + "." + Base64URL.encode(signature.sign());
      }
      JWSObject object = new JWSObject(header, payload);
      object.sign(isRsa ? signer() : new ECDSASigner(ec));
      return object.serialize();
    } catch (JOSEException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private RSASSASigner signer() throws JOSEException {
    return new RSASSASigner(rsa);
  }

  /** Returns an unsigned token. */
  public String unsigned(JWTClaimsSet claims) {
    return new PlainJWT(claims).serialize();
  }

  /** Returns a token that uses the public key as its secret. */
  public String confused(JWTClaimsSet claims) {
    try {
      JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.HS256).keyID(id + "-rsa").build();
      JWSObject object = new JWSObject(header, claims.toPayload());
      object.sign(new MACSigner(rsa.toRSAPublicKey().getEncoded()));
      return object.serialize();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Changes a token's subject and keeps its signature. */
  public static String bent(String token) {
    String[] parts = token.split("\\.", -1);
    String claims = new Base64URL(parts[1]).decodeToString().replace("\"ann\"", "\"bob\"");
    return parts[0] + "." + Base64URL.encode(claims) + "." + parts[2];
  }
}
