package io.parley.node.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Authenticator;
import io.parley.crdt.InvalidInputException;
import io.parley.head.NodeKeys;
import io.parley.merkle.Hash;
import io.parley.tlog.VerifierKey;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A token's text: the prefix, the signer's id and the claims in base64url, a dot, and the signature
 * of all that precedes the dot. A JWT has two dots, so it cannot be mistaken for one.
 */
final class SignedToken {
  /** Payara and common proxies allow 8 KiB of headers. */
  private static final int MAX_CHARS = 7000;

  /**
   * Group 1 is the signed text, group 2 its base64 part, and group 3 the signature. A signature of
   * 64 bytes takes 86 characters, of which the last has four unused bits. They must be zero, or one
   * token would have several texts and so several hashes.
   */
  private static final Pattern FORM =
      Pattern.compile("(" + Authenticator.TOKEN_PREFIX + "([\\w-]++))\\.([\\w-]{85}[AQgw])");

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  final String signer;
  private final String json;
  private final String signed;
  private final byte[] signature;

  private SignedToken(String signer, String json, String signed, byte[] signature) {
    this.signer = signer;
    this.json = json;
    this.signed = signed;
    this.signature = signature;
  }

  static Issued sign(Claims claims, NodeKeys keys) {
    String token = sign(claims.own().node(), ClaimsJson.write(claims).toString(), keys);
    return new Issued(claims.id().text(), claims.callerName(), token, claims.id().expires());
  }

  static String sign(String signer, String json, NodeKeys keys) {
    if (!UTF_8.newEncoder().canEncode(json)) {
      throw new InvalidInputException("token: got an unpaired surrogate, want well-formed Unicode");
    }
    String signed =
        Authenticator.TOKEN_PREFIX + BASE64.encodeToString((signer + " " + json).getBytes(UTF_8));
    String token = signed + "." + BASE64.encodeToString(keys.signLine(signed));
    if (token.length() > MAX_CHARS) {
      throw new InvalidInputException(
          "token: would have %d characters, want at most %d; name fewer keys, sites or rights"
              .formatted(token.length(), MAX_CHARS));
    }
    return token;
  }

  static Optional<SignedToken> parse(String token) {
    Matcher form = FORM.matcher(token);
    // No base64 text has a length of 4n + 1, and the decoder would throw for one.
    if (token.length() > MAX_CHARS || !form.matches() || form.group(2).length() % 4 == 1) {
      return Optional.empty();
    }
    Base64.Decoder decoder = Base64.getUrlDecoder();
    String[] parts = new String(decoder.decode(form.group(2)), UTF_8).split(" ", 2);
    return parts.length < 2
        ? Optional.empty()
        : Optional.of(
            new SignedToken(parts[0], parts[1], form.group(1), decoder.decode(form.group(3))));
  }

  static String hash(String token) {
    return Hash.sha256(token.getBytes(UTF_8)).hex();
  }

  boolean isSignedBy(VerifierKey key) {
    return key.verifies(signed, signature);
  }

  /** Call it only for an authentic token, so that no stranger's JSON is parsed. */
  Optional<Claims> claims() {
    return ClaimsJson.read(ClaimsJson.parse(json)).filter(one -> one.own().node().equals(signer));
  }
}
