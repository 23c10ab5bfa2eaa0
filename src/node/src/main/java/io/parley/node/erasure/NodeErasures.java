package io.parley.node.erasure;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import io.parley.gossip.internal.ErasureReport;
import io.parley.node.erasure.ErasureStep.Stage;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.persistence.wipe.Marks;
import io.parley.replica.Changes;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Finishes the erasures at this node, and says whether they are finished everywhere. Thread-safe.
 *
 * <p>A request commits only the record of an erasure and drops the first bodies. Copies may remain
 * in indexes, views, the database's files, the archive and at other nodes. This class keeps the
 * list of erasures, and has an {@link ErasureTracker} take them through one step for each such
 * place.
 */
public final class NodeErasures {
  private static final System.Logger LOG = System.getLogger(NodeErasures.class.getName());

  /**
   * How long the status warns of an incomplete search. It often has no remedy, and a permanent
   * warning would make people overlook new ones.
   */
  private static final long WARNING_MICROS = TimeUnit.DAYS.toMicros(30);

  /**
   * What it needs from the rest of the node.
   *
   * @param repeats erases an entry's late copies and corrections, given the stable writes, and says
   *     whether it is done
   */
  public record Parts(
      Writes writer,
      Store store,
      WholeLog log,
      BiPredicate<ErasureCell, VersionVector> repeats,
      StableWrites stable,
      Marks marks,
      LongSupplier time) {}

  private final Parts parts;
  private final ErrorWatch errors;
  private final ErasureTracker tracker;
  private final SerialTask task;

  /** Counts the commits that removed an erasure's record, after which the ledger is read anew. */
  private final AtomicLong removals = new AtomicLong();

  private final AtomicLong incompleteChanges = new AtomicLong();

  private volatile ErasureLedger ledger = ErasureLedger.EMPTY;

  /** The sum of the log's generation and {@link #removals} when the ledger was last read. */
  private long loaded = -1;

  private List<IncompleteSearches.Item> incomplete = List.of();
  private long incompleteLoaded = -1;
  private volatile ErasureReport report = ErasureReport.NONE;

  /** The committed erasures that {@link #status} does not include yet. Guarded by this. */
  private final List<ErasureCell> arrived = new ArrayList<>();

  /** The result of the last run. Guarded by this. */
  private ErasureStatus status;

  /**
   * @param further the steps of the database, the archive and the applications
   */
  public NodeErasures(
      Parts parts, List<ErasureStep> further, Duration deadline, Executor executor) {
    this.parts = parts;
    this.errors =
        new ErrorWatch(parts.store(), parts.writer(), new ErasedErrors(parts.store(), parts.log()));
    List<ErasureStep> steps = new ArrayList<>(ownSteps());
    steps.addAll(further);
    steps.sort(Comparator.comparing(step -> step.stage));
    this.tracker = new ErasureTracker(self(), steps, parts.marks(), deadline);
    this.task = new SerialTask(executor, this::advance);
    this.status =
        new ErasureStatus(
            0,
            0,
            false,
            List.of(
                new ErasureStatus.Hold(
                    self(), "unreported", "The node has yet to read its erasures.")));
  }

  /**
   * The steps for the log. "repeats" is for erasures of entries, and "versions" for those of keys.
   */
  private List<ErasureStep> ownSteps() {
    return List.of(
        ErasureStep.until(
            Stage.LOG,
            "replication",
            "The node waits until all nodes have the erasure.",
            one -> one.version() <= parts.stable().get().get(one.origin())),
        ErasureStep.until(
            Stage.LOG,
            "entries",
            "The node is dropping the bodies.",
            one -> parts.store().erasable(one, 1).isEmpty()),
        ErasureStep.each(
            Stage.LOG,
            "repeats",
            "The node waits for equal copies and corrections of an erased entry that other nodes or the archive may have.",
            one -> one.entry() == null || parts.repeats().test(one, parts.stable().get())),
        ErasureStep.then(
            Stage.LOG,
            "versions",
            "The node is erasing the earlier versions of events that were moved to an erased key.",
            one -> one.entry() != null || parts.repeats().test(one, parts.stable().get())),
        errors);
  }

  private String self() {
    return parts.writer().state().current().node();
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    if (changes.removed().stream().anyMatch(ErasureCell.class::isInstance)) {
      removals.incrementAndGet();
    }
    // This comes first, so that no erasure is finished before its incomplete search is listed.
    if (changes.put().stream().anyMatch(IncompleteSearches::isRecord)) {
      incompleteChanges.incrementAndGet();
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

  /**
   * Does the work that is due in the caller's thread, for a node that never calls {@link #tick}.
   */
  public void advance() {
    // The peers are read before the ledger. A later report could name an erasure that the
    // ledger lacks, and such an unknown mark counts as no progress at all.
    List<Peer> peers = parts.writer().status().peers();
    List<ErasureCell> added;
    synchronized (this) {
      added = List.copyOf(arrived);
    }
    try {
      // The sum serves only to detect a change of either count. Without one, the store is not read.
      long loads = parts.log().local().generation() + removals.get();
      ledger =
          loads == loaded
              ? ledger.with(added)
              : new ErasureLedger(parts.store().all(ErasureCell.KIND));
      loaded = loads;
      long changes = loads + incompleteChanges.get();
      if (changes != incompleteLoaded) {
        incomplete = IncompleteSearches.stored(parts.store());
        incompleteLoaded = changes;
      }
      ErasureStatus next = tracker.tick(ledger, peers, parts.time().getAsLong());
      report = tracker.report();
      synchronized (this) {
        status = next.with(incomplete);
        // Erasures that arrived during this run stay for the next one.
        arrived.subList(0, added.size()).clear();
      }
    } catch (StoreException e) {
      // Readiness reports an unavailable store.
      LOG.log(System.Logger.Level.DEBUG, "The erasures will be checked again", e);
    }
    // A step may be waiting for an erasure to become stable, which is computed only on
    // request.
    if (!report.heldBy().isEmpty()) {
      parts.stable().refresh();
    }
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
            status.unfinished() + arrived.size(),
            since,
            status.overdue(),
            status.heldBy(),
            status.incomplete());
  }

  /** What to tell the peers. */
  public ErasureReport report() {
    return report;
  }

  public List<String> warnings() {
    return codedWarnings().stream().map(Warning::message).toList();
  }

  public List<Warning> codedWarnings() {
    List<Warning> warnings = new ArrayList<>();
    ErasureStatus now = status();
    if (now.overdue()) {
      warnings.add(
          new Warning(
              "erasure-overdue",
              "erasure: the one of %s is overdue. It waits for %s. parley erase --check says what to do"
                  .formatted(
                      seconds(now.since()),
                      now.heldBy().stream()
                          .map(hold -> hold.node() + " (" + hold.kind() + ")")
                          .collect(Collectors.joining(", ")))));
    }
    now.incomplete().stream()
        .filter(one -> parts.time().getAsLong() - one.time() < WARNING_MICROS)
        .reduce((earlier, later) -> later)
        .ifPresent(
            last ->
                warnings.add(
                    new Warning(
                        "erasure-incomplete",
                        "erasure: the one of %s is incomplete: %s. parley erase --check lists all such erasures"
                            .formatted(seconds(last.time()), last.warning().message()))));
    return warnings;
  }

  private static Instant seconds(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }

  public void stop(Duration deadline) {
    task.stop(deadline);
  }

  /** The time of the latest erasure that the steps know of, or else the epoch. */
  public Instant latest() {
    ErasureLedger all = ledger;
    return Instant.EPOCH.plus(
        all.size() == 0 ? 0 : all.get(all.size() - 1).timestamp(), ChronoUnit.MICROS);
  }
}
