package io.parley.node.erasure;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import io.parley.gossip.RetentionPeers;
import io.parley.gossip.internal.ErasureReport;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writer;
import io.parley.persistence.JpaStore;
import io.parley.persistence.wipe.Marks;
import io.parley.persistence.wipe.Wipe;
import io.parley.replica.Changes;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finishes the erasures at this node, and says whether they are finished everywhere. Thread-safe.
 */
public final class NodeErasures {
  private static final System.Logger LOG = System.getLogger(NodeErasures.class.getName());

  /**
   * What it needs from the rest of the node.
   *
   * @param views whether no view has a row that an erasure covers
   * @param repeats erases an entry's late copies and corrections, given the stable writes, and says
   *     whether it is done
   * @param thresholds does the same for a key's thresholds and late notices
   * @param postgres whether the database's files need {@code wipe.sql}
   * @param minNodes the number of nodes to assume while no peer is known
   */
  public record Parts(
      Writer writer,
      JpaStore store,
      WholeLog log,
      Predicate<ErasureCell> views,
      BiPredicate<ErasureCell, VersionVector> repeats,
      BiPredicate<ErasureCell, VersionVector> thresholds,
      StateStorage states,
      Wipe wipe,
      Marks marks,
      boolean postgres,
      IntSupplier minNodes,
      LongSupplier time) {}

  private final Parts parts;
  private final ErrorWatch errors;
  private final ErasureTracker tracker;
  private final SerialTask task;
  private final AtomicLong removals = new AtomicLong();

  private ErasureLedger ledger = ErasureLedger.EMPTY;
  private long loaded = -1;
  private volatile VersionVector stable = VersionVector.EMPTY;
  private volatile ErasureReport report = ErasureReport.NONE;

  // Guarded by this.
  private final List<ErasureCell> arrived = new ArrayList<>();
  private ErasureStatus status;

  /**
   * @param elsewhere the steps for copies outside the node's database, such as the archive
   */
  public NodeErasures(
      Parts parts, List<ErasureStep> elsewhere, Duration deadline, Executor executor) {
    this.parts = parts;
    this.errors =
        new ErrorWatch(parts.store(), parts.writer(), new ErasedErrors(parts.store(), parts.log()));
    List<ErasureStep> steps = ownSteps();
    steps.addAll(elsewhere);
    this.tracker = new ErasureTracker(self(), steps, parts.marks(), deadline);
    this.task = new SerialTask(executor, this::run);
    this.status =
        new ErasureStatus(
            0,
            0,
            false,
            List.of(
                new ErasureStatus.Hold(
                    self(), "unreported", "The node has yet to read its erasures.")));
  }

  /** Live copies go first, because each leaves bytes in the files. */
  private List<ErasureStep> ownSteps() {
    return new ArrayList<>(
        List.of(
            ErasureStep.until(
                "replication",
                "The node waits until all nodes have the erasure.",
                one -> one.version() <= stable.get(one.origin())),
            ErasureStep.until(
                "entries",
                "The node is dropping the bodies.",
                one -> parts.store().erasable(one, 1).isEmpty()),
            ErasureStep.each(
                "repeats",
                "The node waits for equal copies and corrections of an erased entry that other nodes may have.",
                one -> parts.repeats().test(one, stable)),
            ErasureStep.then(
                "thresholds",
                "The node is removing an erased key's thresholds and notices.",
                one -> parts.thresholds().test(one, stable)),
            errors,
            ErasureStep.until("views", "The node is removing the rows of views.", parts.views()),
            ErasureStep.pass(
                "keys",
                "The node is removing keys from its index.",
                parts.store().lookupKeeper()::purge),
            ErasureStep.pass(
                "states", "The node is deleting discarded states.", parts.states()::sweepAll),
            ErasureStep.pass(
                "responses",
                "The node is wiping what it stores for idempotency keys.",
                parts.wipe()::requests),
            parts.postgres()
                ? new ScriptStep(parts.marks())
                : ErasureStep.pass(
                    "files", "The node is wiping its database's files.", parts.wipe()::files)));
  }

  private String self() {
    return parts.writer().state().current().node();
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    if (changes.removed().stream().anyMatch(ErasureCell.class::isInstance)) {
      removals.incrementAndGet();
    }
    for (NamedCell cell : changes.put()) {
      if (cell instanceof PartitionCell partition) {
        errors.stored(partition);
      } else if (cell instanceof ErasureCell erasure) {
        synchronized (this) {
          arrived.add(erasure);
        }
      }
    }
  }

  /** Call it at the start, and once a second; never waits. */
  public void tick() {
    task.ask();
  }

  private void run() {
    List<Peer> peers = parts.writer().status().peers();
    List<ErasureCell> added;
    synchronized (this) {
      added = List.copyOf(arrived);
    }
    try {
      long loads = parts.store().loads() + removals.get();
      ledger =
          loads == loaded
              ? ledger.with(added)
              : new ErasureLedger(parts.store().all(ErasureCell.KIND));
      loaded = loads;
      ErasureStatus next = tracker.tick(ledger, peers, parts.time().getAsLong());
      report = tracker.report();
      synchronized (this) {
        status = next;
        arrived.subList(0, added.size()).clear();
      }
    } catch (StoreException e) {
      // Readiness reports an unavailable store.
      LOG.log(System.Logger.Level.DEBUG, "The erasures will be checked again", e);
    }
    if (!report.heldBy().isEmpty()) {
      parts.writer().tell(gossip -> noteStable(gossip.retention()));
    }
  }

  private void noteStable(RetentionPeers peers) {
    stable = peers.hasUnknownNodes(parts.minNodes()) ? VersionVector.EMPTY : peers.stable();
  }

  /** Includes every erasure that this node has acknowledged. It does not read the database. */
  public synchronized ErasureStatus status() {
    long since =
        arrived.stream()
            .mapToLong(one -> one.absence().time())
            .reduce(status.unfinished() > 0 ? status.since() : Long.MAX_VALUE, Math::min);
    return arrived.isEmpty()
        ? status
        : new ErasureStatus(
            status.unfinished() + arrived.size(), since, status.overdue(), status.heldBy());
  }

  /** What to tell the peers. */
  public ErasureReport report() {
    return report;
  }

  public List<String> warnings() {
    ErasureStatus now = status();
    if (!now.overdue()) {
      return List.of();
    }
    return List.of(
        "erasure: the one of %s is overdue. It waits for %s"
            .formatted(
                Instant.EPOCH.plus(now.since(), ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS),
                now.heldBy().stream()
                    .map(hold -> hold.node() + " (" + hold.kind() + ")")
                    .collect(Collectors.joining(", "))));
  }

  public void stop(Duration deadline) {
    task.stop(deadline);
  }
}
