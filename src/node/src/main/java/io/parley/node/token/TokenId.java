package io.parley.node.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import java.time.Instant;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Names a token, and is no secret. A link is not stored, so its id holds all that a revocation
 * needs: the kind, the expiry, a random part, a hash of the issuer's name, and a checksum against
 * typos.
 *
 * <p>The text is the kind's letter and then hex digits: 9 for the expiry in epoch seconds, 16
 * random ones, 12 for the issuer, and 4 for the checksum. The issuer's hash also covers the digits
 * before it, so ids do not show that they have the same issuer.
 */
public record TokenId(String text) {
  private static final Pattern FORM = Pattern.compile("[tlsg][0-9a-f]{41}");
  private static final int EXPIRY_END = 10;
  private static final int RANDOM_END = 26;
  private static final int ISSUER_END = 38;
  private static final int CHECKSUM_DIGITS = 4;

  /** What an id names. */
  public enum Kind {
    API('t'),
    LINK('l'),
    SESSION('s'),
    /** No token, but the record on which the links of one user at one node depend. */
    LINKS('g');

    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }

    boolean isRecorded() {
      return this == API || this == LINKS;
    }
  }

  /** Refuses an invalid id without quoting it, because it may be the token itself. */
  public static TokenId parse(String text) {
    if (!FORM.matcher(text).matches()
        || !text.equals(withChecksum(text.substring(0, ISSUER_END)))) {
      throw new InvalidInputException(
          "id: is mistyped or no token's id, want the 42 characters of the field id");
    }
    return new TokenId(text);
  }

  static TokenId of(Kind kind, Instant expires, long random, String issuer) {
    return new TokenId(
        withChecksum(
            withIssuer(
                "%c%09x%016x".formatted(kind.letter, expires.getEpochSecond(), random), issuer)));
  }

  private static String withIssuer(String start, String issuer) {
    return start + digits(start + issuer, ISSUER_END - RANDOM_END);
  }

  private static String withChecksum(String start) {
    return start + digits(start, CHECKSUM_DIGITS);
  }

  private static String digits(String text, int count) {
    return Hash.sha256(text.getBytes(UTF_8)).hex().substring(0, count);
  }

  public Kind kind() {
    for (Kind kind : Kind.values()) {
      if (kind.letter == text.charAt(0)) {
        return kind;
      }
    }
    throw new IllegalStateException("The id was not parsed");
  }

  public Instant expires() {
    return Instant.ofEpochSecond(HexFormat.fromHexDigitsToLong(text, 1, EXPIRY_END));
  }

  boolean isIssuedBy(String caller) {
    return text.startsWith(withIssuer(text.substring(0, RANDOM_END), caller));
  }
}
