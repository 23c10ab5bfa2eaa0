package io.parley.persistence.chunk;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import java.util.List;

/**
 * The committed progress of a state that this process is writing. A failed append may have left
 * rows after the committed ones. The next write removes them first.
 */
final class PendingState {
  private int chunks;
  private long bytes;
  private boolean doubtful;

  /** How many chunks are committed; the next one's index. */
  int chunks() {
    return chunks;
  }

  /** Whether there may be rows after those that are committed. */
  boolean doubtful() {
    return doubtful;
  }

  /** Records the start of an append. Its rows are in doubt until it commits. */
  void attempted() {
    doubtful = true;
  }

  /** The append was committed. */
  void appended(List<Chunk> next) {
    chunks += next.size();
    bytes += bytes(next);
    doubtful = false;
  }

  /** Refuses chunks past the end of a state. */
  void require(List<Chunk> next) {
    long before = bytes;
    for (Chunk chunk : next) {
      if (before % Chunk.SIZE != 0) {
        throw new IllegalArgumentException(
            "chunk at byte %d: got one, want none after one of less than %d bytes"
                .formatted(before, Chunk.SIZE));
      }
      before += chunk.bytes().length;
    }
    if (before > StateHead.MAX_SIZE) {
      throw new IllegalArgumentException(
          "state: got " + before + " bytes, want at most " + StateHead.MAX_SIZE);
    }
  }

  /** Refuses the head of another state. */
  void require(StateHead head) {
    if (bytes != head.size()) {
      throw new IllegalArgumentException("size: got " + head.size() + ", want " + bytes);
    }
  }

  private static long bytes(List<Chunk> some) {
    return some.stream().mapToLong(chunk -> chunk.bytes().length).sum();
  }
}
