package io.parley.app.sink.service;

import io.parley.app.sink.Doubt;
import io.parley.app.sink.Doubts;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.view.index.RemovalSet;
import io.parley.concurrent.SerialTask;
import io.parley.group.Group;
import io.parley.node.group.GroupLag;
import io.parley.node.group.SoleLease;
import io.parley.replica.ErasureCell;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs one sink at this node. A sink delivers log entries to a webhook or a SQL table, and keeps
 * its cursor in a consumer group.
 *
 * <p>The node that holds the group's lease is the <b>sender</b>, and only it delivers. Every node
 * applies erasures to a table, whether or not it sends.
 *
 * <p>{@link #supervise} keeps the lease, and never waits for the target. A task with its own thread
 * delivers and erases. Thread-safe.
 */
final class Sink {
  private static final System.Logger LOG = System.getLogger(Sink.class.getName());

  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);

  /** After so many failures a node lets the others try first, because the fault may be its own. */
  private static final int TRIES_AT_ONE_NODE = 3;

  /** How much longer the failing node waits than the others, in microseconds. */
  private static final long HEAD_START = 3 * SECOND;

  /**
   * The limit of {@link #mayReread} while another node delivers, in calls of {@link #supervise},
   * which come once a second. This node cannot see when the other has caught up, so it waits for so
   * many rounds without a failure. If an entry then expires too early, the table gets a doubt.
   */
  private static final int ROUNDS_OF_ANOTHER_SENDER = 20;

  private final Sinks.Parts parts;
  private final String name;
  private final SerialTask task;
  private final DeliveryAttempts attempts;
  private final AtomicInteger roundsToWait = new AtomicInteger(ROUNDS_OF_ANOTHER_SENDER);
  private volatile Setup setup;
  private volatile boolean sending;
  private volatile boolean retired;
  private volatile @Nullable String warning;
  private volatile @Nullable String erasureProblem;
  private volatile @Nullable String searchProblem;

  /** The erasures that this node has applied to the table. */
  private volatile RemovalSet.Erasures erased = RemovalSet.Erasures.NONE;

  /**
   * Whether this node has checked the table against its log, since it started and since its last
   * failed search. Every node must, because after a restore only a node itself knows that writes of
   * its own are lost, and not merely under way.
   */
  private volatile boolean compared;

  /** For {@link #supervise} alone. */
  private final SoleLease lease;

  // For the task alone.

  private final AmbiguousErasures ambiguous;
  private long nextErasure;

  Sink(Sinks.Parts parts, Setup setup) {
    this.parts = parts;
    this.name = setup.stored().name();
    this.setup = setup;
    this.attempts = new DeliveryAttempts(parts, name, () -> retired);
    this.ambiguous = new AmbiguousErasures(parts, name);
    this.lease = new SoleLease(parts::submit);
    // Readiness reports a store that fails and a node that takes no writes.
    this.task =
        new SerialTask(
            parts.threads(),
            this::work,
            e -> LOG.log(System.Logger.Level.DEBUG, "Sink " + name + " will go on later", e));
  }

  String name() {
    return name;
  }

  Setup setup() {
    return setup;
  }

  /**
   * Replaces the setup of a running sink. Only a webhook is changed in this way; a sink with a
   * table gets a new instance.
   */
  void change(Setup next) {
    setup = next;
  }

  Optional<Group> group() {
    return Group.find(parts.store()::named, Sinks.groupOf(name), parts.time().getAsLong());
  }

  /** The sink's notes. Callers that need nothing that a rewind resets pass null for the group. */
  Notes notes(@Nullable Group group) {
    return Notes.of(parts.views().definitions(), name, epoch(group));
  }

  /** When the sink was created or last rewound; 0 without a group. */
  static long epoch(@Nullable Group group) {
    return group == null ? 0 : group.cell().began();
  }

  Optional<String> missedRows(@Nullable Group group) {
    return new MissedSearches(parts).warning(setup, epoch(group));
  }

  /** Only one thread at a time may call it. */
  void supervise() {
    Group group = group().orElse(null);
    Notes notes = notes(group);
    String problem = setup.problem(group, parts.views());
    warning =
        Optional.ofNullable(problem)
            .or(() -> Optional.ofNullable(erasureProblem))
            .or(() -> Optional.ofNullable(searchProblem))
            .or(
                () ->
                    notes.outage().filter(one -> !notes.paused()).map(SinkStatus.Failure::message))
            .or(notes::lossWarning)
            .or(this::blindSpot)
            .or(() -> Optional.ofNullable(setup.target()).flatMap(Target::dropWarning))
            .or(() -> missedRows(group))
            .map(text -> "sink \"" + name + "\": " + text)
            .orElse(null);
    sending =
        group != null
            && lease.keep(
                group, parts.self(), problem == null && !notes.paused() && isMyTurn(group, notes));
    if (mayReread()
        && group != null
        && notes.outage().isEmpty()
        && group.placement().owner(0).filter(node -> !node.equals(parts.self())).isPresent()) {
      roundsToWait.decrementAndGet();
    }
    if (sending || needsUpkeep()) {
      task.ask();
    }
  }

  /**
   * Whether retention must wait, because the sink may need delivered entries again. That is so
   * after a start or a new definition, until the table has been compared with its view.
   *
   * <p>For example, a correction has replaced a billed entry's row, and a restore then loses the
   * correction. The entry counts again and needs its row back. If it expired first, the totals
   * would keep it, but the table could never get it.
   */
  boolean mayReread() {
    return !attempts.hasCaughtUp() && roundsToWait.get() > 0 && setup.hasBilledTable();
  }

  /**
   * Warns that rows lack values that erasures need. That matters only once entries have both
   * expired and been erased.
   */
  private Optional<String> blindSpot() {
    Target target = setup.target();
    SinkDefinition definition = setup.definition();
    if (!sending || target == null || definition == null) {
      return Optional.empty();
    }
    return target
        .blindSpot()
        .filter(text -> !erased.all().isEmpty() && parts.hasExpiries(definition.patterns()));
  }

  /** Whether to compete for the lease. After repeated failures, the failing node waits longest. */
  private boolean isMyTurn(Group group, Notes notes) {
    return notes
        .backoff(setup.stored())
        .filter(one -> one.tries() >= TRIES_AT_ONE_NODE)
        .map(one -> group.now() >= one.retry() + (one.node().equals(parts.self()) ? HEAD_START : 0))
        .orElse(true);
  }

  private boolean hasErasuresToApply() {
    return setup.mayHaveTable() && !erased.includes(parts.views().removals().erasures());
  }

  private boolean needsUpkeep() {
    return hasErasuresToApply() || awaitsComparison();
  }

  /** Whether this node has yet to check the table for a restore; see {@link #compared}. */
  boolean awaitsComparison() {
    return !compared && setup.mayHaveTable() && setup.target() != null;
  }

  private void work() {
    do {
      erase();
    } while (isSending() && deliver());
  }

  private boolean isSending() {
    return sending && !retired;
  }

  /**
   * Applies new erasures to the table. Every node does so, because only a node itself knows that it
   * will not send the erased entries again.
   */
  private void erase() {
    Target target = setup.target();
    if (target == null
        || retired
        || !needsUpkeep()
        || !attempts.isDue(nextErasure)
        || notes(null).isolated()) {
      return;
    }
    Target.Past past = parts.past();
    try {
      target.erase(past);
      // Once "erased" is set, an erasure can be reported as finished. If the table could not tell
      // which row it means, the erasure must be listed as incomplete before that.
      followAmbiguity(target);
      erased = past.erasures();
      compared = true;
      erasureProblem = null;
    } catch (TargetException e) {
      erasureProblem =
          hasErasuresToApply() ? "This node cannot erase rows. " + e.getMessage() : null;
      nextErasure = parts.time().getAsLong() + DeliveryAttempts.IDLE;
    }
    recordFindings(target);
  }

  /**
   * Copies the losses and doubts that the target has found into the notes, which all nodes show.
   */
  private void recordFindings(Target target) {
    target
        .takeLoss()
        .filter(loss -> loss.erasures() || loss.rows() != notes(null).loss().rows())
        .ifPresent(loss -> parts.commit(batch -> Notes.lost(batch, name, loss)));
    if (!target.doubts().isEmpty()) {
      Doubts noted = notes(null).doubts();
      Doubts found = noted.merge(target.doubts()).without(noted);
      if (!found.isEmpty()) {
        parts.commit(batch -> Notes.addDoubts(batch, name, found));
      }
      followAmbiguity(target);
    }
  }

  private void followAmbiguity(Target target) {
    if (target.doubts().all().containsKey(Doubt.Cause.AMBIGUITY)) {
      Doubt doubt = notes(null).doubts().merge(target.doubts()).all().get(Doubt.Cause.AMBIGUITY);
      ambiguous.follow(Objects.requireNonNull(doubt), setup.definition());
    }
  }

  private boolean deliver() {
    Setup used = setup;
    Target target = used.target();
    Group group = group().orElse(null);
    if (target == null || group == null || used.problem(group, parts.views()) != null) {
      return false;
    }
    Notes notes = notes(group);
    if (notes.paused()
        || !group.placement().owner(0).equals(Optional.of(parts.self()))
        || notes.backoff(used.stored()).filter(one -> group.now() < one.retry()).isPresent()) {
      return false;
    }
    try {
      return attempts.run(
          group,
          notes,
          target,
          Objects.requireNonNull(used.definition()).parks(),
          () -> isSending() && setup.equals(used));
    } finally {
      recordFindings(target);
    }
  }

  boolean hasApplied(ErasureCell erasure) {
    return !setup.mayHaveTable() || erased.has(erasure);
  }

  /** Whether this node has reached the table since the last erasure, and since a failed search. */
  boolean isUpToDate() {
    return compared && !hasErasuresToApply();
  }

  /** Takes the outcome of a search for rows. */
  void searched(@Nullable TargetException failure) {
    searchProblem =
        failure == null ? null : "This node cannot find the rows to erase. " + failure.getMessage();
    if (failure != null) {
      compared = false;
    }
  }

  /**
   * Whether the table may still have a row of an erased entry. Erasures from before the sink's
   * definition are ignored, because the sink sends no entry that is erased already.
   */
  boolean owesErasures() {
    return parts.views().removals().erasures().all().stream()
        .anyMatch(one -> one.timestamp() > setup.stored().time() && !hasApplied(one));
  }

  /** The sink's most urgent warning, as of the last {@link #supervise}. */
  Optional<String> warning() {
    return Optional.ofNullable(warning);
  }

  SinkStatus status() {
    Setup now = setup;
    Group group = group().orElse(null);
    Notes notes = notes(group);
    String node = group == null ? null : group.placement().owner(0).orElse(null);
    String problem = now.problem(group, parts.views());
    SinkStatus.State state = node == null ? SinkStatus.State.WAITING : SinkStatus.State.RUNNING;
    if (notes.paused()) {
      state = SinkStatus.State.PAUSED;
    } else if (notes.outage().isPresent() || (problem != null && node == null)) {
      state = SinkStatus.State.FAILING;
    }
    return new SinkStatus(
        now.stored(),
        now.definition(),
        group,
        state,
        node,
        group == null ? new GroupLag.Lag(0, 0, false) : parts.lag().of(group).total(),
        group == null ? 0 : group.partition(0).parked().size(),
        notes.failure(),
        Optional.ofNullable(problem)
            .or(() -> Optional.ofNullable(erasureProblem))
            .or(() -> missedRows(group))
            .orElse(null),
        notes.overrun(),
        notes.rewinds().skipped(),
        notes.loss(),
        group == null || !now.mayHaveTable()
            ? List.of()
            : Repair.warnings(parts, group, notes.doubts()),
        attempts.delivered(),
        attempts.failures());
  }

  /** Lets the request that is under way end, and begins no other. */
  void retire() {
    retired = true;
  }
}
