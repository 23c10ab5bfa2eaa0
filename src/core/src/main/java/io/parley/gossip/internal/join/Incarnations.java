package io.parley.gossip.internal.join;

import io.parley.crdt.Origin;
import io.parley.replica.WriteBatch;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Starts a new incarnation of this node when peers have more of the current one than it does
 * (invariant I7 in design.md). The database is then an older copy, as after a restore, and further
 * writes under the same origin would reuse versions that the peers already have.
 */
public final class Incarnations {
  private final Random random;

  /** The origin that must not write again, even if the switch to a new one is not committed yet. */
  private @Nullable Origin outgrown;

  private long started;

  public Incarnations(Random random) {
    this.random = random;
  }

  /** Starts the new incarnation again if the commit that started it has failed. */
  public void begin(WriteBatch batch) {
    if (batch.current().equals(outgrown)) {
      start(batch);
    }
  }

  /** Whether a peer's version of the current origin shows that the database is an older copy. */
  public static boolean outgrown(long version, WriteBatch batch) {
    return version > batch.version(batch.current());
  }

  public void start(WriteBatch batch) {
    outgrown = batch.current();
    batch.startIncarnation(random.nextLong());
    started++;
  }

  public long started() {
    return started;
  }
}
