package io.parley.node.erasure;

import io.parley.archive.ArchiveException;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.gossip.internal.ErasureReport;
import io.parley.node.erasure.ErasureStatus.Hold;
import io.parley.persistence.wipe.Marks;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Runs each {@link ErasureStep} for the unfinished erasures, and combines the result with what the
 * peers report. An erasure is finished when every node has passed all steps.
 *
 * <p>For each node it stores only how far all steps are done, as a mark of the {@link
 * ErasureLedger}. So after a crash the unfinished erasures take all steps again. For one thread at
 * a time.
 */
final class ErasureTracker {
  private static final System.Logger LOG = System.getLogger(ErasureTracker.class.getName());

  /**
   * A new, restored or upgraded node gets this long for old erasures before they count as overdue.
   */
  private static final long GRACE_MICROS = TimeUnit.MINUTES.toMicros(5);

  private static final String NODE = "node/";
  private static final String OWN = "own";

  private final String self;
  private final List<ErasureStep> steps;
  private final Marks marks;
  private final long deadline;

  /** Caches {@link #marks}, which has this node's mark and the last one that each peer reported. */
  private final Map<String, Long> stored = new HashMap<>();

  /** For each step, the mark of the erasures that have passed it. It is not stored. */
  private final long[] passed;

  private ErasureReport report = ErasureReport.NONE;

  /** How many erasures were finished at all nodes at the last tick. */
  private int finishedEverywhere = Integer.MAX_VALUE;

  /**
   * When the grace period began: at the last tick at which all erasures were finished, or at which
   * fewer were finished than before, as at the first tick. In microseconds since the epoch.
   */
  private long noticed;

  ErasureTracker(String self, List<ErasureStep> steps, Marks marks, Duration deadline) {
    this.self = self;
    this.steps = steps;
    this.marks = marks;
    this.deadline = TimeUnit.MICROSECONDS.convert(deadline);
    this.passed = new long[steps.size()];
  }

  /** What to tell the peers, as of the last tick. */
  ErasureReport report() {
    return report;
  }

  /**
   * Does the work that is due.
   *
   * @param peers read before the ledger, which then has all erasures that they have finished
   * @throws StoreException if the marks cannot be read or written
   */
  ErasureStatus tick(ErasureLedger ledger, List<Peer> peers, long now) {
    int done = advance(ledger);
    List<Hold> holds = new ArrayList<>(holds(self, report.heldBy()));
    for (Peer peer : peers) {
      // An erasure waits for each peer that is registered or connected, until that is removed.
      if (ledger.size() > 0
          && peer.state() != Peer.State.REMOVED
          && (peer.expected() || peer.member())) {
        Optional<ErasureReport> reported = peer.report().map(NodeReport::erasures);
        reported.ifPresent(one -> store(NODE + peer.node(), one.finished()));
        int there = ledger.count(stored(NODE + peer.node()));
        if (there < ledger.size()) {
          holds.addAll(holds(peer, reported));
        }
        done = Math.min(done, there);
      }
    }
    if (done < finishedEverywhere || done == ledger.size()) {
      noticed = now;
    }
    finishedEverywhere = done;
    if (done == ledger.size()) {
      return ErasureStatus.FINISHED;
    }
    long since = ledger.get(done).absence().time();
    holds.sort(Comparator.comparing(Hold::node));
    boolean overdue = now - since > deadline && now - noticed >= Math.min(deadline, GRACE_MICROS);
    return new ErasureStatus(ledger.size() - done, since, overdue, holds);
  }

  /** Returns how many erasures are finished at this node. */
  private int advance(ErasureLedger ledger) {
    for (ErasureStep step : steps) {
      int clean = attempt(ledger.size(), () -> step.recheck(ledger));
      if (clean < ledger.size()) {
        rewind(ledger, clean);
      }
    }
    int finished = ledger.size() == 0 ? 0 : ledger.count(stored(OWN));
    // During the loop, this is the number of erasures that have passed all steps so far.
    int ready = ledger.size();
    List<String> kinds = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      ErasureStep step = steps.get(i);
      int before = step.reopened.getAsBoolean() ? 0 : Math.max(finished, ledger.count(passed[i]));
      int due = step.followsEarlierSteps ? ready : ledger.size();
      int done = before < due ? attempt(before, () -> step.advance(ledger, before, due)) : before;
      passed[i] = ledger.mark(done);
      ready = Math.min(ready, done);
      if (done < due) {
        kinds.add(step.kind);
      }
    }
    if (ready > finished) {
      store(OWN, ledger.mark(ready));
    }
    report = new ErasureReport(ledger.mark(ready), kinds);
    return ready;
  }

  /** Makes all erasures after the first {@code count} take every step again. */
  private void rewind(ErasureLedger ledger, int count) {
    for (int i = 0; i < steps.size(); i++) {
      passed[i] = ledger.mark(Math.min(count, ledger.count(passed[i])));
      steps.get(i).rewind(ledger, count);
    }
    if (ledger.count(stored(OWN)) > count) {
      store(OWN, ledger.mark(count));
    }
  }

  /** A step that fails holds the erasure up. The status reports the store or the archive. */
  private static int attempt(int otherwise, IntSupplier work) {
    try {
      return work.getAsInt();
    } catch (StoreException | ArchiveException e) {
      LOG.log(System.Logger.Level.DEBUG, "A step of an erasure will be tried again", e);
      return otherwise;
    }
  }

  /**
   * Says why a peer has not finished. If it names no step, it has finished all erasures that it
   * knows and lacks one, so the first step, replication, is named.
   */
  private List<Hold> holds(Peer peer, Optional<ErasureReport> reported) {
    String node = peer.node();
    if (peer.state() != Peer.State.LIVE) {
      return List.of(new Hold(node, "unreachable", "The node is unreachable. Start or remove it."));
    }
    if (reported.isEmpty()) {
      return List.of(new Hold(node, "unreported", "The node has not reported yet."));
    }
    return holds(
        node,
        reported.get().heldBy().isEmpty() ? List.of(steps.get(0).kind) : reported.get().heldBy());
  }

  private List<Hold> holds(String node, List<String> kinds) {
    return kinds.stream().map(kind -> new Hold(node, kind, detail(kind))).toList();
  }

  private String detail(String kind) {
    return steps.stream()
        .filter(step -> step.kind.equals(kind))
        .map(step -> step.detail)
        .findFirst()
        .orElse("That node's status says more.");
  }

  private long stored(String name) {
    return stored.computeIfAbsent(name, marks::get);
  }

  private void store(String name, long mark) {
    if (stored(name) != mark) {
      // A write that fails may still have committed.
      stored.remove(name);
      marks.put(name, mark);
      stored.put(name, mark);
    }
  }
}
