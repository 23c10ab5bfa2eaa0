package io.parley.access;

import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import io.parley.text.TextFile;
import io.parley.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A stored password: PBKDF2 with HMAC-SHA256 (RFC 8018, section 5.2), a salt of 16 bytes and
 * 600,000 iterations (OWASP Password Storage Cheat Sheet, 2023). Immutable.
 */
public final class PasswordHash {
  /** The minimum length of a password, in characters. */
  public static final int MIN_CHARS = 12;

  /** The maximum length. Longer input is an attempt to keep the hashing busy. */
  public static final int MAX_CHARS = 256;

  private static final int ITERATIONS = 600_000;

  /** Bounds for the iterations in a file. Too few make guessing easy; too many block a thread. */
  private static final int MIN_ITERATIONS = 100_000;

  private static final int MAX_ITERATIONS = 5_000_000;

  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;
  private static final String PREFIX = "pbkdf2-sha256";
  private static final Pattern FORM =
      Pattern.compile(PREFIX + "\\$([0-9]{1,7})\\$([A-Za-z0-9+/=]{1,100})\\$([A-Za-z0-9+/=]{44})");

  /** Stands for a hash that this node lacks. A login fails as for any wrong password. */
  public static final PasswordHash MISSING = none(new SecureRandom());

  /** Is stored in place of the hash of a user whom a restore has locked. */
  public static final String LOCKED = "locked";

  private final int iterations;
  private final byte[] salt;
  private final byte[] hash;

  private PasswordHash(int iterations, byte[] salt, byte[] hash) {
    this.iterations = iterations;
    this.salt = salt;
    this.hash = hash;
  }

  /**
   * Hashes a password; takes some tenths of a second.
   *
   * @throws IllegalArgumentException if it is too short or too long, or has a forbidden character;
   *     the message does not show the password
   */
  public static PasswordHash of(String password, SecureRandom random) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return salted(password, salt);
  }

  /**
   * Hashes the password that replaces this one. Its salt derives from this hash, which is secret
   * and unique. So two nodes that make the same change during a split do not conflict.
   */
  public PasswordHash next(String password) {
    byte[] seed = ("next salt " + encoded()).getBytes(StandardCharsets.UTF_8);
    return salted(password, Arrays.copyOf(Hash.sha256(seed).bytes(), SALT_BYTES));
  }

  private static PasswordHash salted(String password, byte[] salt) {
    if (!isWellFormed(password)) {
      throw new InvalidInputException(
          "password: got a control character or half of a surrogate pair, want neither");
    }
    int chars = password.codePointCount(0, password.length());
    if (chars < MIN_CHARS || chars > MAX_CHARS) {
      throw new InvalidInputException(
          "password: got %d characters, want %d to %d".formatted(chars, MIN_CHARS, MAX_CHARS));
    }
    return new PasswordHash(ITERATIONS, salt, derive(password, salt, ITERATIONS));
  }

  /** A dummy hash that matches no password but takes the usual time to check. */
  static PasswordHash none(SecureRandom random) {
    byte[] salt = new byte[SALT_BYTES];
    byte[] hash = new byte[HASH_BYTES];
    random.nextBytes(salt);
    random.nextBytes(hash);
    return new PasswordHash(ITERATIONS, salt, hash);
  }

  /**
   * Reads what {@link #encoded} writes.
   *
   * @throws IllegalArgumentException if the text is malformed; the message does not show it
   */
  public static PasswordHash parse(String text) {
    Matcher form = FORM.matcher(text);
    if (form.matches()) {
      int iterations = Integer.parseInt(form.group(1));
      byte[] salt = Base64.getDecoder().decode(form.group(2));
      byte[] hash = Base64.getDecoder().decode(form.group(3));
      if (iterations >= MIN_ITERATIONS
          && iterations <= MAX_ITERATIONS
          && salt.length >= SALT_BYTES / 2
          && hash.length == HASH_BYTES) {
        return new PasswordHash(iterations, salt, hash);
      }
    }
    throw new IllegalArgumentException(
        "password hash: want %s$iterations$salt$hash with %d to %d iterations, salt and hash in base64"
            .formatted(PREFIX, MIN_ITERATIONS, MAX_ITERATIONS));
  }

  /** As {@link #parse}, but {@link #LOCKED} gives {@link #MISSING}. */
  public static PasswordHash stored(String text) {
    return text.equals(LOCKED) ? MISSING : parse(text);
  }

  /** As text, for a database or a file. */
  public String encoded() {
    Base64.Encoder base64 = Base64.getEncoder();
    return PREFIX
        + "$"
        + iterations
        + "$"
        + base64.encodeToString(salt)
        + "$"
        + base64.encodeToString(hash);
  }

  /**
   * The password in a line of a file, without surrounding blanks and a byte order mark. A password
   * that reaches the minimum length only with them keeps them, so that it stays valid.
   */
  public static String passwordIn(String line) {
    String trimmed = TextFile.trim(line);
    return trimmed.codePointCount(0, trimmed.length()) < MIN_CHARS ? line : trimmed;
  }

  /**
   * Whether this is the password; takes some tenths of a second. A client that reads it from a file
   * may send the file's byte order mark too, and an older hash may include that mark.
   */
  public boolean matches(String password) {
    return (password.startsWith(Utf8.BOM) && matchesExactly(TextFile.trim(password)))
        || matchesExactly(password);
  }

  private boolean matchesExactly(String password) {
    // MAX_CHARS counts code points, each of which may take two chars.
    return password.length() <= 2 * MAX_CHARS
        && isWellFormed(password)
        && MessageDigest.isEqual(hash, derive(password, salt, iterations));
  }

  /**
   * Whether the password is free of lone surrogates and control characters. The hash would ignore
   * trailing zero bytes.
   */
  private static boolean isWellFormed(String password) {
    return password
        .codePoints()
        .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  private static byte[] derive(String password, byte[] salt, int iterations) {
    // The provider refuses an empty password, so it is replaced by one that no user can have. The
    // text is normalized because keyboards differ in how they encode an é (RFC 7617, section 2.1).
    String text = password.isEmpty() ? "\0" : Normalizer.normalize(password, Normalizer.Form.NFC);
    PBEKeySpec key = new PBEKeySpec(text.toCharArray(), salt, iterations, HASH_BYTES * 8);
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(key).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("No PBKDF2WithHmacSHA256 in this JVM", e);
    } finally {
      key.clearPassword();
    }
  }

  @Override
  public String toString() {
    return PREFIX;
  }
}
