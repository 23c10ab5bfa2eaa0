package io.parley.node;

import io.parley.concurrent.SerialTask;
import io.parley.node.admin.ClusterUsers;
import io.parley.node.admin.PeerRegistry;
import io.parley.node.state.EventLog;
import io.parley.persistence.JpaStore;
import io.parley.replica.StoreException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Schedules a node's small periodic tasks: storing the peers and the time, reloading the users,
 * flushing the audit trail, maintaining the database, counting the stored responses, and expiring
 * uploads, idempotency keys and lanes. Thread-safe.
 */
final class Housekeeping {
  private static final System.Logger LOG = System.getLogger(Housekeeping.class.getName());

  /** How often expired idempotency keys are deleted. A beat is one tick, so one second. */
  private static final long FORGET_EVERY_BEATS = 60;

  private static final long SAVE_CLOCK_EVERY_BEATS = 60;

  private static final long STORE_PEERS_EVERY_BEATS = 5;

  private static final long RELOAD_USERS_EVERY_BEATS = 5;
  private static final int FORGET_AT_ONCE = 1000;

  private final RunningNode node;
  private final JpaStore store;
  private final PeerRegistry peers;
  private final SerialTask savingClock;
  private final SerialTask reloadingUsers;
  private final SerialTask auditing;
  private final SerialTask maintaining;
  private final SerialTask indexing;
  private final SerialTask expiringUploads;
  private final AtomicLong beats = new AtomicLong();

  /** Whether a step of {@link #countAnswers} waits for the writer. */
  private final AtomicBoolean counting = new AtomicBoolean();

  Housekeeping(
      RunningNode node,
      NodeDatabase database,
      PeerRegistry peers,
      ClusterUsers users,
      Executor executor) {
    this.node = node;
    this.store = database.store();
    this.peers = peers;
    StoredClock clock = new StoredClock(node.clock, database.rows());
    clock.resume(node.writer.state());
    // Readiness reports an unavailable store.
    this.savingClock =
        new SerialTask(
            executor, clock::save, e -> LOG.log(Level.DEBUG, "The time will be stored again", e));
    this.reloadingUsers = new SerialTask(executor, users::reload);
    this.auditing = new SerialTask(executor, node.audit::flush);
    this.maintaining = new SerialTask(executor, database::relieve);
    this.indexing = new SerialTask(executor, database::index);
    this.expiringUploads = new SerialTask(executor, node.partitionStates::expireUploads);
  }

  /** Call it once a second; never waits. */
  void tick() {
    long beat = beats.incrementAndGet();
    if (beat % STORE_PEERS_EVERY_BEATS == 0) {
      node.writer.tell(peers::store);
    }
    if (beat % FORGET_EVERY_BEATS == 0) {
      long before = node.clock.surelyPassed() - TimeUnit.MICROSECONDS.convert(EventLog.REMEMBERED);
      node.writer.tell(gossip -> forget(before));
    }
    countAnswers();
    if (beat % SAVE_CLOCK_EVERY_BEATS == 1) {
      savingClock.ask();
    }
    if (beat % RELOAD_USERS_EVERY_BEATS == 0) {
      reloadingUsers.ask();
    }
    expiringUploads.ask();
    maintaining.ask();
    indexing.ask();
    if (node.audit.isDue()) {
      auditing.ask();
    }
  }

  /** Counts the stored responses in steps, so that writes can run in between. */
  private void countAnswers() {
    if (!store.answers().isCounted() && counting.compareAndSet(false, true)) {
      node.writer.tell(
          gossip -> {
            counting.set(false);
            try {
              store.answers().countMore();
              countAnswers();
            } catch (StoreException e) {
              // Readiness reports an unavailable store.
              LOG.log(Level.DEBUG, "The count of responses will go on later", e);
            }
          });
    }
  }

  /** Deletes expired idempotency keys and lanes in steps, so that writes can run in between. */
  private void forget(long before) {
    if (store.answers().forget(before, FORGET_AT_ONCE) == FORGET_AT_ONCE) {
      node.writer.tell(gossip -> forget(before));
    }
  }

  void stop(Duration deadline) {
    reloadingUsers.stop(deadline);
    indexing.stop(deadline);
    savingClock.stop(deadline);
  }
}
