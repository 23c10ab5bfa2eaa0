package io.parley.persistence.cell;

import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.CounterCell;
import io.parley.replica.ElementCell;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.internal.lane.MarkCell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The committed cells of recently used counters, maxima, registers, elements and marks, within a
 * limit on memory. Thread-safe.
 *
 * <p>The cache never shows an uncommitted write, and never an older value than the database has
 * shown to anyone:
 *
 * <ul>
 *   <li>The database may show a commit before the writer learns of it. So between {@link #writing}
 *       and {@link #written}, a read of one of the commit's names waits, and then goes to the
 *       database if the commit hangs.
 *   <li>A commit may overtake a reader's query. So the reader reserves a {@link Slot} first, and a
 *       commit removes the reservations of its names.
 *   <li>The cache is empty and takes nothing while a commit's outcome is unknown, and while rows
 *       change in any other way; see {@link #suspend}.
 * </ul>
 *
 * <p>A hit takes no lock. So the cache cannot keep the exact order of use, and evicts the oldest
 * slot that was not used since its last turn instead (second chance).
 */
@NullMarked
public final class CellCache {
  /** A name with more cells is not cached, because each commit would copy them all. */
  static final int MAX_CELLS = 32;

  /** A larger value is not cached, because it would displace many small ones. */
  static final int MAX_CELL_BYTES = 16 * 1024;

  /** The heap that a name and a cell take besides their text and values. */
  private static final int OVERHEAD_BYTES = 160;

  /** Longer than a usual commit, and short beside a reader's timeout. */
  private static final Duration COMMIT_WAIT = Duration.ofMillis(10);

  /**
   * The place of one name. It is <b>reserved</b> while it has no cells and is not too large. The
   * result of a query then either <b>fills</b> it with cells, or marks it as <b>too large</b>,
   * which saves further attempts to cache the name.
   */
  static final class Slot {
    private final CellKey key;
    private @Nullable List<NamedCell> cells;
    private boolean tooLarge;
    private int bytes;

    /** The cells for readers without the lock. It is null while a commit changes them. */
    private volatile @Nullable List<NamedCell> shown;

    /** The cells if the running commit succeeds; null unless that changes them. */
    private @Nullable List<NamedCell> next;

    /** Threads may race, because a lost update only evicts the slot early. */
    private boolean used = true;

    private Slot(CellKey key) {
      this.key = key;
    }

    private boolean isEvicted() {
      return bytes == 0;
    }

    CellKey key() {
      return key;
    }
  }

  /** The counts are those of reads by name, since the node started. */
  public record Statistics(long hits, long misses, long bytes) {}

  private final Map<CellKey, Slot> slots = new ConcurrentHashMap<>();

  /** The same slots, in the order in which they are considered for eviction. */
  private final SequencedSet<Slot> turns = new LinkedHashSet<>();

  /** The slots whose cells the running commit changes. */
  private final List<Slot> hidden = new ArrayList<>();

  private final LongAdder hits = new LongAdder();

  /** The names that the running commit changes. */
  private final Set<CellKey> committing = new HashSet<>();

  private boolean suspended = true;
  private long maxBytes = Runtime.getRuntime().maxMemory() / 32;
  private long bytes;
  private long misses;

  /** Replaces the limit, which is a 32nd of the heap, so that tests reach it with few names. */
  public synchronized void limit(long bytes) {
    maxBytes = bytes;
    clear();
  }

  /** Whether the kind is one that programs read and write by name, or that their requests write. */
  public static boolean takes(CellKind<?> kind) {
    int tag = kind.tag();
    return tag == CounterCell.KIND.tag()
        || tag == RegisterCell.KIND.tag()
        || tag == MaxCell.KIND.tag()
        || tag == ElementCell.SET.tag()
        || tag == ElementCell.MAP.tag()
        || tag == MarkCell.KIND.tag();
  }

  /** The cells of a name; null if only the database can tell. */
  @Nullable List<NamedCell> get(CellKey key) {
    Slot slot = slots.get(key);
    List<NamedCell> cells = slot == null ? null : slot.shown;
    if (slot == null || cells == null) {
      return afterCommit(key);
    }
    hit(slot);
    return cells;
  }

  private synchronized @Nullable List<NamedCell> afterCommit(CellKey key) {
    Slot slot = awaitCommit(key) ? slots.get(key) : null;
    if (slot == null || slot.cells == null) {
      return null;
    }
    hit(slot);
    return slot.cells;
  }

  private void hit(Slot slot) {
    hits.increment();
    // A write would take the slot out of the other processors' caches.
    if (!slot.used) {
      slot.used = true;
    }
  }

  /** Counts names that are read from the database. */
  synchronized void missed(int names) {
    misses += names;
  }

  /** Returns false if a commit still changes the name. */
  private boolean awaitCommit(CellKey key) {
    if (!committing.contains(key)) {
      return true;
    }
    long end = System.nanoTime() + COMMIT_WAIT.toNanos();
    try {
      while (committing.contains(key) && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !committing.contains(key);
  }

  /** Call it before the query. Returns null if the cache has no use for the result. */
  @Nullable Slot reserve(CellKey key) {
    Slot known = slots.get(key);
    return known != null && known.shown != null ? null : reserveMissing(key);
  }

  private synchronized @Nullable Slot reserveMissing(CellKey key) {
    Slot known = slots.get(key);
    if (suspended
        || committing.contains(key)
        || (known != null && (known.cells != null || known.tooLarge))) {
      return null;
    }
    if (known != null) {
      return known;
    }
    Slot slot = new Slot(key);
    slots.put(key, slot);
    turns.add(slot);
    weigh(slot);
    return slot;
  }

  /**
   * Keeps the result of a query, unless its reservation is gone.
   *
   * @param cells null if they exceed the limits
   */
  synchronized void fill(Slot slot, @Nullable List<? extends NamedCell> cells) {
    // Another reader may have shared the reservation, and commits may have followed its result.
    if (slot.equals(slots.get(slot.key)) && slot.cells == null && !slot.tooLarge) {
      set(slot, cells);
      slot.shown = slot.cells;
    }
  }

  private void set(Slot slot, @Nullable List<? extends NamedCell> cells) {
    slot.cells = cells == null || !fit(cells) ? null : List.copyOf(cells);
    slot.tooLarge = slot.cells == null;
    weigh(slot);
  }

  private static boolean fit(List<? extends NamedCell> cells) {
    boolean fit = cells.size() <= MAX_CELLS;
    for (int i = 0; fit && i < cells.size(); i++) {
      fit = cells.get(i).weight() <= MAX_CELL_BYTES;
    }
    return fit;
  }

  /** Updates the size of a slot, and evicts slots beyond the limit. */
  private void weigh(Slot slot) {
    bytes -= slot.bytes;
    slot.bytes = OVERHEAD_BYTES + 2 * slot.key.name().length();
    for (NamedCell cell : slot.cells == null ? List.<NamedCell>of() : slot.cells) {
      slot.bytes += OVERHEAD_BYTES + cell.weight();
    }
    bytes += slot.bytes;
    // Readers may mark slots as fast as this loop unmarks them, so the chances are limited.
    for (int chances = turns.size(); bytes > maxBytes; chances--) {
      Slot oldest = turns.getFirst();
      if (oldest.used && chances > 0) {
        oldest.used = false;
        turns.addLast(oldest);
      } else {
        remove(oldest);
      }
    }
  }

  private void remove(Slot slot) {
    bytes -= slot.bytes;
    slot.bytes = 0;
    slots.remove(slot.key);
    turns.remove(slot);
  }

  /** Call it before a commit, and then either {@link #written} or {@link #suspend}. */
  public synchronized void writing(Changes changes) {
    changes.removed().forEach(cell -> changing(cell, false));
    changes.put().forEach(cell -> changing(cell, true));
  }

  private void changing(NamedCell cell, boolean added) {
    if (!takes(cell.kind())) {
      return;
    }
    CellKey key = CellKey.of(cell);
    committing.add(key);
    Slot slot = slots.get(key);
    if (slot == null) {
      return;
    }
    if (slot.cells == null) {
      // Remove a reservation, because its query may miss this commit. Remove a mark as too large
      // too, because the commit may replace the large value. The mark stays for a kind with a cell
      // for each origin: such a name has too many origins, and replacing a cell does not change
      // that.
      if (!(slot.tooLarge && key.kind().ofEachOrigin())) {
        remove(slot);
      }
      return;
    }
    if (slot.next == null) {
      slot.shown = null;
      slot.next = new ArrayList<>(slot.cells);
      hidden.add(slot);
    }
    slot.next.removeIf(
        old -> old.version() == cell.version() && old.origin().equals(cell.origin()));
    // The additions come last, so one cell too many is enough to know that they do not fit.
    if (added && slot.next.size() <= MAX_CELLS) {
      slot.next.add(cell);
    }
  }

  /** Applies a successful commit to the cached names, and wakes the readers that wait for it. */
  public synchronized void written() {
    for (Slot slot : hidden) {
      if (!slot.isEvicted()) {
        set(slot, slot.next);
      }
    }
    resume();
  }

  /** Empties the cache, and keeps it empty until {@link #resume}. */
  public synchronized void suspend() {
    suspended = true;
    clear();
    endCommit();
  }

  /** Call it when no change of the rows is under way or in doubt. */
  public synchronized void resume() {
    suspended = false;
    endCommit();
  }

  private void endCommit() {
    if (!committing.isEmpty()) {
      // All cells have changed by now, so a reader that sees one of them sees them all (I13).
      for (Slot slot : hidden) {
        slot.next = null;
        slot.shown = slot.isEvicted() ? null : slot.cells;
      }
      hidden.clear();
      committing.clear();
      notifyAll();
    }
  }

  /** Makes the next read of each name ask the database. */
  public synchronized void clear() {
    slots.clear();
    turns.clear();
    hidden.clear();
    bytes = 0;
  }

  public synchronized Statistics statistics() {
    return new Statistics(hits.sum(), misses, bytes);
  }
}
