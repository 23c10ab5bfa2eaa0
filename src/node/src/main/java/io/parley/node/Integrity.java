package io.parley.node;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.Origin;
import io.parley.gossip.Repairs;
import io.parley.node.writer.Writer;
import io.parley.replica.Damage;
import io.parley.replica.RepairStore;
import io.parley.replica.Scrub;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Finds and repairs damage in a node's database. Thread-safe.
 *
 * <p>The <b>scrub</b> reads the whole database in the background, a few pages each second, and so
 * notices damaged rows. {@link Repairs} then replaces them, usually with a peer's copy. This class
 * paces both, and lists what is still damaged.
 */
final class Integrity {
  private static final System.Logger LOG = System.getLogger(Integrity.class.getName());

  /** The scrub's steps per second, which read up to 1,024 entries or about 1 MiB together. */
  private static final int STEPS_PER_TICK = 4;

  /** The pause between two passes, so that a small database is not read all the time. */
  private static final int PAUSE_TICKS = 600;

  private final RepairStore store;
  private final Repairs repairs;
  private final Writer writer;
  private final Scrub scrub;
  private final SerialTask scrubbing;

  /** The ticks that are left until the next pass of the scrub. */
  private final AtomicInteger pause = new AtomicInteger();

  private final AtomicLong passes = new AtomicLong();

  /**
   * Whether a repair is in the writer's queue, so that a busy writer does not collect one per tick.
   */
  private final AtomicBoolean repairQueued = new AtomicBoolean();

  private volatile List<Damage> damage = List.of();
  private volatile long repaired;

  /** Logs that failed the last verification although no single entry is to blame. */
  private volatile List<Origin> wrongLogs = List.of();

  Integrity(RepairStore store, Repairs repairs, Writer writer, Executor executor) {
    this.store = store;
    this.repairs = repairs;
    this.writer = writer;
    this.scrub = new Scrub(store);
    this.scrubbing = new SerialTask(executor, this::scrub);
  }

  /** Call it once a second; never waits. */
  void tick() {
    if (pause.getAndUpdate(ticks -> Math.max(0, ticks - 1)) == 0) {
      scrubbing.ask();
    }
    if (!repairQueued.getAndSet(true)) {
      writer.tell(gossip -> repair());
    }
  }

  private void scrub() {
    try {
      for (int i = 0; i < STEPS_PER_TICK && writer.failure() == null; i++) {
        if (scrub.step(writer.state())) {
          passes.incrementAndGet();
          pause.set(PAUSE_TICKS);
          return;
        }
      }
    } catch (StoreException e) {
      // Readiness reports an unavailable store.
      LOG.log(System.Logger.Level.DEBUG, "The scrub will retry", e);
    }
  }

  private void repair() {
    repairQueued.set(false);
    try {
      repairs.tick();
    } catch (StoreException e) {
      LOG.log(System.Logger.Level.WARNING, "A repair will be retried: {0}", e.getMessage());
    }
    List<Damage> now = repairs.damage();
    if (damage.isEmpty() != now.isEmpty()) {
      LOG.log(
          System.Logger.Level.WARNING,
          now.isEmpty()
              ? "The damage to the database is repaired"
              : "The database is damaged: "
                  + now.get(0)
                  + ". The node tries to repair it from a peer. Check its disk");
      // More rows may be damaged, so start the next scrub at once.
      pause.set(0);
    }
    repaired = repairs.repaired();
    damage = now;
  }

  /**
   * Records the damage that a verification found, except unreadable rows, which the store reports.
   */
  void verified(VerificationReport report) {
    List<Origin> logs = new ArrayList<>();
    for (VerificationReport.Mismatch mismatch : report.mismatches()) {
      if (mismatch.part().equals("cells")) {
        store.suspect(Damage.cellSet(mismatch.origin()));
      } else if (!mismatch.stored().startsWith(Verification.UNREADABLE)) {
        logs.add(mismatch.origin());
      }
    }
    wrongLogs = List.copyOf(logs);
  }

  /** What is damaged and not repaired yet, a phrase for each. */
  List<String> damage() {
    return Stream.concat(
            wrongLogs.stream().map(origin -> "the log of " + origin),
            damage.stream().map(Damage::toString))
        .toList();
  }

  void register(Metrics metrics) {
    metrics.gauge(
        "parley.store.damaged",
        "Rows of this node's database that are damaged and not repaired yet",
        this::damage,
        List::size);
    metrics.count(
        "parley.store.repaired",
        "Damaged rows that were repaired",
        () -> repaired,
        Long::doubleValue);
    metrics.count(
        "parley.store.scrubs",
        "Completed background checks of the whole database",
        () -> passes,
        AtomicLong::get);
  }

  void stop(Duration deadline) {
    scrubbing.stop(deadline);
  }
}
