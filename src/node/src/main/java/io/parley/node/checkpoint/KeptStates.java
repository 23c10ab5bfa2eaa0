package io.parley.node.checkpoint;

import io.parley.checkpoint.StateHead;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.NamedCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.Stamp;
import io.parley.replica.StateRef;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/**
 * Lists the stored states that consumer groups still need, so that they are fetched from peers and
 * not swept. Each partition of a group has a cell with its last few checkpoints, and each
 * checkpoint names its states. The list follows the commits, and is read from the store only when
 * that may have changed in another way. Thread-safe.
 */
public final class KeptStates {
  private static final System.Logger LOG = System.getLogger(KeptStates.class.getName());

  private static final Comparator<Stamp> NEWEST_FIRST =
      Comparator.comparingLong(Stamp::timestamp)
          .thenComparing(Stamp::origin)
          .thenComparingLong(Stamp::version)
          .reversed();

  /**
   * The states that one partition's cell names.
   *
   * @param latest those of its newest checkpoint, whose bytes the cell's writer had
   * @param all those of all its checkpoints
   */
  public record Kept(Stamp stamp, List<StateHead> latest, List<StateHead> all) {}

  /**
   * The cells at one moment, newest first.
   *
   * @param number changes whenever they do
   * @param complete false if a cell could not be read, so that any state may be needed
   */
  public record View(long number, List<Kept> cells, boolean complete) {
    List<StateHead> states() {
      return cells.stream().flatMap(cell -> cell.all().stream()).toList();
    }
  }

  private record Update(List<Kept> put, List<Kept> removed) {}

  private final Store store;
  private final LongSupplier loads;
  private final Queue<Update> updates = new ConcurrentLinkedQueue<>();
  private final SortedMap<Stamp, Kept> cells = new TreeMap<>(NEWEST_FIRST);
  private View view = new View(0, List.of(), false);

  /** The value of {@link #loads} when the store was last read; -1 forces another read. */
  private long loaded = -1;

  /**
   * @param loads grows whenever cells may have changed without a call of {@link #committed}
   */
  public KeptStates(Store store, LongSupplier loads) {
    this.store = store;
    this.loads = loads;
  }

  /** Those of the states that have bytes. */
  public static List<StateHead> heads(List<StateRef> states) {
    return states.stream()
        .filter(state -> state.size() > 0)
        .map(state -> new StateHead(state.size(), state.root()))
        .toList();
  }

  /** Notes a commit without blocking, and returns whether it concerns states. */
  public boolean committed(Changes changes) {
    Update update = new Update(kept(changes.put()), kept(changes.removed()));
    return !(update.put().isEmpty() && update.removed().isEmpty()) && updates.add(update);
  }

  private static List<Kept> kept(List<? extends NamedCell> some) {
    List<Kept> kept = new ArrayList<>();
    for (NamedCell one : some) {
      if (one instanceof PartitionCell cell && !cell.states().isEmpty()) {
        kept.add(
            new Kept(
                cell.stamp(), heads(cell.checkpoints().get(0).states()), heads(cell.states())));
      }
    }
    return kept;
  }

  /** Covers all commits that were noted so far. */
  public synchronized View view() {
    long now = loads.getAsLong();
    if (now != loaded || !updates.isEmpty()) {
      boolean complete = now == loaded ? view.complete() : load(now);
      // It does no harm to apply a commit that the load has seen.
      for (Update update = updates.poll(); update != null; update = updates.poll()) {
        update.removed().forEach(cell -> cells.remove(cell.stamp()));
        update.put().forEach(cell -> cells.put(cell.stamp(), cell));
      }
      view = new View(view.number() + 1, List.copyOf(cells.values()), complete);
    }
    return view;
  }

  /** Makes the next view read the store again if this one is incomplete. */
  synchronized void retry() {
    if (!view.complete()) {
      loaded = -1;
    }
  }

  private boolean load(long now) {
    updates.clear();
    try {
      replace(store.all(PartitionCell.KIND), now);
      return true;
    } catch (DamagedException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Unused states stay until this is repaired: {0}",
          e.getMessage());
      replace(e.intact(), now);
    } catch (StoreException e) {
      // Readiness reports an unavailable store.
      LOG.log(System.Logger.Level.DEBUG, "The kept states will be read again", e);
    }
    return false;
  }

  private void replace(List<? extends NamedCell> stored, long now) {
    cells.clear();
    kept(stored).forEach(cell -> cells.put(cell.stamp(), cell));
    loaded = now;
  }
}
