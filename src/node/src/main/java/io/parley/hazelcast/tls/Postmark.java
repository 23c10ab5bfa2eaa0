package io.parley.hazelcast.tls;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * Tells a listener by which connection a message came. TLS has proved who is at its other end, but
 * Hazelcast passes on only what the message claims.
 *
 * <p>The sender ends its message with a {@link #blank}. The receiving connection writes its own
 * postmark there. A postmark is random. Only the connection's other end could learn it, from an
 * error message, so nobody can send that of another node. A blank at any other place stays blank,
 * and proves nothing. Thread-safe.
 */
public final class Postmark {
  /**
   * The length of a postmark, which is deliberately more than a UUID's 16 bytes. Hazelcast relays
   * the UUIDs of other members in events of its own. If a blank fitted into one, a member could get
   * it stamped on another member's connection, and might then learn that postmark.
   */
  private static final int BYTES = 32;

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final byte[] BLANK = blank();

  private final byte[] mark = new byte[BYTES];

  Postmark() {
    RANDOM.nextBytes(mark);
  }

  /** The place for a postmark. No UTF-8 text and no varint ends with these bytes. */
  public static byte[] blank() {
    byte[] blank = new byte[BYTES];
    Arrays.fill(blank, (byte) 0xff);
    return blank;
  }

  /** Fills the blank that ends just before {@code end}, if there is one. */
  public void stamp(byte[] packet, int end) {
    if (end >= BYTES && Arrays.equals(packet, end - BYTES, end, BLANK, 0, BYTES)) {
      System.arraycopy(mark, 0, packet, end - BYTES, BYTES);
    }
  }

  /** Whether these bytes are this postmark. Takes the same time for all wrong ones. */
  public boolean matches(byte[] bytes) {
    return MessageDigest.isEqual(mark, bytes);
  }
}
