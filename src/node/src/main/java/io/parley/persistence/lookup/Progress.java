package io.parley.persistence.lookup;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * How much of one log the indexes of ids and keys cover. The two hashes show, when the indexes are
 * opened, whether the database still has the same log.
 *
 * @param first the sequence at which the log is cut
 * @param size the log's size up to which its entries are indexed
 * @param root the {@link #digest} of the log's root at this size, or {@link #UNKNOWN}
 * @param leaf the {@link #digest} of the last indexed entry's leaf hash, or {@link #UNKNOWN}. Once
 *     the log has grown, that leaf is easier to find than the earlier root
 */
record Progress(long first, long size, long root, long leaf) {
  static final long UNKNOWN = 0;
  static final Progress NONE = new Progress(0, 0, UNKNOWN, UNKNOWN);

  private static final int BYTES = Integer.BYTES + 4 * Long.BYTES;

  static long digest(Hash hash) {
    return ShortHash.of(hash).high();
  }

  /**
   * Returns the progress after the log was cut at a sequence. If the cut lies beyond the indexed
   * entries, nothing before it is left to index. The progress then jumps to the cut, where its
   * hashes are not known.
   */
  Progress cutAt(long cut) {
    return cut > size
        ? new Progress(cut, cut, UNKNOWN, UNKNOWN)
        : new Progress(cut, size, root, leaf);
  }

  /** The progress of all logs, by the origin's number. */
  static String encode(Map<Integer, Progress> logs) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES * logs.size());
    logs.forEach(
        (originNo, log) ->
            bytes
                .putInt(originNo)
                .putLong(log.first)
                .putLong(log.size)
                .putLong(log.root)
                .putLong(log.leaf));
    return Base64.getEncoder().encodeToString(bytes.array());
  }

  static Map<Integer, Progress> decode(String text) {
    Map<Integer, Progress> logs = new HashMap<>();
    for (ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(text)); in.hasRemaining(); ) {
      logs.put(in.getInt(), new Progress(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
    return logs;
  }
}
