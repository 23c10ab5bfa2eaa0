package io.parley.app.view.rows;

import io.parley.replica.Stamp;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A row's place in the order of events: its event time, timestamp and origin with every bit
 * inverted, so that the newest row comes first. Statements and page tokens hold these bytes.
 */
public final class Position {
  private Position() {}

  public static Key of(long time, Stamp stamp) {
    return inverted(new Bytes.Writer().fixed(time).fixed(stamp.timestamp()).origin(stamp.origin()));
  }

  /**
   * As {@link #of(long, Stamp)}.
   *
   * @param origin as {@link Bytes.Writer#origin} writes it
   */
  public static Key of(long time, long timestamp, byte[] origin) {
    return inverted(new Bytes.Writer().fixed(time).fixed(timestamp).raw(origin, origin.length));
  }

  /**
   * A key from which a search finds exactly the rows before this time. It has only the time {@code
   * time - 1}, so it is a prefix of that time's positions, and sorts just before them.
   */
  public static Key before(long time) {
    return inverted(new Bytes.Writer().fixed(time - 1));
  }

  /**
   * The event time in a position or in a key from {@link #before}. No position that sorts after the
   * key has a later one.
   */
  public static long time(Key key) {
    return numberAt(key, 0);
  }

  /** The greatest timestamp of the positions from this key on that have its {@link #time}. */
  public static long timestamp(Key key) {
    return numberAt(key, Long.BYTES);
  }

  /**
   * Undoes the inversion and {@link Bytes.Writer#fixed}. A shorter key is padded with zeros, which
   * give the greatest number.
   */
  private static long numberAt(Key key, int at) {
    return ~ByteBuffer.wrap(Arrays.copyOf(key.bytes(), 2 * Long.BYTES)).getLong(at)
        ^ Long.MIN_VALUE;
  }

  private static Key inverted(Bytes.Writer out) {
    byte[] bytes = out.toBytes();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    return new Key(bytes);
  }
}
