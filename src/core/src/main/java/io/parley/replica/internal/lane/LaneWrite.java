package io.parley.replica.internal.lane;

import io.parley.replica.MaxCell;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stages one {@link Attempt}, and then its {@link MarkCell}.
 *
 * <p>A first attempt applies every item. A failover responds from the mark of the last attempt that
 * has applied anything, if it knows which one that is. Otherwise it applies the items again, except
 * those whose earlier copy {@link TakeBack} could not remove.
 *
 * <p>A failover also moves this node's clock past the deadlines of the earlier attempts. So they
 * lose against its writes and the client's following ones. And a frozen node that wakes cannot
 * apply one of them once it has received any of those writes.
 */
public final class LaneWrite {

  /** The room for changes in a mark. */
  static final int MAX_CHANGE_BYTES = 256 * 1024;

  /**
   * What a failover must know of the cluster.
   *
   * @param isPeer tests the id of another node
   * @param forked whether a fork is unresolved, so that a version may name two writes
   */
  public record Cluster(Predicate<String> isPeer, boolean forked) {}

  private final WriteBatch batch;
  private final Attempt attempt;
  private final List<MarkCell.Run> runs = new ArrayList<>();
  private final List<MarkCell.LineChange> changes = new ArrayList<>();
  private int line;
  private int changeBytes;

  private LaneWrite(WriteBatch batch, Attempt attempt) {
    this.batch = batch;
    this.attempt = attempt;
  }

  /**
   * Stages an attempt. If it throws, nothing is staged.
   *
   * @param items of at most {@link Attempt#MAX_LINES} lines
   * @throws DeadlineMissedException if the writes cannot be stamped by the deadline
   * @throws ClockBehindException if they cannot yet be stamped late enough
   */
  public static void stage(
      WriteBatch batch, Attempt attempt, List<? extends Item> items, Cluster cluster) {
    LaneWrite write = new LaneWrite(batch, attempt);
    if (!attempt.isFailover()) {
      write.beforeDeadline(() -> items.forEach(write::apply));
      return;
    }
    List<MarkCell> marks = Marks.live(batch, attempt.lane());
    Marks known = Marks.of(marks, attempt.number());
    int lines = items.stream().mapToInt(Item::lines).sum();
    Optional<String> obstacle = write.obstacle(cluster).or(() -> write.mismatch(marks, lines));
    if (obstacle.isPresent()) {
      items.forEach(item -> item.refuse(obstacle.get()));
      return;
    }
    Optional<List<Optional<Copy>>> done =
        known.lastApplied(attempt.ordinal()).map(MarkCell::copies);
    write.beforeDeadline(
        () -> {
          for (Item item : items) {
            done.ifPresentOrElse(
                copies -> write.recall(item, copies), () -> write.applyAgain(item));
          }
        });
  }

  /** Why an earlier attempt's mark might never meet this one's, or might win against it. */
  private Optional<String> obstacle(Cluster cluster) {
    if (cluster.forked()) {
      return Optional.of("a fork is unresolved");
    }
    for (Attempt.Earlier earlier : attempt.earlier()) {
      if (!earlier.node().equals(batch.current().node())
          && !cluster.isPeer().test(earlier.node())) {
        return Optional.of(earlier.node() + " is not a peer of this node");
      }
    }
    if (attempt.isTooLate(batch.nextTimestamp())) {
      return Optional.of(
          "the first deadline was over %d minutes ago".formatted(Attempt.WINDOW.toMinutes()));
    }
    if (attempt.earlierDeadline()
        > Math.max(batch.lanes().latestAllowed(), batch.nextTimestamp())) {
      return Optional.of("an earlier deadline is too far ahead of this node's clock");
    }
    return Optional.empty();
  }

  /** Why the lane's marks do not fit this attempt. */
  private Optional<String> mismatch(List<MarkCell> marks, int lines) {
    for (MarkCell mark : marks) {
      boolean same = mark.number() == attempt.number() && mark.attempt() != MarkCell.CORRECTION;
      if (mark.number() > attempt.number() || (same && mark.attempt() >= attempt.ordinal())) {
        return Optional.of("the lane has gone on since this attempt");
      }
      if (same && mark.copies().size() != lines) {
        return Optional.of("an earlier attempt had other lines");
      }
    }
    return Optional.empty();
  }

  /** Stages the writes and the mark within the attempt's bounds on timestamps. */
  private void beforeDeadline(Runnable writes) {
    // A time that is too far ahead comes from a node with a wrong clock, and must not spread.
    long after = attempt.after() <= batch.lanes().latestAccepted() ? attempt.after() : 0;
    long next = batch.nextTimestamp();
    if (after > Math.max(batch.lanes().latestAllowed(), next)) {
      throw new ClockBehindException(after, next);
    }
    long first = Math.max(next, Math.max(after, attempt.earlierDeadline()) + 1);
    if (first > attempt.deadline() || attempt.deadline() - first > Attempt.MAX_DEADLINE_MICROS) {
      throw new DeadlineMissedException(attempt.deadline(), next);
    }
    batch.lanes().stampAfter(first - 1);
    long before = version();
    batch.together(
        () -> {
          writes.run();
          // A first attempt without writes is the same as none. But a clock that has moved needs a
          // cell, to stay there after a restart.
          if (attempt.isFailover() || version() > before || first > next) {
            mark();
          }
        });
  }

  private void mark() {
    MarkCell mark =
        batch.write(
            stamp ->
                new MarkCell(
                    stamp,
                    attempt.lane(),
                    attempt.number(),
                    attempt.ordinal(),
                    attempt.expires(),
                    runs,
                    changes,
                    List.of()));
    if (mark.timestamp() > attempt.deadline()) {
      throw new DeadlineMissedException(attempt.deadline(), mark.timestamp());
    }
  }

  private long version() {
    return batch.version(batch.current());
  }

  private boolean apply(Item item) {
    long before = version();
    if (!item.apply(batch)) {
      skip(item, before);
      return false;
    }
    for (int i = 0; i < item.lines(); i++) {
      note(item.cells(i), true);
    }
    return true;
  }

  private void applyAgain(Item item) {
    List<Change> its = item.changes();
    int bytes = its.stream().mapToInt(Change::bytes).sum();
    int first = line;
    if (its.contains(Change.ONCE)) {
      refuse(item, "this kind of write cannot be applied at a second node");
    } else if (changeBytes + bytes > MAX_CHANGE_BYTES) {
      refuse(item, "the request has too many names");
    } else if (apply(item)) {
      changeBytes += bytes;
      for (int i = 0; i < its.size(); i++) {
        if (its.get(i).needsTakeBack()) {
          changes.add(new MarkCell.LineChange(first + i, asApplied(its.get(i))));
        }
      }
    }
  }

  private Change asApplied(Change change) {
    if (change.type() != Change.Type.RAISE) {
      return change;
    }
    MaxCell maximum = MaxCell.greatest(batch.named(MaxCell.KIND, change.name())).orElseThrow();
    return new Change(Change.Type.RAISE, change.name(), maximum.epoch());
  }

  private void recall(Item item, List<Optional<Copy>> all) {
    List<Copy> copies =
        all.subList(line, line + item.lines()).stream().flatMap(Optional::stream).toList();
    if (copies.size() < item.lines()) {
      refuse(item, "the last attempt that wrote has refused it");
      return;
    }
    long before = version();
    item.recall(batch, copies);
    skip(item, before);
  }

  private void refuse(Item item, String reason) {
    item.refuse(reason);
    skip(item, version());
  }

  /** Notes that an item is not applied. Any cells since a version count for its first line. */
  private void skip(Item item, long before) {
    for (int i = 0; i < item.lines(); i++) {
      note(i == 0 ? Math.toIntExact(version() - before) : 0, false);
    }
  }

  /** Notes the outcome of the next line. */
  private void note(int cells, boolean applied) {
    line++;
    boolean alike =
        !runs.isEmpty() && runs.getLast().cells() == cells && runs.getLast().applied() == applied;
    runs.add(new MarkCell.Run(alike ? runs.removeLast().lines() + 1 : 1, cells, applied));
  }
}
