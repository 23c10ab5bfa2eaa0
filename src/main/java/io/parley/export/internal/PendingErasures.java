package io.parley.export.internal;

import io.parley.replica.ErasureCell;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.Collection;

/** Does the cleaner's work for a replica that is not running yet. */
public final class PendingErasures {
  private PendingErasures() {}

  /** No erased body may be left for the cleaner, because clients could read it until then. */
  public static void finish(Replica replica) {
    Collection<ErasureCell> pending = replica.removals().pendingErasures();
    while (!pending.isEmpty()) {
      WriteBatch batch = replica.begin(0);
      ErasureCell erasure = pending.iterator().next();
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
