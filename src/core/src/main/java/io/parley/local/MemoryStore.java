package io.parley.local;

import io.parley.crdt.Origin;
import io.parley.replica.BodyChange;
import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Reissue;
import io.parley.replica.Restamping;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.Truncation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A store in memory that is as strict as a database: one live row per key, cells in version order,
 * chunks of the promised size, all of a transaction or none. It refuses what a unique key or a
 * foreign key would.
 *
 * <p>Tests can make reads fail with {@link #failReads}, and transactions by throwing from {@link
 * #beforeCommit} or {@link #afterCommit}. An exception after the commit is the ambiguous case: the
 * commit succeeded, but the writer does not know.
 */
public final class MemoryStore implements Store {

  private static final Comparator<Stamp> ORDER =
      Comparator.comparing(Stamp::origin).thenComparingLong(Stamp::version);

  private final Map<Origin, OriginState> origins = new TreeMap<>();

  /** All cells by origin and version. Each is also in {@link #entries} or in {@link #named}. */
  private final Map<Origin, TreeMap<Long, Cell>> cells = new HashMap<>();

  private final Map<Origin, TreeMap<Long, Entry>> entries = new HashMap<>();
  private final Map<CellKey, TreeMap<Stamp, NamedCell>> named = new HashMap<>();

  /** The cut of each log that has one. */
  private final Map<Origin, LogStart> starts = new HashMap<>();

  private final MemoryIndex index = new MemoryIndex(this);
  private Optional<Origin> current = Optional.empty();
  private Consumer<Changes> beforeCommit = changes -> {};
  private IntConsumer probes = bytes -> {};
  private Consumer<Changes> afterCommit = changes -> {};
  private boolean failReads;
  private long commits;

  /**
   * Sets an action to run before each commit. If it throws, the writer gets the exception and
   * nothing is written.
   */
  public void beforeCommit(Consumer<Changes> action) {
    beforeCommit = action;
  }

  /**
   * Sets an action to run after each commit. If it throws, the writer gets the exception although
   * everything is written.
   */
  public void afterCommit(Consumer<Changes> action) {
    afterCommit = action;
  }

  /** Sets an action to run on each probe, with the number of bytes. */
  public void probes(IntConsumer action) {
    probes = action;
  }

  /** Whether every read fails. */
  public void failReads(boolean fail) {
    failReads = fail;
  }

  /** The number of transactions that were committed. */
  public long commits() {
    return commits;
  }

  /** A copy of this store, without the injected failures. */
  public MemoryStore copy() {
    MemoryStore copy = new MemoryStore();
    copy.origins.putAll(origins);
    copy.starts.putAll(starts);
    cells.forEach((origin, of) -> copy.cells.put(origin, new TreeMap<>(of)));
    entries.forEach((origin, of) -> copy.entries.put(origin, new TreeMap<>(of)));
    named.forEach((place, of) -> copy.named.put(place, new TreeMap<>(of)));
    copy.index.copyFrom(index);
    copy.current = current;
    return copy;
  }

  /** The index of its log. */
  public LogIndex index() {
    return index;
  }

  /** The names that have a cell of this kind, in ascending order. */
  public List<String> names(CellKind<?> kind) {
    read();
    return named.entrySet().stream()
        .filter(one -> one.getKey().kind().equals(kind) && !one.getValue().isEmpty())
        .map(one -> one.getKey().name())
        .sorted()
        .toList();
  }

  @Override
  public Contents load() {
    read();
    return new Contents(current, List.copyOf(origins.values()), checkpoints());
  }

  private List<CheckpointCell> checkpoints() {
    return cells.values().stream()
        .flatMap(of -> of.values().stream())
        .filter(CheckpointCell.class::isInstance)
        .map(CheckpointCell.class::cast)
        .toList();
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    read();
    return named.getOrDefault(new CellKey(kind, name), new TreeMap<>(ORDER)).values().stream()
        .map(kind.type()::cast)
        .toList();
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return named(kind, name).stream().filter(cell -> cell.origin().equals(origin)).toList();
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    TreeMap<Long, NamedCell> all = new TreeMap<>();
    cells.getOrDefault(origin, new TreeMap<>()).values().stream()
        .filter(NamedCell.class::isInstance)
        .forEach(cell -> all.put(cell.version(), (NamedCell) cell));
    return chunk(all, cell -> true, after, upTo, max, bytes);
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return chunk(cells.get(origin), cell -> true, after, upTo, max, bytes);
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return chunk(entries.get(origin), entry -> true, after, upTo, max, bytes);
  }

  List<Entry> entries(
      EntryFilter filter, Origin origin, long after, long upTo, int max, long bytes) {
    return chunk(entries.get(origin), filter::matches, after, upTo, max, bytes);
  }

  /** Returns the wanted cells with versions in (after, upTo]. The last may exceed {@code bytes}. */
  private <C extends Cell> List<C> chunk(
      @Nullable SortedMap<Long, C> of,
      Predicate<C> wanted,
      long after,
      long upTo,
      int max,
      long bytes) {
    read();
    List<C> chunk = new ArrayList<>();
    if (of == null || after >= upTo) {
      return chunk;
    }
    long weight = 0;
    for (C cell : of.tailMap(after + 1).values()) {
      if (cell.version() > upTo || chunk.size() >= max || weight >= bytes) {
        break;
      }
      if (wanted.test(cell)) {
        chunk.add(cell);
        weight += cell.weight();
      }
    }
    return chunk;
  }

  @Override
  public void probe(int bytes) {
    probes.accept(bytes);
  }

  @Override
  public void write(Changes changes) {
    beforeCommit.accept(changes);
    apply(changes);
    commits++;
    afterCommit.accept(changes);
  }

  @Override
  public Optional<LogStart> start(Origin origin) {
    read();
    return Optional.ofNullable(starts.get(origin));
  }

  @Override
  public long firstSequence(Origin origin) {
    LogStart start = starts.get(origin);
    return start == null ? 0 : start.size();
  }

  @Override
  public <C extends NamedCell> List<C> all(CellKind<C> kind) {
    return names(kind).stream().flatMap(name -> named(kind, name).stream()).toList();
  }

  /** Replaces the entries whose bodies have changed, and deletes those before each new cut. */
  private void prune(List<BodyChange> bodies, List<LogStart> cuts) {
    for (BodyChange change : bodies) {
      Entry entry = change.entry();
      Entry before = logOf(entry.origin()).put(entry.version(), entry);
      if (before == null || !before.leaf().equals(entry.leaf())) {
        throw new IllegalStateException("changed, and not there: " + entry);
      }
      cellsOf(entry.origin()).put(entry.version(), entry);
      index.addNumber(entry);
    }
    for (LogStart start : cuts) {
      SortedMap<Long, Entry> removed = logOf(start.origin()).headMap(start.version() + 1);
      removed.values().forEach(index::forget);
      cellsOf(start.origin()).keySet().removeAll(removed.keySet());
      removed.clear();
      starts.put(start.origin(), start);
    }
    if (!bodies.isEmpty() || !cuts.isEmpty()) {
      index.pruned(entries.values().stream().flatMap(log -> log.values().stream()));
    }
  }

  private void apply(Changes changes) {
    // The cuts come first, because insert checks each entry's sequence against them. The removals
    // precede the puts, because put refuses a cell beside one that it replaces.
    prune(changes.attached(BodyChange.class), changes.attached(LogStart.class));
    changes.entries().forEach(this::insert);
    changes.removed().forEach(this::take);
    changes.put().forEach(this::put);
    for (OriginState state : changes.origins()) {
      OriginState before = origins.put(state.origin(), state);
      if (before != null && before.version() > state.version()) {
        throw new IllegalStateException("version goes back: " + before + " to " + state);
      }
    }
    current = Optional.of(changes.current());
  }

  @Override
  public void restamp(Restamping restamping) {
    Origin origin = restamping.state().origin();
    SortedMap<Long, Cell> of = cellsOf(origin);
    for (Cell cell : List.copyOf(of.tailMap(restamping.first()).values())) {
      Stamp stamp = new Stamp(origin, cell.version(), restamping.timestamp(cell.version()));
      if (cell instanceof Entry e) {
        Entry moved = e.at(stamp);
        of.put(e.version(), moved);
        logOf(origin).put(e.version(), moved);
      } else {
        NamedCell before = (NamedCell) cell;
        take(before);
        put(restamping.apply(before));
      }
    }
    index.recount(entries.values().stream().flatMap(log -> log.values().stream()));
    origins.put(origin, restamping.state());
    commits++;
  }

  @Override
  public void reissue(Reissue reissue) {
    // The entries move to the successor origin. The named cells stay, and get new timestamps.
    reissue.copy(this::entries, this::apply);
    removeEntries(reissue.restamping().state().origin(), reissue.restamping().first());
    restamp(reissue.restamping());
  }

  @Override
  public void truncate(Truncation truncation) {
    OriginState state = truncation.state();
    if (state.pruning().firstSequence() == 0) {
      starts.remove(state.origin());
    }
    removeEntries(state.origin(), state.version() + 1);
    // The entries are gone now, so only named cells are left above that version.
    List.copyOf(cellsOf(state.origin()).tailMap(state.version() + 1).values())
        .forEach(cell -> take((NamedCell) cell));
    index.recount(entries.values().stream().flatMap(log -> log.values().stream()));
    origins.compute(state.origin(), (same, before) -> state.version() == 0 ? null : state);
    commits++;
  }

  private void removeEntries(Origin origin, long firstVersion) {
    SortedMap<Long, Entry> removed = logOf(origin).tailMap(firstVersion);
    removed.values().forEach(index::remove);
    cellsOf(origin).keySet().removeAll(removed.keySet());
    removed.clear();
  }

  private SortedMap<Long, Cell> cellsOf(Origin origin) {
    return cells.computeIfAbsent(origin, o -> new TreeMap<>());
  }

  private SortedMap<Long, Entry> logOf(Origin origin) {
    return entries.computeIfAbsent(origin, o -> new TreeMap<>());
  }

  private void insert(Entry entry) {
    place(entry);
    SortedMap<Long, Entry> log = logOf(entry.origin());
    if (firstSequence(entry.origin()) + log.size() != entry.sequence()) {
      throw new IllegalStateException("entry out of turn: " + entry + " at " + log.size());
    }
    log.put(entry.version(), entry);
    index.add(entry);
  }

  /** Stores a cell. Refuses one that a merge would not have left beside the stored ones. */
  private void put(NamedCell cell) {
    place(cell);
    TreeMap<Stamp, NamedCell> of =
        named.computeIfAbsent(CellKey.of(cell), place -> new TreeMap<>(ORDER));
    of.values().stream()
        .filter(there -> CellKinds.traits(cell.kind()).mergesByName())
        .filter(there -> there.replaces(cell) || cell.replaces(there))
        .forEach(
            there -> {
              throw new IllegalStateException("name written twice: " + there + " and " + cell);
            });
    of.put(cell.stamp(), cell);
    index.identities().put(cell);
  }

  private void take(NamedCell cell) {
    if (cellsOf(cell.origin()).remove(cell.version()) == null) {
      throw new IllegalStateException("removed, and not there: " + cell);
    }
    named.getOrDefault(CellKey.of(cell), new TreeMap<>(ORDER)).remove(cell.stamp());
    index.identities().take(cell);
  }

  private void place(Cell cell) {
    Cell there = cellsOf(cell.origin()).put(cell.version(), cell);
    if (there != null) {
      throw new IllegalStateException("version written twice: " + there + " and " + cell);
    }
  }

  void read() {
    if (failReads) {
      throw new StoreException("the store cannot be read", null);
    }
  }

  @Override
  public long earliest(Origin origin, long after) {
    TreeMap<Long, Cell> of = cells.get(origin);
    Map.Entry<Long, Cell> next = of == null ? null : of.higherEntry(after);
    return next == null ? Long.MAX_VALUE : next.getValue().timestamp();
  }
}
