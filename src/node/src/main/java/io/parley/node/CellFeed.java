package io.parley.node;

import io.parley.crdt.VersionVector;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients that watch counters, registers, sets or maps what each commit has changed, without
 * reading the database again. A <b>cell</b> is one stored write of such a name. Thread-safe.
 *
 * <p>The store has no snapshots, so only the writer's thread can tell what a name held after a
 * given commit. It records that for each {@link Follower} that wants the name. A later commit
 * overwrites the record, so a busy name takes room once, and a deletion drops the deleted value.
 *
 * <p>A follower <b>cuts</b> off all its records at once (which has nothing to do with a log's cut),
 * and then reads them at its own pace while new ones collect. Together, the records of a cut lead
 * from the state of one commit to that of a later one.
 *
 * <p>The feed <b>detaches</b> a follower that it cannot serve, which then has to catch up from the
 * store. That happens to the follower with the largest backlog when memory runs out, and to all
 * followers when the store changes in a way that commits do not describe.
 */
public final class CellFeed {
  /** The memory for the records of all followers together. */
  public static final long MAX_BYTES = 32 << 20;

  /** The approximate heap overhead of a cell, in addition to its weight. */
  private static final int CELL_BYTES = 200;

  /** About what it costs a follower to refer to a record. */
  private static final int LINK_BYTES = 64;

  private static final System.Logger LOG = System.getLogger(CellFeed.class.getName());

  /** A name of one kind. */
  public record Name(CellKind<?> kind, String text) {}

  /** All cells that a name had in a state. */
  public record Item(Name name, List<? extends NamedCell> cells, ReplicaState state) {}

  /** Followers share a record, so that a large value counts once. */
  private static final class Recorded {
    final List<? extends NamedCell> cells;
    final long bytes;
    int holders;

    Recorded(List<? extends NamedCell> cells) {
      this.cells = cells;
      this.bytes = cells.stream().mapToLong(cell -> cell.weight() + CELL_BYTES).sum();
    }
  }

  private final Store store;
  private final long maxBytes;
  private final List<Follower> attached = new ArrayList<>();

  /** The writer's last reported state; null before its first report or the first follower. */
  private @Nullable ReplicaState latest;

  private long bytes;

  public CellFeed(Store store, long maxBytes) {
    this.store = store;
    this.maxBytes = maxBytes;
  }

  /**
   * Creates a follower, which is detached at first.
   *
   * @param ofTheLog the wanted names that change with every log entry
   */
  public Follower follower(Predicate<Name> wanted, List<Name> ofTheLog) {
    return new Follower(wanted, ofTheLog);
  }

  /** Takes a commit. The writer must call it before it begins the next one. */
  public synchronized void committed(Changes changes, ReplicaState state) {
    ReplicaState before = latest;
    latest = state;
    if (attached.isEmpty()) {
      return;
    }
    // The commit does not describe all changes if the state before it is unknown, if a
    // reconciliation (which removes cells that peers have deleted and purged) has begun or
    // advanced, or if a resolved fork gives up earlier writes.
    if (before == null
        || !before.unreconciled().equals(state.unreconciled())
        || changes.put().stream().anyMatch(CellFeed::withdrawsWrites)) {
      detachAll();
      return;
    }
    try {
      record(changes, before.entries() != state.entries());
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "Watchers must read a commit from the store", e);
      detachAll();
    }
    while (bytes > maxBytes) {
      Collections.max(attached, Comparator.comparingLong(one -> one.backlog)).detach();
    }
  }

  /** Takes the writer's state between commits, which differs if it has read the store again. */
  public synchronized void refreshed(ReplicaState state) {
    if (!attached.isEmpty() && (latest == null || !latest.states().equals(state.states()))) {
      detachAll();
    }
    latest = state;
  }

  /** The memory that the records take now. */
  public synchronized long bytes() {
    return bytes;
  }

  private static boolean withdrawsWrites(NamedCell cell) {
    return CellKinds.traits(cell.kind()).withdrawsWrites(cell);
  }

  private void detachAll() {
    List.copyOf(attached).forEach(Follower::detach);
  }

  private void record(Changes changes, boolean appended) {
    Map<Name, Recorded> records = new HashMap<>();
    // A cell that is removed without a successor changes no value, except in a reconciliation,
    // after which a watch starts over.
    changes.put().forEach(cell -> record(cell, records));
    if (appended) {
      for (Follower follower : attached) {
        follower.ofTheLog.forEach(
            name -> follower.add(name, records.computeIfAbsent(name, this::read)));
      }
    }
  }

  private void record(NamedCell cell, Map<Name, Recorded> records) {
    Name name = new Name(cell.kind(), cell.name());
    for (Follower follower : attached) {
      // Where the last writer wins, the new cell is all that its name has. That saves reading a
      // possibly large value from the store.
      if (follower.wanted.test(name)) {
        follower.add(
            name,
            records.computeIfAbsent(
                name, same -> cell.lastWriterWins() ? new Recorded(List.of(cell)) : read(name)));
      }
    }
  }

  private Recorded read(Name name) {
    return new Recorded(store.named(name.kind(), name.text()));
  }

  /** One watcher's place in the feed. */
  public final class Follower implements AutoCloseable {
    private final Predicate<Name> wanted;
    private final List<Name> ofTheLog;

    /** The records since the last cut. */
    private Map<Name, Recorded> collecting = new LinkedHashMap<>();

    /** The records of the last cut that have not been polled yet. */
    private Map<Name, Recorded> cut = new LinkedHashMap<>();

    /** The state that the last cut leads to; null while this is detached. */
    private @Nullable ReplicaState end;

    /** The bytes that this follower's records take, counting shared ones in full. */
    private long backlog;

    private boolean closed;

    private Follower(Predicate<Name> wanted, List<Name> ofTheLog) {
      this.wanted = wanted;
      this.ofTheLog = List.copyOf(ofTheLog);
    }

    /**
     * Starts afresh, and returns the state after which it gets every change.
     *
     * @param published the writer's state, which counts only if the writer has not reported yet
     */
    public ReplicaState attach(ReplicaState published) {
      synchronized (CellFeed.this) {
        detach();
        ReplicaState now = latest == null ? published : latest;
        latest = now;
        if (!closed) {
          end = now;
          attached.add(this);
        }
        return now;
      }
    }

    public boolean isAttached() {
      synchronized (CellFeed.this) {
        return end != null;
      }
    }

    /**
     * Cuts off the changes so far, and returns the state that they lead to. It does nothing while
     * it is detached, has some of the last cut left, or has not been told of a version.
     *
     * @param atLeast versions that the state must cover
     */
    public Optional<ReplicaState> cut(VersionVector atLeast) {
      synchronized (CellFeed.this) {
        if (end == null || !cut.isEmpty() || latest == null || !latest.version().covers(atLeast)) {
          return Optional.empty();
        }
        cut = collecting;
        collecting = new LinkedHashMap<>();
        end = latest;
        return Optional.of(end);
      }
    }

    /** Removes the next item of the cut; empty at its end, or if this was detached. */
    public Optional<Item> poll() {
      synchronized (CellFeed.this) {
        if (end == null || cut.isEmpty()) {
          return Optional.empty();
        }
        Iterator<Map.Entry<Name, Recorded>> rest = cut.entrySet().iterator();
        Map.Entry<Name, Recorded> next = rest.next();
        Item item = new Item(next.getKey(), next.getValue().cells, end);
        release(next.getValue());
        rest.remove();
        return Optional.of(item);
      }
    }

    /** The state up to which {@link #poll} has returned all changes; empty within a cut. */
    public Optional<ReplicaState> reached() {
      synchronized (CellFeed.this) {
        return cut.isEmpty() ? Optional.ofNullable(end) : Optional.empty();
      }
    }

    /** Drops all records, and gets no more until it is attached again. */
    public void detach() {
      synchronized (CellFeed.this) {
        attached.remove(this);
        collecting.values().forEach(this::release);
        cut.values().forEach(this::release);
        collecting = new LinkedHashMap<>();
        cut = new LinkedHashMap<>();
        end = null;
      }
    }

    /** Detaches for good. */
    @Override
    public void close() {
      synchronized (CellFeed.this) {
        closed = true;
        detach();
      }
    }

    /**
     * Takes a record in place of the name's earlier one. The feed's total counts a shared record
     * only for its first holder, and {@link #release} subtracts it for its last.
     */
    private void add(Name name, Recorded recorded) {
      backlog += LINK_BYTES + recorded.bytes;
      bytes += LINK_BYTES + (recorded.holders++ == 0 ? recorded.bytes : 0);
      Recorded replaced = collecting.put(name, recorded);
      if (replaced != null) {
        release(replaced);
      }
    }

    private void release(Recorded recorded) {
      backlog -= LINK_BYTES + recorded.bytes;
      bytes -= LINK_BYTES + (--recorded.holders == 0 ? recorded.bytes : 0);
    }
  }
}
