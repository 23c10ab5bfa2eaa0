package io.parley.identity;

import io.parley.text.TextFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.jspecify.annotations.Nullable;

/**
 * The secret that a cluster's nodes share. Anyone who connects can test guesses offline, so it must
 * be long and random. Immutable, and never reveals its value.
 */
public final class ClusterSecret {
  /** Fewer characters than this can be guessed. */
  public static final int MIN = 32;

  /** A longer text means the wrong file. */
  public static final int MAX = 1024;

  private final byte[] bytes;

  private ClusterSecret(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * The secret of this text, without the byte order mark that an editor may have put before it.
   *
   * @throws IllegalArgumentException if it is too short, too long or repeats itself; the message
   *     does not show it
   */
  public static ClusterSecret of(String written) {
    String text = TextFile.trim(written);
    if (text.length() < MIN || text.length() > MAX) {
      throw new IllegalArgumentException(
          "cluster secret: got "
              + text.length()
              + " characters, want "
              + MIN
              + " to "
              + MAX
              + ", as openssl rand -base64 32 makes them");
    }
    if (text.chars().distinct().count() < 8) {
      throw new IllegalArgumentException(
          "cluster secret: got fewer than 8 different characters, want random ones, as openssl rand"
              + " -base64 32 makes them");
    }
    return new ClusterSecret(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Derives bytes from the secret for one purpose with HKDF-SHA256 (RFC 5869). */
  byte[] derive(String purpose, int length) {
    HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
    hkdf.init(new HKDFParameters(bytes, null, purpose.getBytes(StandardCharsets.US_ASCII)));
    byte[] derived = new byte[length];
    hkdf.generateBytes(derived, 0, length);
    return derived;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ClusterSecret secret && Arrays.equals(bytes, secret.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(derive("hash code", 8));
  }

  @Override
  public String toString() {
    return "ClusterSecret";
  }
}
