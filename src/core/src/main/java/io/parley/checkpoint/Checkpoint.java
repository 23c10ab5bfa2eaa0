package io.parley.checkpoint;

import io.parley.merkle.Hash;
import io.parley.replica.AbortCell;
import io.parley.replica.BarrierCell;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CheckpointCells;
import io.parley.replica.HeaderCell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint, derived only from the cells of its id. Nodes with the same cells agree, in whatever
 * order the cells arrived. Only expiry also depends on the time.
 *
 * <p>Openings with equal contents count as one, with the latest of their deadlines. A header counts
 * if it belongs to that opening, its node is expected, and its timestamp is not after the deadline.
 * A complete checkpoint stays complete unless there is a conflict. Two different openings are a
 * conflict, and so are two different headers of one node that both count. So is an abort that was
 * written before the last needed header: one caller was then told that the checkpoint is complete,
 * and another that it is aborted.
 *
 * <p>It belongs to the series of its first opening. If another series has opened the same id
 * meanwhile, that opening is a conflict until one of them is removed, and the other cells of that
 * series do not count. That series lists it as conflicted too ({@link #ofSeries(CheckpointCells,
 * String)}). Immutable.
 *
 * <p>{@link Checkpoints} explains the terms and the protocol.
 */
public final class Checkpoint {

  /** The status of a checkpoint. */
  public enum Status {
    /** Some nodes are missing, and the deadline has not passed. */
    COLLECTING,
    /** All expected nodes are in. */
    COMPLETE,
    /**
     * The deadline has passed and some nodes are missing. A header written in time may still
     * arrive.
     */
    EXPIRED,
    /** Given up before it was complete. */
    ABORTED,
    /** Two cells contradict each other. */
    CONFLICTED
  }

  /** Two cells that contradict each other. */
  public record Conflict(CheckpointCell one, CheckpointCell other) {}

  private static final Comparator<CheckpointCell> ORDER =
      Comparator.comparingLong(CheckpointCell::timestamp)
          .thenComparing(CheckpointCell::origin)
          .thenComparingLong(CheckpointCell::version);

  private static final Comparator<Checkpoint> LATEST_FIRST =
      Comparator.comparingLong(Checkpoint::openedAt).reversed().thenComparing(Checkpoint::id);

  private final BarrierCell barrier;
  private final long deadline;
  private final long latestOpened;
  private final SortedMap<String, HeaderCell> headers = new TreeMap<>();
  private final List<Conflict> conflicts = new ArrayList<>();
  private final @Nullable AbortCell abort;

  private Checkpoint(List<CheckpointCell> cells, BarrierCell barrier) {
    List<CheckpointCell> sorted = sorted(cells);
    this.barrier = barrier;
    Hash opening = barrier.opening();
    long last = barrier.deadline();
    AbortCell firstAbort = null;
    for (CheckpointCell cell : sorted) {
      if (cell instanceof BarrierCell other) {
        if (other.opening().equals(opening)) {
          last = Math.max(last, other.deadline());
        } else {
          conflicts.add(new Conflict(barrier, other));
        }
      } else if (cell instanceof AbortCell one && firstAbort == null && isOwn(one)) {
        firstAbort = one;
      }
    }
    this.abort = firstAbort;
    this.deadline = last;
    this.latestOpened =
        sorted.stream().filter(this::isOwn).mapToLong(CheckpointCell::opened).max().orElseThrow();
    sorted.stream()
        .filter(HeaderCell.class::isInstance)
        .map(HeaderCell.class::cast)
        .filter(header -> isOwn(header) && header.opening().equals(opening) && counts(header))
        .forEach(this::take);
    if (allIn() && abort != null && completedAt() > abort.timestamp()) {
      conflicts.add(new Conflict(abort, lastHeader()));
    }
  }

  /** Sorts the cells, so that all nodes agree on the first one regardless of arrival order. */
  private static List<CheckpointCell> sorted(List<CheckpointCell> cells) {
    List<CheckpointCell> sorted = new ArrayList<>(cells);
    sorted.sort(ORDER);
    return sorted;
  }

  private boolean isOwn(CheckpointCell cell) {
    return isIn(cell.series());
  }

  private boolean counts(HeaderCell header) {
    return barrier.expected().contains(header.node()) && header.timestamp() <= deadline;
  }

  private void take(HeaderCell header) {
    HeaderCell before = headers.putIfAbsent(header.node(), header);
    if (before != null && !before.agrees(header)) {
      conflicts.add(new Conflict(before, header));
    }
  }

  /** The checkpoint of this id; empty if it was never opened, or was removed. */
  public static Optional<Checkpoint> of(CheckpointCells cells, String id) {
    return cells.derived(id, Checkpoint::of);
  }

  private static Optional<Checkpoint> of(List<CheckpointCell> cells) {
    return openings(cells).min(ORDER).map(first -> new Checkpoint(cells, first));
  }

  private static Stream<BarrierCell> openings(List<CheckpointCell> cells) {
    return cells.stream().filter(BarrierCell.class::isInstance).map(BarrierCell.class::cast);
  }

  /** What each series that has opened this id would have without the others. */
  static List<Checkpoint> ofEachSeries(CheckpointCells cells, String id) {
    Optional<Checkpoint> shown = of(cells, id);
    if (shown.isEmpty() || shown.get().conflicts.isEmpty()) {
      return shown.stream().toList();
    }
    return cells.of(id).stream()
        .collect(Collectors.groupingBy(cell -> Optional.ofNullable(cell.series())))
        .values()
        .stream()
        .flatMap(own -> of(own).stream())
        .toList();
  }

  /** All checkpoints, the latest opened first. */
  public static List<Checkpoint> all(CheckpointCells cells) {
    List<Checkpoint> all = new ArrayList<>();
    cells.ids().forEach(id -> of(cells, id).ifPresent(all::add));
    all.sort(LATEST_FIRST);
    return all;
  }

  /**
   * The checkpoints that a series has opened, the latest first. One whose id another series has
   * opened earlier is among them, as conflicted and with only this series' states.
   *
   * @param series null: none
   */
  public static List<Checkpoint> ofSeries(CheckpointCells cells, @Nullable String series) {
    return all(cells).stream()
        .flatMap(one -> one.isIn(series) ? Stream.of(one) : one.rivalIn(cells, series).stream())
        .sorted(LATEST_FIRST)
        .toList();
  }

  private Optional<Checkpoint> rivalIn(CheckpointCells cells, @Nullable String series) {
    if (!isIdShared()) {
      return Optional.empty();
    }
    return openings(cells.of(id()))
        .filter(opening -> Objects.equals(opening.series(), series))
        .min(ORDER)
        .map(first -> new Checkpoint(cells.of(id()), first));
  }

  /** Whether another series has opened the same id, which makes it conflicted. */
  public boolean isIdShared() {
    return conflicts.stream().anyMatch(conflict -> !isOwn(conflict.other()));
  }

  /** Its id. */
  public String id() {
    return barrier.id();
  }

  /** Its series; null if it has none. */
  public @Nullable String series() {
    return barrier.series();
  }

  /** Whether it belongs to this series, or, for null, to none. */
  public boolean isIn(@Nullable String series) {
    return Objects.equals(barrier.series(), series);
  }

  /** The first opening. */
  public BarrierCell barrier() {
    return barrier;
  }

  /** The timestamp of the first opening. */
  public long openedAt() {
    return barrier.opened();
  }

  /** The timestamp that a removal needs to cover all local cells of this checkpoint. */
  public long latestOpened() {
    return latestOpened;
  }

  /** The latest timestamp at which a header still counts. */
  public long deadline() {
    return deadline;
  }

  /** The nodes that must submit, ascending. */
  public SortedSet<String> expected() {
    return barrier.expected();
  }

  /** The expected nodes that have not submitted, ascending. */
  public SortedSet<String> missing() {
    TreeSet<String> missing = new TreeSet<>(barrier.expected());
    missing.removeAll(headers.keySet());
    return missing;
  }

  /**
   * The header that counts for each node that has submitted. If several agree, the earliest counts.
   */
  public SortedMap<String, HeaderCell> headers() {
    return Collections.unmodifiableSortedMap(headers);
  }

  /** Cells that contradict each other; empty if none do. */
  public List<Conflict> conflicts() {
    return List.copyOf(conflicts);
  }

  /** The first abort. */
  public Optional<AbortCell> abort() {
    return Optional.ofNullable(abort);
  }

  /**
   * The status at the given time.
   *
   * @param nowMicros matters only between collecting and expired
   */
  public Status status(long nowMicros) {
    if (!conflicts.isEmpty()) {
      return Status.CONFLICTED;
    }
    if (allIn()) {
      return Status.COMPLETE;
    }
    if (abort != null) {
      return Status.ABORTED;
    }
    return nowMicros > deadline ? Status.EXPIRED : Status.COLLECTING;
  }

  /** Whether it is complete. This does not depend on the time. */
  public boolean complete() {
    return allIn() && conflicts.isEmpty();
  }

  private boolean allIn() {
    return headers.size() == barrier.expected().size();
  }

  /** The timestamp of the header that made it complete; only when all are in. */
  public long completedAt() {
    return lastHeader().timestamp();
  }

  /** The header that made it complete; only when all are in. */
  public HeaderCell lastHeader() {
    return headers.values().stream().max(ORDER).orElseThrow();
  }

  /** The tree over the headers of all nodes that have submitted; requires at least one. */
  public CombinedTree combined() {
    return new CombinedTree(headers.values().stream().map(NodeHeader::of).toList());
  }

  /** The least logical time of the nodes that have submitted; requires at least one. */
  public long minLogicalTime() {
    return headers.values().stream().mapToLong(HeaderCell::logicalTime).min().orElseThrow();
  }

  /** The greatest logical time of the nodes that have submitted; requires at least one. */
  public long maxLogicalTime() {
    return headers.values().stream().mapToLong(HeaderCell::logicalTime).max().orElseThrow();
  }

  /** The total size of the submitted states in bytes. */
  public long stateBytes() {
    return headers.values().stream().mapToLong(HeaderCell::size).sum();
  }

  @Override
  public String toString() {
    return "Checkpoint[" + id() + ", in " + headers.keySet() + ", missing " + missing() + "]";
  }
}
