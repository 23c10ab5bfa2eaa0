package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cells of all checkpoints that no removal covers. A <b>removal</b> is a {@link RemovalCell},
 * and it <b>covers</b> the cells that it {@link RemovalCell#replaces replaces}. Merging is the
 * union minus the covered cells: commutative, associative and idempotent.
 *
 * <p>Immutable; any thread may read it. All cells stay in memory. Checkpoints are few, because old
 * ones are removed.
 */
public final class CheckpointCells {
  /** No checkpoints. */
  public static final CheckpointCells EMPTY =
      new CheckpointCells(new TreeMap<>(), List.of(), Map.of());

  /**
   * The result of adding a cell.
   *
   * @param after the resulting cells
   * @param taken false if the cell is covered or was already here
   * @param removed the cells that it covers
   */
  public record Added(CheckpointCells after, boolean taken, List<CheckpointCell> removed) {}

  /** The cells of one id, in no particular order, and the value derived from them. */
  private static final class CellsOfId {
    private static final CellsOfId NONE = new CellsOfId(List.of());

    private final List<CheckpointCell> cells;

    /**
     * Racing threads may compute this twice. The value has only final fields, so no thread sees it
     * half built.
     */
    private @Nullable Object derived;

    CellsOfId(List<CheckpointCell> cells) {
      this.cells = List.copyOf(cells);
    }

    @Override
    public boolean equals(@Nullable Object o) {
      return this == o
          || (o instanceof CellsOfId g && new HashSet<>(cells).equals(new HashSet<>(g.cells)));
    }

    @Override
    public int hashCode() {
      return new HashSet<>(cells).hashCode();
    }
  }

  private final SortedMap<String, CellsOfId> byId;

  /** The removals that cover many checkpoints, and so belong to no single id. */
  private final List<RemovalCell> sharedRemovals;

  private final Map<Origin, SetHash> hashes;

  private CheckpointCells(
      SortedMap<String, CellsOfId> byId,
      List<RemovalCell> sharedRemovals,
      Map<Origin, SetHash> hashes) {
    this.byId = byId;
    this.sharedRemovals = sharedRemovals;
    this.hashes = hashes;
  }

  /** Collects these cells, except those that a removal among them covers. */
  public static CheckpointCells of(Collection<? extends CheckpointCell> cells) {
    CheckpointCells all = new CheckpointCells(new TreeMap<>(), new ArrayList<>(), new HashMap<>());
    for (CheckpointCell cell : cells) {
      if (all.isNew(cell)) {
        all.take(cell);
      }
    }
    return all;
  }

  /**
   * The ids that have cells here, ascending. A removed id stays as long as its removal cell does.
   */
  public SortedSet<String> ids() {
    return Collections.unmodifiableSortedSet(new TreeSet<>(byId.keySet()));
  }

  /** The cells of a checkpoint; empty if nothing of it is here. */
  public List<CheckpointCell> of(String id) {
    return byId.getOrDefault(id, CellsOfId.NONE).cells;
  }

  /**
   * Applies {@code from} to the cells of a checkpoint and caches the result until they change. The
   * result must have only final fields, and {@code from} must always be the same function.
   */
  @SuppressWarnings("unchecked")
  public <T> T derived(String id, Function<List<CheckpointCell>, T> from) {
    CellsOfId group = byId.getOrDefault(id, CellsOfId.NONE);
    Object derived = group.derived;
    if (derived == null) {
      derived = from.apply(group.cells);
      group.derived = derived;
    }
    return (T) derived;
  }

  /** The hash over the canonical bytes of an origin's cells. */
  public SetHash hash(Origin origin) {
    return hashes.getOrDefault(origin, SetHash.empty());
  }

  /** All cells, in no particular order. */
  public List<CheckpointCell> all() {
    List<CheckpointCell> all = new ArrayList<>(sharedRemovals);
    byId.values().forEach(group -> all.addAll(group.cells));
    return all;
  }

  /** Adds a cell to a copy of these cells. */
  public Added add(CheckpointCell cell) {
    if (!isNew(cell)) {
      return new Added(this, false, List.of());
    }
    CheckpointCells after =
        new CheckpointCells(
            new TreeMap<>(byId), new ArrayList<>(sharedRemovals), new HashMap<>(hashes));
    return new Added(after, true, after.take(cell));
  }

  private boolean isNew(CheckpointCell cell) {
    List<? extends CheckpointCell> same = isOfMany(cell) ? sharedRemovals : of(cell.name());
    return !same.contains(cell) && !covered(cell, same) && !covered(cell, sharedRemovals);
  }

  private static boolean isOfMany(CheckpointCell cell) {
    return cell instanceof RemovalCell one && one.ofMany();
  }

  /**
   * Adds the cell in place and returns the cells that it removed. Call only before this object is
   * shared.
   */
  private List<CheckpointCell> take(CheckpointCell cell) {
    List<CheckpointCell> removed = new ArrayList<>();
    if (cell instanceof RemovalCell removal && removal.ofMany()) {
      sharedRemovals.stream().filter(removal::replaces).forEach(removed::add);
      List.copyOf(byId.keySet()).forEach(id -> remove(removal, id, byId, removed));
      sharedRemovals.removeAll(removed);
      sharedRemovals.add(removal);
    } else {
      if (cell instanceof RemovalCell removal) {
        remove(removal, removal.name(), byId, removed);
      }
      List<CheckpointCell> cells = new ArrayList<>(of(cell.name()));
      cells.add(cell);
      byId.put(cell.name(), new CellsOfId(cells));
    }
    if (cell.live()) {
      hashes.put(cell.origin(), hash(cell.origin()).add(cell.canonical()));
    }
    removed.stream()
        .filter(NamedCell::live)
        .forEach(
            gone ->
                hashes.computeIfPresent(gone.origin(), (o, hash) -> hash.remove(gone.canonical())));
    return removed;
  }

  private static boolean covered(CheckpointCell cell, List<? extends CheckpointCell> by) {
    return by.stream()
        .anyMatch(one -> one instanceof RemovalCell removal && removal.replaces(cell));
  }

  private static void remove(
      RemovalCell removal, String id, Map<String, CellsOfId> from, List<CheckpointCell> removed) {
    List<CheckpointCell> left = new ArrayList<>();
    List<CheckpointCell> before = from.getOrDefault(id, CellsOfId.NONE).cells;
    for (CheckpointCell cell : before) {
      (removal.replaces(cell) ? removed : left).add(cell);
    }
    if (left.isEmpty()) {
      from.remove(id);
    } else if (left.size() < before.size()) {
      from.put(id, new CellsOfId(left));
    }
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return this == o
        || (o instanceof CheckpointCells c
            && byId.equals(c.byId)
            && Set.copyOf(sharedRemovals).equals(Set.copyOf(c.sharedRemovals)));
  }

  @Override
  public int hashCode() {
    return 31 * byId.hashCode() + Set.copyOf(sharedRemovals).hashCode();
  }

  @Override
  public String toString() {
    return "CheckpointCells" + all();
  }
}
