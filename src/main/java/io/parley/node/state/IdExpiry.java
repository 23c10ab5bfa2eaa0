package io.parley.node.state;

import io.parley.node.writer.Writer;
import io.parley.replica.LogIndex;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Forgets the ids of entries that are older than the retention, and that every peer has. */
public record IdExpiry(Writer writer, LogIndex index, Duration retention) {
  /** Each step writes H2's file, so steps are large. */
  static final int STEP = 5000;

  /**
   * Starts a sweep. It runs on the writer, in steps with writes in between.
   *
   * @param now microseconds since the epoch
   */
  public void sweep(long now) {
    long before = now - TimeUnit.MICROSECONDS.convert(retention);
    writer.tell(
        gossip -> {
          if (index.expire(gossip.status().stable(), before, STEP)) {
            sweep(now);
          }
        });
  }
}
