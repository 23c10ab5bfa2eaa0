package io.parley.replica;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.crdt.OriginMap.Fold;
import io.parley.crdt.VersionVector;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * All of a replica that is in memory, as of one commit. Immutable; any thread may read it.
 *
 * @param current the origin under which this node writes; it may have written nothing yet
 * @param states of each origin with a version above 0
 * @param checkpoints the cells of all checkpoints
 */
public record ReplicaState(
    Origin current, OriginMap<OriginState> states, CheckpointCells checkpoints) {
  /** The most origins that {@link #latestWritten} returns. */
  public static final int MAX_LATEST = 100;

  private static final Function<OriginState, Long> VERSION = OriginState::version;
  private static final Function<OriginState, Digest.Summary> SUMMARY = OriginState::summary;
  private static final Fold<OriginState, Usage> USAGE =
      Fold.of(Usage.NONE, OriginState::usage, Usage::plus);
  private static final Fold<OriginState, Long> ENTRIES =
      Fold.of(0L, state -> state.log().size(), Long::sum);
  private static final Fold<OriginState, List<OriginState>> LATEST =
      new Fold<>(
          entries -> latest(entries.stream().map(Map.Entry::getValue)),
          lists -> latest(lists.stream().flatMap(List::stream)));

  private static final Fold<OriginState, Long> PURGED =
      Fold.of(
          -1L,
          state -> state.pruning().purgedVersion() == 0 ? -1 : state.pruning().purgedTimestamp(),
          Math::max);
  private static final Fold<OriginState, VersionVector> UNRECONCILED = marks(Pruning::unreconciled);
  private static final Fold<OriginState, VersionVector> UNVERIFIED = marks(Pruning::unverified);
  private static final Fold<OriginState, VersionVector> CUTS = marks(Pruning::cutVersion);

  /** A state without checkpoints. */
  public ReplicaState(Origin current, Map<Origin, OriginState> origins) {
    this(current, OriginMap.of(origins), CheckpointCells.EMPTY);
  }

  /** Refuses nulls. */
  public ReplicaState {
    Objects.requireNonNull(current, "current");
    Objects.requireNonNull(states, "states");
    Objects.requireNonNull(checkpoints, "checkpoints");
  }

  /** A sorted copy of all states. Unlike most methods here, it takes time for every origin. */
  public SortedMap<Origin, OriginState> origins() {
    return states.sorted(Bucket.ALL);
  }

  /** The state of an origin; an empty one if nothing of it is here. */
  public OriginState of(Origin origin) {
    OriginState state = states.get(origin);
    return state == null ? OriginState.empty(origin) : state;
  }

  /** The version vector of this state. */
  public VersionVector version() {
    return VersionVector.of(states.map(VERSION));
  }

  /** The version of an origin; 0 if nothing of it is here. */
  public long version(Origin origin) {
    OriginState state = states.get(origin);
    return state == null ? 0 : state.version();
  }

  /** The origins that wrote last, the latest first. */
  public List<OriginState> latestWritten() {
    return states.fold(Bucket.ALL, LATEST);
  }

  private static List<OriginState> latest(Stream<OriginState> states) {
    return states
        .sorted(Comparator.comparingLong(OriginState::timestamp).reversed())
        .limit(MAX_LATEST)
        .toList();
  }

  /** The digest that peers compare with theirs. */
  public Digest digest() {
    return new Digest(states.map(SUMMARY));
  }

  /** The space that all cells take. */
  public Usage usage() {
    return states.fold(Bucket.ALL, USAGE);
  }

  /** The number of entries of all logs. */
  public long entries() {
    return states.fold(Bucket.ALL, ENTRIES);
  }

  /**
   * The number of distinct nodes that have written at least one entry, whatever their incarnations.
   */
  public long contributingNodes() {
    Set<String> nodes = new HashSet<>();
    states.forEach(
        (origin, state) -> {
          if (state.log().size() > 0) {
            nodes.add(origin.node());
          }
        });
    return nodes.size();
  }

  /** For each log that is cut, the version of its last cut entry. */
  public VersionVector cuts() {
    return states.fold(Bucket.ALL, CUTS);
  }

  /** The latest timestamp of a purged tombstone; -1 if there is none. */
  public long purgedTimestamp() {
    return states.fold(Bucket.ALL, PURGED);
  }

  /** Each origin's {@link Pruning#unreconciled}. */
  public VersionVector unreconciled() {
    return states.fold(Bucket.ALL, UNRECONCILED);
  }

  /** False while this node may hold cells whose tombstones it has missed. */
  public boolean isReconciled() {
    return unreconciled().size() == 0;
  }

  /** Each origin's {@link Pruning#unverified}. */
  public VersionVector unverified() {
    return states.fold(Bucket.ALL, UNVERIFIED);
  }

  /**
   * Collects one version from each origin's {@link Pruning}, leaving out the origins where it is 0.
   */
  private static Fold<OriginState, VersionVector> marks(ToLongFunction<Pruning> mark) {
    return Fold.of(
        VersionVector.EMPTY,
        state -> {
          long version = mark.applyAsLong(state.pruning());
          return version == 0
              ? VersionVector.EMPTY
              : VersionVector.EMPTY.with(state.origin(), version);
        },
        VersionVector::merge);
  }
}
