package io.parley.export.internal;

import io.parley.replica.ErasureCell;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.Collection;

/**
 * Applies the unfinished erasures of a replica that is not running yet, as after a restore. On a
 * running node the cleaner does that.
 */
public final class PendingErasures {
  private PendingErasures() {}

  /** Removes every erased body now, so that no client can read one after the node starts. */
  public static void finish(Replica replica) {
    Collection<ErasureCell> pending = replica.removals().pendingErasures();
    while (!pending.isEmpty()) {
      WriteBatch batch = replica.begin(0);
      ErasureCell erasure = pending.iterator().next();
      // One batch may do only a part of an erasure, which then stays pending for the next.
      if (batch.pruner().erase(erasure)) {
        pending.remove(erasure);
      }
      if (!batch.isEmpty()) {
        replica.store().write(batch.changes());
        replica.install(batch);
      }
    }
  }
}
