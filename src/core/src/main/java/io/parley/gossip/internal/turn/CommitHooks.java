package io.parley.gossip.internal.turn;

import java.util.ArrayList;
import java.util.List;

/**
 * Holds the messages that a turn of the writer wants to send, and sends them in order once the turn
 * has committed. They are dropped if it does not commit, because no peer may learn of a write that
 * is not durable (invariant I1 in design.md).
 */
public final class CommitHooks {
  private final List<Runnable> due = new ArrayList<>();
  private long failed;

  public void add(Runnable sending) {
    due.add(sending);
  }

  /** Adds a send that runs before all others. */
  public void first(Runnable sending) {
    due.add(0, sending);
  }

  public void clear() {
    due.clear();
  }

  /** Runs the sends. A failure does not undo the commit, and later rounds make up for it. */
  public void run() {
    List<Runnable> all = List.copyOf(due);
    due.clear();
    for (Runnable one : all) {
      try {
        one.run();
      } catch (RuntimeException e) {
        failed++;
      }
    }
  }

  public long failed() {
    return failed;
  }
}
