package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.CounterCell;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Reissue;
import io.parley.replica.RepairStore;
import io.parley.replica.Restamping;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.Truncation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A store whose rows can be damaged. Like the real one, it refuses to return them. A damaged entry
 * stays in the memory store; a damaged named cell is kept aside, so that others can join it.
 */
final class SimulatedDisk implements Store, RepairStore {
  private final Map<Damage, Cell> damaged = new TreeMap<>();

  /** Rows that no longer decode and have lost their checksum. */
  private final Set<Damage> garbled = new TreeSet<>();

  private final Set<Damage> suspects = new TreeSet<>();
  private final Consumer<Changes> aside;
  private MemoryStore memory;

  /**
   * @param aside writes to the memory store what is no batch of the writer
   */
  SimulatedDisk(Consumer<Changes> aside) {
    this.aside = aside;
  }

  void use(MemoryStore store) {
    memory = store;
  }

  boolean isDamaged() {
    return !damaged.isEmpty();
  }

  boolean hasDamagedCells() {
    return damaged.values().stream().anyMatch(NamedCell.class::isInstance);
  }

  Set<Damage> damage() {
    return damaged.keySet();
  }

  void damage(Cell cell, boolean wholeRow) {
    damaged.put(key(cell), cell);
    if (cell instanceof NamedCell named) {
      change(List.of(), List.of(), List.of(named));
      if (wholeRow) {
        garbled.add(key(cell));
      }
    }
  }

  private void change(List<OriginState> states, List<NamedCell> put, List<NamedCell> removed) {
    aside.accept(
        new Changes(memory.load().current().orElseThrow(), states, List.of(), put, removed));
  }

  private static Damage key(Cell cell) {
    return cell instanceof Entry entry
        ? Damage.entry(cell.origin(), entry.sequence())
        : Damage.cell(cell.origin(), cell.version());
  }

  private List<Cell> found(Predicate<Cell> touched) {
    List<Cell> found = damaged.values().stream().filter(touched).toList();
    found.forEach(cell -> suspect(key(cell)));
    return found;
  }

  private <C extends Cell> List<C> checked(List<C> read, Predicate<Cell> touched) {
    List<Damage> found = found(touched).stream().map(SimulatedDisk::key).toList();
    if (!found.isEmpty()) {
      throw new DamagedException(
          found,
          read.stream().filter(NamedCell.class::isInstance).map(NamedCell.class::cast).toList());
    }
    return read;
  }

  private static Predicate<Cell> within(Origin origin, long after, long upTo) {
    return cell -> cell.origin().equals(origin) && cell.version() > after && cell.version() <= upTo;
  }

  private static Predicate<Cell> called(CellKind<?> kind, String name) {
    return cell ->
        cell instanceof NamedCell named && CellKey.of(named).equals(new CellKey(kind, name));
  }

  @Override
  public Contents load() {
    return memory.load();
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return checked(memory.named(kind, name), called(kind, name));
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return checked(
        memory.named(kind, name, origin),
        called(kind, name).and(within(origin, 0, Long.MAX_VALUE)));
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return checked(
        memory.named(origin, after, upTo, max, bytes),
        within(origin, after, upTo).and(NamedCell.class::isInstance));
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return checked(memory.cells(origin, after, upTo, max, bytes), within(origin, after, upTo));
  }

  @Override
  public Optional<LogStart> start(Origin origin) {
    return memory.start(origin);
  }

  @Override
  public long firstSequence(Origin origin) {
    return memory.firstSequence(origin);
  }

  @Override
  public long firstToCheck(Origin origin) {
    return firstSequence(origin);
  }

  @Override
  public <C extends NamedCell> List<C> all(CellKind<C> kind) {
    return checked(memory.all(kind), kind.type()::isInstance);
  }

  @Override
  public long earliest(Origin origin, long after) {
    return isDamaged() ? 0 : memory.earliest(origin, after);
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    List<Entry> read = memory.entries(origin, after, upTo, max, bytes);
    return checked(read, read::contains);
  }

  @Override
  public List<Optional<Entry>> entries(Origin origin, long sequence, long bytes) {
    return memory
        .entries(origin, sequence, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)
        .stream()
        .filter(entry -> entry.sequence() >= sequence && sequence >= firstSequence(origin))
        .limit(Math.min(bytes, BLOCK - sequence % BLOCK))
        .map(entry -> Optional.of(entry).filter(same -> found(entry::equals).isEmpty()))
        .toList();
  }

  @Override
  public void write(Changes changes) {
    try {
      memory.write(changes);
    } finally {
      damaged
          .values()
          .removeIf(
              cell ->
                  cell instanceof Entry entry && entry.sequence() < firstSequence(entry.origin()));
    }
  }

  @Override
  public void restamp(Restamping restamping) {
    memory.restamp(restamping);
  }

  @Override
  public void reissue(Reissue reissue) {
    memory.reissue(reissue);
  }

  @Override
  public void truncate(Truncation truncation) {
    memory.truncate(truncation);
    damaged
        .values()
        .removeIf(
            within(truncation.state().origin(), truncation.state().version(), Long.MAX_VALUE));
    garbled.retainAll(damaged.keySet());
  }

  @Override
  public void probe(int bytes) {
    memory.probe(bytes);
  }

  @Override
  public void suspect(Damage damage) {
    suspects.add(damage);
  }

  @Override
  public List<Damage> takeSuspects() {
    List<Damage> all = List.copyOf(suspects);
    suspects.clear();
    return all;
  }

  @Override
  public List<Hash> leaves(Origin origin, long sequence) {
    return memory.entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE).stream()
        .filter(entry -> entry.sequence() / BLOCK == sequence / BLOCK)
        .map(Entry::leaf)
        .toList();
  }

  @Override
  public void restore(List<Entry> copies, List<Hash> leaves) {
    copies.forEach(
        copy ->
            damaged.computeIfPresent(
                key(copy), (same, was) -> ((Entry) was).leaf().equals(copy.leaf()) ? null : was));
  }

  @Override
  public List<Row> rows(Origin origin, long after, long upTo, long bytes) {
    List<Row> rows = new ArrayList<>();
    for (NamedCell cell : memory.named(origin, after, upTo, Integer.MAX_VALUE, Long.MAX_VALUE)) {
      rows.add(new Row(cell.version(), true, Optional.of(cell), cell::equals));
    }
    for (Cell cell : found(within(origin, after, upTo).and(NamedCell.class::isInstance))) {
      rows.add(
          garbled.contains(key(cell))
              ? new Row(cell.version(), false, Optional.empty(), copy -> false)
              : new Row(
                  cell.version(),
                  false,
                  Optional.of(
                      CellKinds.read(
                          new Stamp(origin, cell.version(), 0), ((NamedCell) cell).content())),
                  cell::equals));
    }
    rows.sort(Comparator.comparingLong(Row::version));
    return rows;
  }

  @Override
  public void rewrite(Rewrite rewrite) {
    List<NamedCell> removed = new ArrayList<>();
    for (Stamp stamp : rewrite.removed()) {
      removed.addAll(memory.named(stamp.origin(), stamp.version() - 1, stamp.version(), 1, 1));
      damaged.remove(Damage.cell(stamp.origin(), stamp.version()));
    }
    for (NamedCell cell : rewrite.put()) {
      Violation.unless(
          damaged.remove(key(cell), cell) || isTombstoneUnderDamage(cell) || isPurgedReset(cell),
          "a repair stores %s, which was not there",
          cell);
    }
    garbled.retainAll(damaged.keySet());
    change(rewrite.origins(), rewrite.put(), removed);
  }

  /**
   * A repair takes a peer's tombstone for missing if its replacement here is damaged. No reader
   * sees it, and the repair of the replacement removes it again.
   */
  private boolean isTombstoneUnderDamage(NamedCell cell) {
    return !cell.live()
        && damaged.values().stream()
            .filter(called(cell.kind(), cell.name()))
            .anyMatch(rival -> ((NamedCell) rival).replaces(cell));
  }

  /**
   * A repair cannot tell a purged reset from a lost one, because the reset of a removed node's
   * share is never purged. With the reset, the node holds what it held before the purge.
   */
  private boolean isPurgedReset(NamedCell cell) {
    return cell instanceof CounterCell
        && !cell.live()
        && memory.load().origins().stream()
            .filter(state -> state.origin().equals(cell.origin()))
            .anyMatch(state -> cell.version() <= state.pruning().purgedVersion());
  }
}
