package io.parley.gossip;

import io.parley.checkpoint.Checkpoint.Status;
import io.parley.checkpoint.CheckpointRefusedException;
import io.parley.checkpoint.CheckpointRefusedException.Reason;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.Checkpoints.Ended;
import io.parley.checkpoint.Checkpoints.Submitted;
import io.parley.checkpoint.Retention;
import io.parley.checkpoint.StateHead;
import io.parley.replica.BarrierCell;
import io.parley.replica.CheckpointCell;
import io.parley.replica.HeaderCell;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Predicts the outcome of each request independently, then checks the core's answer. */
final class CheckedCheckpoints {
  private final WriteBatch batch;
  private final History history;

  CheckedCheckpoints(WriteBatch batch, History history) {
    this.batch = batch;
    this.history = history;
  }

  private List<CheckpointCell> cells() {
    return batch.checkpoints().all();
  }

  private Optional<ExpectedCheckpoint> find(String id) {
    return ExpectedCheckpoint.of(cells(), id);
  }

  /** Runs a request that must be refused for this reason, or granted if {@code want} is null. */
  private <T> Optional<T> ask(Reason want, String what, Supplier<T> request) {
    List<CheckpointCell> before = cells();
    Reason got = null;
    T answer = null;
    try {
      answer = request.get();
    } catch (CheckpointRefusedException e) {
      got = e.reason();
    }
    Violation.unless(got == want, "%s: refused as %s, want %s: %s", what, got, want, before);
    Violation.unless(got == null || cells().equals(before), "%s: refused and staged", what);
    return Optional.ofNullable(answer);
  }

  /** Returns empty if the request is refused. */
  Optional<BarrierCell> open(
      String series, String id, SortedSet<String> expected, Duration timeout, boolean automatic) {
    Optional<ExpectedCheckpoint> known = id == null ? Optional.empty() : find(id);
    boolean granted =
        known.isEmpty() || sameContents(known.get().first(), series, expected, timeout, automatic);
    Optional<BarrierCell> opened =
        ask(
            granted ? null : Reason.CONFLICT,
            "opening of " + id,
            () -> Checkpoints.open(batch, series, id, expected, timeout, automatic));
    opened.ifPresent(
        barrier ->
            Violation.unless(
                known.isPresent()
                    ? barrier.equals(known.get().first())
                    : sameContents(barrier, series, expected, timeout, automatic)
                        && (id == null
                            ? !history.checkpoints().knows(barrier.id())
                            : barrier.id().equals(id)),
                "opening of %s: answered %s",
                id,
                barrier));
    return opened;
  }

  private static boolean sameContents(
      BarrierCell barrier,
      String series,
      SortedSet<String> expected,
      Duration timeout,
      boolean automatic) {
    return Objects.equals(barrier.series(), series)
        && barrier.expected().equals(expected)
        && Duration.ofNanos(1_000 * barrier.timeoutMicros()).equals(timeout)
        && barrier.automatic() == automatic;
  }

  /** Returns the header that counts, or empty if the request is refused. */
  Optional<HeaderCell> submit(String id, String node, long logicalTime, StateHead head) {
    long next = batch.nextTimestamp();
    ExpectedCheckpoint one = find(id).orElse(null);
    HeaderCell earlier = one == null ? null : one.header(node).orElse(null);
    String what = "submission of %s to %s, logical time %d".formatted(node, id, logicalTime);
    Reason want = refusal(one, node, logicalTime, head);
    Optional<Submitted> submitted =
        ask(want, what, () -> Checkpoints.submit(batch, id, node, logicalTime, head));
    submitted.ifPresent(
        answer ->
            Violation.unless(
                earlier != null
                    ? answer.header().equals(earlier)
                    : says(answer.header(), logicalTime, head)
                        && answer.header().node().equals(node)
                        && answer.header().timestamp() == next
                        && answer.header().opening().equals(one.opening())
                        && answer.completed() == one.missing().equals(Set.of(node)),
                "%s: answered %s",
                what,
                answer));
    return submitted.map(Submitted::header);
  }

  private Reason refusal(ExpectedCheckpoint one, String node, long logicalTime, StateHead head) {
    if (one == null) {
      return Reason.UNKNOWN;
    }
    if (!one.first().expected().contains(node)) {
      return Reason.NOT_EXPECTED;
    }
    Optional<HeaderCell> earlier = one.header(node);
    if (earlier.isPresent()) {
      return says(earlier.get(), logicalTime, head) ? null : Reason.CONFLICT;
    }
    boolean stale =
        one.status(batch.nextTimestamp()) != Status.COLLECTING
            || logicalTime
                < ExpectedCheckpoint.floor(
                    cells(), one.first().series(), node, one.first().automatic());
    return stale ? Reason.STALE : null;
  }

  private static boolean says(HeaderCell header, long logicalTime, StateHead head) {
    return header.logicalTime() == logicalTime
        && header.size() == head.size()
        && header.root().equals(head.root());
  }

  void end(String id) {
    Optional<ExpectedCheckpoint> one = find(id);
    boolean open = one.isPresent() && one.get().status(batch.nextTimestamp()) == Status.COLLECTING;
    Optional<Ended> ended =
        ask(
            one.isEmpty() ? Reason.UNKNOWN : null,
            "end of " + id,
            () -> Checkpoints.end(batch, id));
    // The removal may uncover an opening of the same id in another series.
    Optional<ExpectedCheckpoint> after =
        find(id).filter(left -> one.isPresent() && key(left).equals(key(one.get())));
    Violation.unless(
        ended.isEmpty()
            || (open
                ? ended.get() == Ended.ABORTED && after.orElseThrow().status(0) == Status.ABORTED
                : ended.get() == Ended.REMOVED && after.isEmpty()),
        "end of %s: %s",
        id,
        ended);
  }

  private static String key(ExpectedCheckpoint one) {
    return one.first().series() + " " + one.first().id();
  }

  /** Each series keeps one more than the checkpoints without a series do. */
  void retain(int ofOthers, int max) {
    List<ExpectedCheckpoint> before = new ArrayList<>(ExpectedCheckpoint.all(cells()));
    before.sort(Comparator.comparingLong(one -> -one.first().timestamp()));
    long now = batch.nextTimestamp();
    Retention.apply(batch, ofOthers, series -> ofOthers + 1, max);
    Set<String> left = new TreeSet<>();
    ExpectedCheckpoint.all(cells()).forEach(one -> left.add(key(one)));
    Map<String, Integer> complete = new HashMap<>();
    Map<String, Integer> others = new HashMap<>();
    int surplus = 0;
    int removed = 0;
    for (ExpectedCheckpoint one : before) {
      Status status = one.status(now);
      String kind = one.first().series() + " " + one.first().automatic();
      int retain = one.first().series() == null ? ofOthers : ofOthers + 1;
      boolean mayGo =
          status != Status.COLLECTING
              && (complete.getOrDefault(kind, 0) >= retain
                  || (others.getOrDefault(kind, 0) >= retain && status != Status.COMPLETE));
      Violation.unless(
          mayGo || left.contains(key(one)),
          "retain %d: removed %s of %s",
          retain,
          one.first(),
          cells());
      if (status != Status.COLLECTING) {
        (status == Status.COMPLETE ? complete : others).merge(kind, 1, Integer::sum);
      }
      surplus += mayGo ? 1 : 0;
      removed += left.contains(key(one)) ? 0 : 1;
    }
    Violation.unless(
        removed == Math.min(max, surplus),
        "retain %d, at most %d at once: %d were too many, %d of %d are removed",
        ofOthers,
        max,
        surplus,
        removed,
        before.size());
  }
}
