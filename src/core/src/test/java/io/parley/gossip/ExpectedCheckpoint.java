package io.parley.gossip;

import io.parley.checkpoint.Checkpoint.Status;
import io.parley.merkle.Hash;
import io.parley.merkle.NaiveTree;
import io.parley.replica.AbortCell;
import io.parley.replica.BarrierCell;
import io.parley.replica.CanonicalBytes;
import io.parley.replica.CheckpointCell;
import io.parley.replica.HeaderCell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the expected checkpoint from the cells of one id. Follows the definition literally,
 * without the core.
 */
final class ExpectedCheckpoint {
  private final List<BarrierCell> barriers;
  private final List<HeaderCell> counting;
  private final List<AbortCell> aborts;
  private final BarrierCell first;
  private final long deadline;

  private ExpectedCheckpoint(List<CheckpointCell> cells) {
    barriers = only(BarrierCell.class, cells);
    first = barriers.stream().min(CheckpointHistory.STAMP).orElseThrow();
    aborts = only(AbortCell.class, cells).stream().filter(this::isOwn).toList();
    deadline =
        barriers.stream()
            .filter(this::isEqual)
            .mapToLong(barrier -> barrier.timestamp() + barrier.timeoutMicros())
            .max()
            .orElseThrow();
    counting = new ArrayList<>(only(HeaderCell.class, cells));
    counting.removeIf(
        header ->
            !header.opening().equals(opening())
                || !first.expected().contains(header.node())
                || header.timestamp() > deadline);
  }

  private static <C extends CheckpointCell> List<C> only(
      Class<C> kind, List<CheckpointCell> cells) {
    return cells.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private boolean isOwn(CheckpointCell cell) {
    return Objects.equals(cell.series(), first.series());
  }

  private boolean isEqual(BarrierCell other) {
    return isOwn(other)
        && other.expected().equals(first.expected())
        && other.timeoutMicros() == first.timeoutMicros()
        && other.automatic() == first.automatic();
  }

  /** Returns empty if the checkpoint is not open. */
  static Optional<ExpectedCheckpoint> of(Collection<? extends CheckpointCell> all, String id) {
    List<CheckpointCell> cells =
        all.stream().filter(cell -> id.equals(cell.id())).collect(Collectors.toList());
    return cells.stream().anyMatch(BarrierCell.class::isInstance)
        ? Optional.of(new ExpectedCheckpoint(cells))
        : Optional.empty();
  }

  /** Returns all open checkpoints. */
  static List<ExpectedCheckpoint> all(Collection<? extends CheckpointCell> all) {
    return ids(all).stream().flatMap(id -> of(all, id).stream()).toList();
  }

  static Set<String> ids(Collection<? extends CheckpointCell> all) {
    return all.stream()
        .map(CheckpointCell::id)
        .filter(id -> id != null)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  BarrierCell first() {
    return first;
  }

  long deadline() {
    return deadline;
  }

  Hash opening() {
    String nodes = first.expected().stream().map(node -> node + "\n").collect(Collectors.joining());
    CanonicalBytes fields =
        new CanonicalBytes(first.series() == null ? 0x10 : 0x13)
            .text(first.id())
            .text(nodes)
            .number(first.timeoutMicros())
            .number(first.automatic() ? 1 : 0);
    if (first.series() != null) {
      fields.text(first.series());
    }
    return Hash.sha256(fields.toByteArray());
  }

  Status status(long now) {
    if (!barriers.stream().allMatch(this::isEqual)
        || pairs().anyMatch(pair -> differ(pair.get(0), pair.get(1)))) {
      return Status.CONFLICTED;
    }
    boolean allIn = missing().isEmpty();
    if (allIn && aborts.stream().anyMatch(abort -> abort.timestamp() < completedAt())) {
      return Status.CONFLICTED;
    }
    if (allIn) {
      return Status.COMPLETE;
    }
    if (!aborts.isEmpty()) {
      return Status.ABORTED;
    }
    return now > deadline ? Status.EXPIRED : Status.COLLECTING;
  }

  private Stream<List<HeaderCell>> pairs() {
    return counting.stream().flatMap(one -> counting.stream().map(other -> List.of(one, other)));
  }

  /** Whether two headers contradict each other. */
  static boolean differ(HeaderCell one, HeaderCell other) {
    return one.node().equals(other.node())
        && (one.logicalTime() != other.logicalTime()
            || one.size() != other.size()
            || !one.root().equals(other.root()));
  }

  Set<String> missing() {
    Set<String> missing = new TreeSet<>(first.expected());
    counting.forEach(header -> missing.remove(header.node()));
    return missing;
  }

  /** Returns the earliest header that counts for a node. */
  Optional<HeaderCell> header(String node) {
    return counting.stream()
        .filter(header -> header.node().equals(node))
        .min(CheckpointHistory.STAMP);
  }

  List<HeaderCell> headers() {
    return first.expected().stream().flatMap(node -> header(node).stream()).toList();
  }

  /** Returns when the last node submitted. Valid only if no node is missing. */
  long completedAt() {
    return headers().stream().mapToLong(HeaderCell::timestamp).max().orElseThrow();
  }

  /** Returns the combined root. Valid only if no node is missing. */
  Hash root() {
    return NaiveTree.root(
        headers().stream()
            .sorted(Comparator.comparing(HeaderCell::node))
            .map(
                header ->
                    new CanonicalBytes(0x11)
                        .bytes(opening().bytes())
                        .text(header.node())
                        .number(header.logicalTime())
                        .number(header.size())
                        .bytes(header.root().bytes())
                        .toByteArray())
            .toList());
  }

  /**
   * Returns the node's logical time in the last complete checkpoint of this kind that expected it.
   * For automatic checkpoints, uses the last one that the node itself submitted to. Returns 0 if
   * there is none. In a series, the last one is the one that was opened last.
   */
  static long floor(
      Collection<? extends CheckpointCell> cells, String series, String node, boolean automatic) {
    ExpectedCheckpoint last = null;
    for (ExpectedCheckpoint one : all(cells)) {
      if (Objects.equals(one.first.series(), series)
          && one.first.automatic() == automatic
          && one.status(0) == Status.COMPLETE
          && one.first.expected().contains(node)
          && (!automatic || one.header(node).orElseThrow().origin().node().equals(node))
          && (last == null
              || (series == null
                  ? one.completedAt() >= last.completedAt()
                  : one.first.timestamp() > last.first.timestamp()))) {
        last = one;
      }
    }
    return last == null ? 0 : last.header(node).orElseThrow().logicalTime();
  }
}
