package io.parley.node.revert;

import io.parley.concurrent.SerialTask;
import io.parley.gossip.Peer;
import io.parley.node.writer.Writes;
import io.parley.replica.Changes;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Releases the {@link CounterLock} that a crash of this node has left, and reports the locks of
 * peers that are not live. It reads the store only after something has changed. Thread-safe.
 */
public final class InterruptedReverts {
  private static final System.Logger LOG = System.getLogger(InterruptedReverts.class.getName());

  private final Writes writer;
  private final CounterLock lock;
  private final BooleanSupplier idle;
  private final SerialTask task;
  private volatile boolean changed = true;

  /** The peers that were not live at the last check, and those of them that hold their lock. */
  private volatile List<String> away = List.of();

  private volatile List<String> holders = List.of();

  InterruptedReverts(Writes writer, CounterLock lock, BooleanSupplier idle, Executor executor) {
    this.writer = writer;
    this.lock = lock;
    this.idle = idle;
    this.task = new SerialTask(executor, this::check, this::failed);
  }

  public void committed(Changes changes) {
    if (CounterLock.isChangedBy(changes)) {
      changed = true;
    }
  }

  public void tick() {
    if (changed || !away.equals(awayNow())) {
      task.ask();
    }
  }

  public List<String> warnings() {
    return holders.stream()
        .map(
            "A revert at %s was interrupted, and may be partly done. No node reverts counters until you start or remove that node. Then repeat the revert."
                ::formatted)
        .toList();
  }

  public void stop(Duration deadline) {
    task.stop(deadline);
  }

  private List<String> awayNow() {
    return writer.status().peers().stream()
        .filter(peer -> peer.expected() && peer.state() != Peer.State.LIVE)
        .map(Peer::node)
        .toList();
  }

  private void check() {
    changed = false;
    away = awayNow();
    holders = away.stream().filter(lock::isSet).toList();
    if (lock.isSet(writer.state().current().node())) {
      // The next tick checks again, because a revert that runs now may fail to release its lock.
      changed = true;
      lock.releaseIf(idle);
    }
  }

  private void failed(RuntimeException e) {
    changed = true;
    LOG.log(Level.DEBUG, "The locks of reverts will be checked again", e);
  }
}
