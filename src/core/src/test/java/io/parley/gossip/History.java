package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Cell;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CounterCell;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.ErasureLockCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.GroupCell;
import io.parley.replica.Identity;
import io.parley.replica.MaxCell;
import io.parley.replica.MemberCell;
import io.parley.replica.MovesCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplayCell;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.UserCell;
import io.parley.replica.internal.stream.Patterns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records every write committed at its origin. This determines what a replica with a given version
 * vector must hold. Uses none of the core's merge code.
 */
final class History {
  /** A write: the expected cell, and the versions its writer had seen. */
  record Write(Cell cell, VersionVector seen) {
    boolean saw(Cell other) {
      return other.origin().equals(cell.origin())
          ? other.version() < cell.version()
          : other.version() <= seen.get(other.origin());
    }
  }

  private static final class Stream {
    private final List<Write> writes = new ArrayList<>();

    /** How many of the first i writes are entries. */
    private final List<Integer> entries = new ArrayList<>(List.of(0));

    private final Map<String, TreeMap<Long, Cell>> byName = new TreeMap<>();
  }

  private static final Comparator<Cell> STAMP =
      Comparator.comparingLong(Cell::timestamp)
          .thenComparing(cell -> cell.origin().node())
          .thenComparing(cell -> cell.origin().incarnation(), Long::compareUnsigned);

  private final Map<Origin, Stream> streams = new TreeMap<>();
  private final Set<String> names = new TreeSet<>();
  private final CheckpointHistory checkpoints = new CheckpointHistory();
  private final Set<Cell> continued = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<Identity, List<Entry>> copies = new HashMap<>();
  private long latest;

  /** Whether a writer may have jumped over entries. */
  private boolean expires;

  /** Records committed writes. No version may be issued twice. */
  void record(List<Write> writes) {
    for (int i = 1; i < writes.size(); i++) {
      if (writes.get(i).cell() instanceof Entry) {
        continued.add(writes.get(i - 1).cell());
      }
    }
    for (Write write : writes) {
      Cell cell = write.cell();
      Stream stream = streams.computeIfAbsent(cell.origin(), o -> new Stream());
      int size = stream.writes.size();
      Violation.unless(
          cell.version() == size + 1L,
          "I1 version issued twice, or one left out: %s, but %d are committed",
          cell,
          size);
      checkStamp(write, stream);
      stream.writes.add(write);
      expires |= cell instanceof ExpiryCell;
      if (cell instanceof Entry entry && entry.attributes().identity() != null) {
        copies.computeIfAbsent(entry.attributes().identity(), id -> new ArrayList<>()).add(entry);
      }
      stream.entries.add(stream.entries.get(size) + (cell instanceof Entry ? 1 : 0));
      String name = name(cell);
      if (name != null) {
        names.add(name);
        stream.byName.computeIfAbsent(name, n -> new TreeMap<>()).put(cell.version(), cell);
      }
      if (cell instanceof CheckpointCell checkpoint) {
        checkpoints.record(checkpoint);
      }
      latest = Math.max(latest, cell.timestamp());
    }
  }

  /** The log's order must be a linear extension of causality (I4): whatever was seen is earlier. */
  private void checkStamp(Write write, Stream own) {
    long timestamp = write.cell().timestamp();
    if (!own.writes.isEmpty()) {
      Cell last = own.writes.get(own.writes.size() - 1).cell();
      Violation.unless(
          last.timestamp() < timestamp, "I4 not after its origin's last: %s", write.cell());
    }
    write
        .seen()
        .asMap()
        .forEach(
            (origin, version) -> {
              Cell seen = lastSeen(write, origin, version);
              Violation.unless(
                  seen == null || seen.timestamp() < timestamp,
                  "I4 %s does not sort after %s, which its writer had",
                  write.cell(),
                  seen);
            });
  }

  /**
   * Returns the last cell of an origin that a writer may have seen. The writer never received cells
   * of an already removed checkpoint, and the removal may be older than those cells. The same
   * applies to the kinds in which an older cell can win.
   */
  private Cell lastSeen(Write write, Origin origin, long version) {
    Cell seen = write(origin, version).cell();
    if (seen.timestamp() < write.cell().timestamp()
        || !(seen instanceof CheckpointCell || losesToOlder(seen))) {
      return seen;
    }
    Cell by = write.cell();
    VersionVector own = VersionVector.of(Map.of(by.origin(), by.version() - 1));
    List<CheckpointCell> known = checkpoints.covered(write.seen().merge(own));
    for (long v = version; v > 0; v--) {
      seen = write(origin, v).cell();
      if (!losesToOlder(seen)
          && !(seen instanceof CheckpointCell cell && CheckpointHistory.removed(known, cell))) {
        return seen;
      }
    }
    return null;
  }

  private boolean losesToOlder(Cell cell) {
    return (expires && cell instanceof Entry)
        || cell instanceof MaxCell
        || (cell instanceof Entry entry && entry.absence() != null && !entry.isArchived())
        || (cell instanceof CounterCell counter
            && (counter.start() != 0 || counter.reset() != null))
        || (cell instanceof RegisterCell register
            && (register.expires() != 0 || register.expired() != null))
        || (cell instanceof RetentionCell policy && policy.archive().equals(RetentionLimits.NONE))
        || (cell instanceof ErasureCell erasure
            && erasure.scope() == null
            && !erasure.narrowed()
            && erasure.except().stream().noneMatch(Patterns::hasWildcard))
        || cell instanceof ErasureLockCell
        || cell instanceof ExpiryCell
        || cell instanceof GroupCell
        || cell instanceof MemberCell
        || cell instanceof MovesCell
        || cell instanceof PartitionCell
        || cell instanceof ReplayCell;
  }

  private static String name(Cell cell) {
    if (cell instanceof CounterCell counter) {
      return "counter " + counter.name();
    }
    if (cell instanceof UserCell user) {
      return "user " + user.name();
    }
    if (cell instanceof MaxCell max) {
      return "maximum " + max.name();
    }
    return cell instanceof RegisterCell register ? "register " + register.name() : null;
  }

  /** The names of all counters and registers, each prefixed with its kind. */
  Set<String> names() {
    return names;
  }

  CheckpointHistory checkpoints() {
    return checkpoints;
  }

  long size(Origin origin) {
    Stream stream = streams.get(origin);
    return stream == null ? 0 : stream.writes.size();
  }

  /** All origins that have committed anything. */
  Set<Origin> origins() {
    return streams.keySet();
  }

  /** The greatest timestamp of all. */
  long latest() {
    return latest;
  }

  Write write(Origin origin, long version) {
    Violation.unless(
        version <= size(origin), "version %d of %s was never committed there", version, origin);
    return streams.get(origin).writes.get((int) version - 1);
  }

  /** Whether the next write is an entry of the same commit. */
  boolean isContinued(Origin origin, long version) {
    return version > 0
        && version < size(origin)
        && continued.contains(write(origin, version).cell());
  }

  /** How many of the first {@code version} writes are entries. */
  int entries(Origin origin, long version) {
    return version == 0 ? 0 : streams.get(origin).entries.get((int) version);
  }

  /** The entries with an identity among all that {@code have} covers; none for null. */
  List<Entry> copies(Identity identity, VersionVector have) {
    return copies.getOrDefault(identity, List.of()).stream()
        .filter(copy -> copy.version() <= have.get(copy.origin()))
        .toList();
  }

  /** The last entry up to {@code version}; null if there is none. */
  Write lastEntry(Origin origin, long version) {
    for (long v = version; v > 0; v--) {
      Write write = write(origin, v);
      if (write.cell() instanceof Entry) {
        return write;
      }
    }
    return null;
  }

  /** The share of a counter that an origin must have at a version; null if none. */
  CounterCell share(String name, Origin origin, long version) {
    return (CounterCell) last("counter " + name, origin, version);
  }

  /** The winning write of a register among all that {@code have} covers; null if there is none. */
  RegisterCell winner(String name, VersionVector have) {
    return (RegisterCell) lastWrite("register " + name, have);
  }

  /** As {@link #winner}, for one of {@link #names}. */
  Cell lastWrite(String name, VersionVector have) {
    Cell winner = null;
    for (Map.Entry<Origin, Long> one : have.asMap().entrySet()) {
      Cell last = last(name, one.getKey(), one.getValue());
      if (last != null && (winner == null || STAMP.compare(last, winner) > 0)) {
        winner = last;
      }
    }
    return winner;
  }

  /** The greatest write of a maximum among all that {@code have} covers. */
  Optional<MaxCell> maximum(String name, VersionVector have) {
    return have.asMap().entrySet().stream()
        .filter(one -> streams.containsKey(one.getKey()))
        .flatMap(
            one ->
                streams
                    .get(one.getKey())
                    .byName
                    .getOrDefault("maximum " + name, new TreeMap<>())
                    .headMap(one.getValue(), true)
                    .values()
                    .stream())
        .map(MaxCell.class::cast)
        .max(
            Comparator.comparingLong(MaxCell::value)
                .thenComparingLong(MaxCell::timestamp)
                .thenComparing(cell -> cell.origin().node())
                .thenComparing(cell -> cell.origin().incarnation(), Long::compareUnsigned));
  }

  private Cell last(String name, Origin origin, long version) {
    Stream stream = streams.get(origin);
    TreeMap<Long, Cell> of = stream == null ? null : stream.byName.get(name);
    Map.Entry<Long, Cell> last = of == null ? null : of.floorEntry(version);
    return last == null ? null : last.getValue();
  }

  /**
   * Forgets an origin's writes above {@code version}: the only disk that had them is lost, so they
   * may be issued anew.
   */
  void forget(Origin origin, long version) {
    checkpoints.forget(origin, version);
    copies
        .values()
        .forEach(
            all -> all.removeIf(copy -> copy.origin().equals(origin) && copy.version() > version));
    Stream stream = streams.get(origin);
    if (stream != null && stream.writes.size() > version) {
      stream.writes.subList((int) version, stream.writes.size()).clear();
      stream.entries.subList((int) version + 1, stream.entries.size()).clear();
      stream.byName.values().forEach(of -> of.tailMap(version, false).clear());
    }
  }

  /** The writes of a class of cells among all that {@code have} covers. */
  List<Write> writes(Class<? extends Cell> type, VersionVector have) {
    return streams.entrySet().stream()
        .flatMap(one -> one.getValue().writes.stream().limit(have.get(one.getKey())))
        .filter(write -> type.isInstance(write.cell()))
        .toList();
  }
}
