package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The cells of one {@link WriteBatch} on top of the committed state, which stays unchanged. Reads
 * behave as if the cells were committed. {@link #add} merges a cell with its <b>rivals</b>, the
 * other cells of its kind and name, and keeps its origin's hash and usage up to date. Not
 * thread-safe.
 */
final class WriteSet {

  private final ReplicaState base;
  private final Store store;
  private final Removals removals;
  private final Set<CellKey> dropped = new HashSet<>();
  private final Map<Origin, OriginState> origins = new TreeMap<>();
  private final List<Entry> entries = new ArrayList<>();

  /** The new named cells, in the order of staging. {@link #putByKey} has the same cells by name. */
  private final Map<Stamp, NamedCell> put = new LinkedHashMap<>();

  private final Map<CellKey, List<NamedCell>> putByKey = new HashMap<>();

  /** The committed cells that this batch replaces or drops, without their values. */
  private final Map<Stamp, NamedCell> removed = new LinkedHashMap<>();

  /** The addition or removal of a named cell. */
  private record Step(NamedCell cell, boolean adds) {}

  /** The steps that have led to {@link #put} and {@link #removed}. */
  private final List<Step> journal = new ArrayList<>();

  private final Map<Class<?>, Map<String, Attachment>> attachments = new LinkedHashMap<>();

  /**
   * An index of the first {@link #indexed} entries. It is built on demand, because most batches
   * never need it.
   */
  private final Map<Hash, List<Entry>> byIdentity = new HashMap<>();

  /** Committed tombstones, which many merges of one batch need. */
  private final Map<CellKey, List<? extends NamedCell>> storedTombstones = new HashMap<>();

  private final BatchErasures erasures = new BatchErasures(this);

  private int indexed;

  /** The latest timestamp of a purged tombstone of any origin; -1 if there is none. */
  private long purgedTimestamp;

  private long replacedBytes;
  private CheckpointCells checkpoints;
  private Usage usage;

  WriteSet(ReplicaState base, Store store, Removals removals) {
    this.removals = removals;
    this.purgedTimestamp = base.purgedTimestamp();
    this.base = base;
    this.store = store;
    this.checkpoints = base.checkpoints();
    this.usage = base.usage();
  }

  /**
   * Gives a write set as this one is now, whatever is staged meanwhile. Each atomic write asks for
   * one and few need it, so the named cells are not copied, but staged again from the journal.
   */
  Supplier<WriteSet> savepoint() {
    WriteSet copy = new WriteSet(base, store, removals);
    copy.dropped.addAll(dropped);
    copy.purgedTimestamp = purgedTimestamp;
    copy.origins.putAll(origins);
    copy.entries.addAll(entries);
    attachments.forEach((type, byKey) -> copy.attachments.put(type, new LinkedHashMap<>(byKey)));
    copy.replacedBytes = replacedBytes;
    copy.checkpoints = checkpoints;
    copy.usage = usage;
    int steps = journal.size();
    return () -> {
      journal.subList(0, steps).forEach(copy::take);
      return copy;
    };
  }

  // ---- reading ----

  ReplicaState base() {
    return base;
  }

  Store store() {
    return store;
  }

  Removals removals() {
    return removals;
  }

  /** The staged entries. This is not a copy: {@link BatchErasures} replaces entries in it. */
  List<Entry> entries() {
    return entries;
  }

  /** The names that lost a cell without a replacement. */
  Set<CellKey> dropped() {
    return dropped;
  }

  BatchErasures erasures() {
    return erasures;
  }

  /** Whether any log is cut, in the committed state. */
  boolean hasCuts() {
    return base.cuts().size() > 0;
  }

  /** Whether any tombstone was purged, which means dropped after every peer had it. */
  boolean hasPurged() {
    return purgedTimestamp >= 0;
  }

  OriginState state(Origin origin) {
    OriginState staged = origins.get(origin);
    return staged == null ? base.of(origin) : staged;
  }

  /** The states of all origins, committed or staged. */
  OriginMap<OriginState> origins() {
    return base.states().withAll(origins);
  }

  /**
   * The cells of a kind and name, with this batch applied. Use it for a write that builds on the
   * result, such as an addition to a counter, because it throws if one of them is damaged.
   */
  <C extends NamedCell> List<C> read(CellKind<C> kind, String name) {
    return withStaged(store.named(kind, name), kind, name);
  }

  /**
   * As {@link #read}, but skips damaged cells. Use it to merge a cell that is already decided, such
   * as a peer's. Merging is commutative, so a damaged rival can be merged when it is repaired.
   */
  <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return withStaged(DamagedException.skipping(kind, () -> store.named(kind, name)), kind, name);
  }

  /** As {@link #named(CellKind, String)}, but only for one origin. */
  <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    List<C> cells =
        withStaged(
            DamagedException.skipping(kind, () -> store.named(kind, name, origin)), kind, name);
    cells.removeIf(cell -> !cell.origin().equals(origin));
    return cells;
  }

  /**
   * Applies this batch to stored cells. It and {@link #merge} use loops, because every write passes
   * here.
   */
  private <C extends NamedCell> List<C> withStaged(List<C> stored, CellKind<C> kind, String name) {
    List<C> cells = new ArrayList<>(stored.size() + 1);
    for (C cell : stored) {
      if (!removed.containsKey(cell.stamp())) {
        cells.add(cell);
      }
    }
    for (NamedCell cell : putByKey.getOrDefault(new CellKey(kind, name), List.of())) {
      cells.add(kind.type().cast(cell));
    }
    return cells;
  }

  /** The cells under a name that are new in this batch. */
  @SuppressWarnings("unchecked") // The key has the kind.
  <C extends NamedCell> List<C> staged(CellKind<C> kind, String name) {
    return (List<C>) List.copyOf(putByKey.getOrDefault(new CellKey(kind, name), List.of()));
  }

  /** The entries with an identity that are new in this batch. */
  List<Entry> staged(Hash identity) {
    while (indexed < entries.size()) {
      Entry entry = entries.get(indexed++);
      Hash its = entry.header().identity();
      if (its != null) {
        byIdentity.computeIfAbsent(its, _ -> new ArrayList<>(1)).add(entry);
      }
    }
    return byIdentity.getOrDefault(identity, List.of());
  }

  CheckpointCells checkpoints() {
    return checkpoints;
  }

  /** The weight of the stored cells that are replaced. */
  long replacedBytes() {
    return replacedBytes;
  }

  /** The usage of all origins together. */
  Usage usage() {
    return usage;
  }

  @SuppressWarnings("unchecked") // Each attachment is filed under its own class.
  <A extends Attachment> Map<String, A> attached(Class<A> type) {
    return Collections.unmodifiableMap((Map<String, A>) attachments.getOrDefault(type, Map.of()));
  }

  // ---- staging ----

  void attach(Attachment attachment) {
    attachments
        .computeIfAbsent(attachment.getClass(), type -> new LinkedHashMap<>())
        .put(attachment.key(), attachment);
  }

  /** Sets an origin's state; {@link #add} adds its cells. */
  void advance(OriginState state) {
    origins.put(state.origin(), state);
    if (state.pruning().purgedVersion() > 0) {
      purgedTimestamp = Math.max(purgedTimestamp, state.pruning().purgedTimestamp());
    }
  }

  /** Changes an origin's {@link Pruning}. If that stays the same, nothing is staged. */
  void mark(Origin origin, UnaryOperator<Pruning> change) {
    OriginState state = state(origin);
    Pruning next = change.apply(state.pruning());
    if (!next.equals(state.pruning())) {
      advance(state.with(next));
    }
  }

  /** Accounts for entries whose weight changes. */
  void resize(Origin origin, long before, long after) {
    OriginState state = state(origin);
    UnaryOperator<Usage> change = old -> old.plus(new Usage(0, after)).minus(new Usage(0, before));
    usage = change.apply(usage);
    advance(state.with(state.cells(), change.apply(state.usage())));
    replacedBytes += before;
  }

  /** Removes a committed cell, unless this batch has replaced it. */
  void drop(NamedCell cell) {
    if (!removed.containsKey(cell.stamp())) {
      remove(cell);
      dropped.add(CellKey.of(cell));
    }
  }

  /** Whether a staged cell has replaced a committed rival in this batch. */
  boolean replacesStored(NamedCell cell) {
    return removed.values().stream()
        .anyMatch(gone -> CellKey.of(gone).equals(CellKey.of(cell)) && cell.replaces(gone));
  }

  /**
   * Adds a cell and removes the cells that it replaces. Its origin must already be advanced to it.
   */
  void add(Cell cell) {
    if (cell instanceof Entry entry) {
      addToOrigin(entry);
      entries.add(entry);
      return;
    }
    NamedCell named = (NamedCell) cell;
    KindBehavior<NamedCell> behavior = CellKinds.behavior(named);
    // Cells of checkpoints merge across kinds and names, in memory. All other kinds give null here.
    CheckpointCells.Added added = behavior.addTo(checkpoints, named);
    if (added == null) {
      merge(named, MergeRivals.find(this, named, named.kind(), storedTombstones));
    } else if (added.taken()) {
      checkpoints = added.after();
      replace(added.removed(), named);
    }
    behavior.staged(named, this);
  }

  /** Stages a cell in place of the rivals that it replaces, unless it loses or is here already. */
  private void merge(NamedCell cell, List<? extends NamedCell> rivals) {
    List<NamedCell> gone = new ArrayList<>(rivals.size());
    for (NamedCell rival : rivals) {
      if (rival.equals(cell) || rival.replaces(cell)) {
        return;
      }
      if (cell.replaces(rival)) {
        gone.add(rival);
      }
    }
    replace(gone, cell);
    if (MergeRivals.mayLoseToPurged(cell, !gone.isEmpty(), purgedTimestamp)) {
      mark(cell.origin(), pruning -> pruning.unreconciledUpTo(cell.version()));
    }
  }

  private void remove(NamedCell cell) {
    subtractFromOrigin(cell);
    if (put.containsKey(cell.stamp())) {
      take(new Step(cell, false));
    } else {
      take(new Step(cell.withoutValue(), false));
      replacedBytes += cell.weight();
    }
  }

  private void take(Step step) {
    journal.add(step);
    NamedCell cell = step.cell();
    if (step.adds()) {
      put.put(cell.stamp(), cell);
      putByKey.computeIfAbsent(CellKey.of(cell), _ -> new ArrayList<>(1)).add(cell);
    } else if (put.remove(cell.stamp()) == null) {
      // It is a committed cell. One that this batch has staged is simply never written.
      removed.put(cell.stamp(), cell);
    } else {
      putByKey.getOrDefault(CellKey.of(cell), List.of()).remove(cell);
    }
  }

  private void replace(List<? extends NamedCell> gone, NamedCell by) {
    gone.forEach(this::remove);
    addToOrigin(by);
    take(new Step(by, true));
  }

  private void addToOrigin(Cell cell) {
    OriginState state = state(cell.origin());
    Usage more = cell.usage();
    usage = usage.plus(more);
    advance(
        state.with(
            isHashed(cell) ? state.cells().add(cell.canonical()) : state.cells(),
            state.usage().plus(more)));
  }

  private void subtractFromOrigin(Cell cell) {
    OriginState state = state(cell.origin());
    Usage gone = cell.usage();
    usage = usage.minus(gone);
    advance(
        state.with(
            isHashed(cell) ? state.cells().remove(cell.canonical()) : state.cells(),
            state.usage().minus(gone)));
  }

  private static boolean isHashed(Cell cell) {
    return cell instanceof NamedCell named && named.live();
  }

  // ---- results ----

  boolean isEmpty() {
    return origins.isEmpty() && attachments.isEmpty();
  }

  /** The new cells, except those that lost against one of the same batch. */
  Stream<Cell> cells() {
    return Stream.concat(entries.stream(), put.values().stream());
  }

  /** What the transaction has to write. */
  Changes changes(Origin current) {
    return new Changes(
        current,
        List.copyOf(origins.values()),
        entries,
        List.copyOf(put.values()),
        List.copyOf(removed.values()),
        attachments.values().stream().flatMap(byKey -> byKey.values().stream()).toList(),
        base.checkpoints(),
        checkpoints);
  }
}
