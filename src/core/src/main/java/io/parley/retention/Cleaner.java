package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Gossip;
import io.parley.gossip.RetentionPeers;
import io.parley.replica.CopyErasures;
import io.parley.replica.DamagedException;
import io.parley.replica.ErasureCell;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.Removals;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.CounterExpiryStatus;
import io.parley.retention.internal.StatementHolds;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Does the background work of retention in small steps, each within one write batch. A step applies
 * pending erasures, cuts logs, drops expired and archived bodies, plans new expiries, expires
 * values, idle counters and the marks of lanes, purges tombstones, and exchanges work with the
 * archive.
 *
 * <p>All of this follows from stored records, so it resumes after a crash. Only the node's writer
 * thread may use it.
 */
public final class Cleaner {

  /**
   * A node's settings.
   *
   * @param tombstones how long a tombstone stays at least, for watchers that resume
   * @param identities how long a header with an identity stays at least
   * @param minNodes the number of nodes to assume while no peer is known, as after a lost database
   */
  public record Options(Duration tombstones, Duration identities, IntSupplier minNodes) {

    /** The defaults of a server. */
    public static final Options DEFAULT =
        new Options(Duration.ofMinutes(1), Duration.ofMinutes(2), () -> 1);
  }

  /** The erasures or origins that one step queries. */
  private static final int QUERIES = 64;

  /** The bodies that one step erases. Each may rewrite a block of its own, while writes wait. */
  private static final int ERASED_BODIES = 256;

  /** The jobs and their caches. They are replaced when the replica is reloaded. */
  private record Jobs(
      Removals loaded,
      ArchiveProgress progress,
      ExpiryPlanner planner,
      LogCutter cutter,
      BodyExpiry bodies,
      Tombstones tombstones,
      IdleCounters counters,
      @Nullable IdentityUpkeep identities) {}

  private final Replica replica;
  private final Gossip gossip;
  private final LogIndex index;
  private final LocalRecord.Source records;
  private final Options options;
  private final LogRetention logs;
  private @Nullable Jobs jobs;

  /** Counts the reloads, so that the result of an archive run from before one is discarded. */
  private long loads;

  private @Nullable ArchiveLink archive;
  private StatementHolds statements = StatementHolds.NONE;
  private CleanerStatus status = CleanerStatus.IDLE;
  private long expiredCounters;

  /** Whether the store has an erasure. After a start all are pending, so a step sees them. */
  private boolean hasErasures;

  /**
   * All arguments belong to one node.
   *
   * @param records saves work after a restart; may always be empty
   */
  public Cleaner(
      Replica replica, Gossip gossip, LogIndex index, LocalRecord.Source records, Options options) {
    this.replica = replica;
    this.gossip = gossip;
    this.index = index;
    this.records = records;
    this.options = options;
    this.logs = new LogRetention(gossip, index);
  }

  /** Enables archiving, before the first step. The local records must be those of the store. */
  public void archiveWith(Archiving archiving) {
    archive = new ArchiveLink(archiving);
  }

  /** Keeps unbilled entries from expiring. Parley's server calls it before the first step. */
  public void holdFor(StatementHolds holds) {
    statements = holds;
  }

  /** Returns what retention and erasure were waiting for at the last step. */
  public CleanerStatus status() {
    return status;
  }

  /** Returns the state of counter expiry at the last step. Only Parley's server should call it. */
  public CounterExpiryStatus counterExpiry() {
    return new CounterExpiryStatus(expiredCounters, jobs != null && jobs.counters().isWaiting());
  }

  /**
   * Stages some work. Call it about once a second, after a turn's messages and writes, and then
   * commit or abandon the batch.
   *
   * @param now the time that ages are measured by; too early is safe
   * @return whether to call it again at once
   * @throws io.parley.replica.StoreException if the store fails
   */
  public boolean step(WriteBatch batch, long now) {
    if (!gossip.writable() || gossip.restamping()) {
      return false;
    }
    if (gossip.awaitsPeers()) {
      // As during a drain, the jobs that write no cell go on.
      batch.refuseWrites(new IllegalStateException("the cleaner waits for this node's peers"));
    }
    RetentionPeers peers = gossip.retention();
    Step step =
        new Step(
            replica,
            batch,
            peers,
            peers.hasUnknownNodes(options.minNodes()) ? VersionVector.EMPTY : peers.stable(),
            now,
            statements);
    Jobs current = jobs();
    logs.beginStep(now);
    hasErasures |= !step.removals().pendingErasures().isEmpty();
    boolean more = erase(step);
    more |= attempt(step, () -> CopyErasures.step(replica, records, step.stable(), batch));
    more |= attempt(step, () -> peers.checkBodies(batch));
    // The streams that still have expired or archived bodies to drop.
    Set<String> busy = new HashSet<>();
    more |= logs.drop(step, current.cutter(), current.bodies(), current.progress(), busy);
    more |= logs.plan(step, current.planner(), busy);
    more |= keepIdentities(step, current.identities());
    attempt(step, () -> keepLanes(step));
    more |= attempt(step, () -> Tombstones.expireValues(step));
    more |= attempt(step, () -> expireCounters(step, current.counters()));
    // A repair needs the tombstones to tell a peer's deleted value from a lost one.
    if (!peers.awaitsRepair()) {
      List<Origin> due = current.tombstones().due(step);
      more |=
          due.stream()
              .limit(QUERIES)
              .anyMatch(origin -> attempt(step, () -> current.tombstones().purge(step, origin)));
    }
    status =
        new CleanerStatus(
            Stream.of(
                    current.planner().holds(),
                    current.cutter().holds(step).stream(),
                    Stream.ofNullable(archive).flatMap(link -> link.holds(step)))
                .flatMap(holds -> holds)
                .distinct()
                .toList(),
            step.removals().pendingErasures().size(),
            peers.missingBodies(),
            !step.state().isReconciled());
    more |= archive(step, current, busy, !more);
    if (!more) {
      logs.endRun();
    }
    return more;
  }

  private static boolean keepLanes(Step step) {
    step.peers().keepLanes(step.batch(), step.stable(), step.now());
    return false;
  }

  private boolean expireCounters(Step step, IdleCounters counters) {
    return counters.due(step).stream()
        .limit(QUERIES)
        .anyMatch(
            scan -> attempt(step, () -> counters.expire(step, scan, () -> expiredCounters++)));
  }

  /**
   * Runs the {@link IdentityUpkeep}. A new node learns a source's numbers from the entries' bodies,
   * so they need replicating only once an erasure, expiry or archiving has dropped some.
   */
  private boolean keepIdentities(Step step, @Nullable IdentityUpkeep identities) {
    if (identities == null) {
      return false;
    }
    step.peers().inform(identities.policy(), step.batch().now());
    identities.recordWait(step.batch());
    Removals removals = step.removals();
    if (hasErasures || !removals.expiring().isEmpty() || !removals.archiving().isEmpty()) {
      attempt(step, () -> identities.share(step));
    }
    return attempt(step, () -> identities.forget(step));
  }

  /**
   * Starts a run of the archive, and stages the results of a finished one. It must be the step's
   * last job ({@link ArchiveLink#finish}).
   *
   * @param othersDone whether no other job has asked for a further step
   */
  private boolean archive(Step step, Jobs current, Set<String> busy, boolean othersDone) {
    ArchiveLink link = archive;
    return link != null
        && attempt(
            step,
            () -> {
              link.begin(
                  step,
                  othersDone,
                  () ->
                      new Archiving.Input(
                          loads,
                          step.state(),
                          step.stable(),
                          step.now(),
                          logs.policies(step),
                          Map.copyOf(index.streams()),
                          busy,
                          current.cutter().blocked()));
              return link.finish(step, loads, current.planner(), current.progress());
            });
  }

  private Jobs jobs() {
    if (jobs == null || !jobs.loaded().equals(replica.removals())) {
      loads++;
      ArchiveProgress progress = new ArchiveProgress(records);
      IdentityUpkeep identities = IdentityUpkeep.of(index, records);
      jobs =
          new Jobs(
              replica.removals(),
              progress,
              new ExpiryPlanner(index),
              new LogCutter(
                  progress, TimeUnit.MICROSECONDS.convert(options.identities()), identities),
              new BodyExpiry(records),
              new Tombstones(TimeUnit.MICROSECONDS.convert(options.tombstones())),
              new IdleCounters(),
              identities);
    }
    return jobs;
  }

  /** Works on the first pending erasures, and returns whether to go on at once. */
  private static boolean erase(Step step) {
    Collection<ErasureCell> pending = step.removals().pendingErasures();
    boolean progressed = false;
    for (ErasureCell erasure : pending.stream().limit(QUERIES).toList()) {
      progressed |=
          attempt(
              step,
              () -> {
                boolean finished = step.batch().pruner().erase(erasure, ERASED_BODIES);
                // Finishing is progress too: it makes room for an erasure beyond this step's limit.
                return !finished || pending.remove(erasure);
              });
    }
    // If all of them met damage, there was no progress, and an immediate step would fail alike.
    return progressed && !pending.isEmpty();
  }

  /**
   * Runs a job, and returns its result. It returns false if the job meets damage, or if the node is
   * draining and refuses its writes. The other jobs and the batch's writes then go on.
   */
  static boolean attempt(Step step, BooleanSupplier job) {
    try {
      return job.getAsBoolean();
    } catch (RuntimeException e) {
      if (e instanceof DamagedException || step.batch().refusesWritesWith(e)) {
        return false;
      }
      throw e;
    }
  }
}
