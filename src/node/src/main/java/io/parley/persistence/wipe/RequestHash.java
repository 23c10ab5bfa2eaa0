package io.parley.persistence.wipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The fingerprint of a request that is stored with its idempotency key, to tell a retry from
 * another request with the same key. It has 20 bytes of the content's hash, a tag, and 8 bytes of
 * the hash of the request's <b>shape</b>, such as its streams and sizes.
 *
 * <p>The content's hash could confirm a guess of an erased payload, so a wipe zeroes it. The shape
 * then still tells a retry from most other requests.
 *
 * <p>Earlier releases stored the whole hash of the content, without a tag.
 */
public final class RequestHash {
  /** The number of bytes that are kept of the content's hash. */
  private static final int CONTENT = 20;

  /** "Shap" in ASCII. It tells this layout from the plain hash of earlier releases. */
  private static final int TAG = 0x53686170;

  private static final int SHAPE = Hash.SIZE - CONTENT - Integer.BYTES;

  private RequestHash() {}

  /**
   * The value to store for a request.
   *
   * @param shape what erasure does not hide, such as streams and sizes, and the caller's rights
   */
  public static Hash of(Hash content, String shape) {
    return Hash.of(
        ByteBuffer.allocate(Hash.SIZE)
            .put(content.bytes(), 0, CONTENT)
            .putInt(TAG)
            .put(Hash.sha256(shape.getBytes(UTF_8)).bytes(), 0, SHAPE)
            .array());
  }

  /**
   * Whether a request repeats the stored one. Normally the content's part decides, which also works
   * for the plain hash of an earlier release. After a wipe, only the shapes can be compared.
   */
  public static boolean matches(Hash stored, Hash request) {
    return Arrays.equals(stored.bytes(), 0, CONTENT, request.bytes(), 0, CONTENT)
        || stored.equals(wiped(request));
  }

  public static boolean isWiped(Hash stored) {
    return stored.equals(wiped(stored));
  }

  /** Zeroes the content's part, or the whole of a hash that an earlier release has stored. */
  static Hash wiped(Hash stored) {
    byte[] bytes = stored.bytes().clone();
    Arrays.fill(
        bytes, 0, ByteBuffer.wrap(bytes).getInt(CONTENT) == TAG ? CONTENT : Hash.SIZE, (byte) 0);
    return Hash.of(bytes);
  }
}
