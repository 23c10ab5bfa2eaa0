package io.parley.replica;

import io.parley.crdt.HybridClock;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A node's replica: the committed state in memory, and the hybrid clock. Writes are staged in a
 * {@link WriteBatch}, written to the store, and only then installed here (I1).
 *
 * <p>Not thread-safe: one writer. {@link ReplicaState} may be handed to any thread.
 */
public final class Replica {
  private final Store store;
  private final RandomGenerator random;
  private HybridClock clock;
  private final long maxAhead;
  private final Optional<Origin> inherited;
  private ReplicaState state;
  private CounterCache counters;
  private Removals removals;
  private Consumer<CellKind<?>> listener = kind -> {};

  /**
   * The versions at which {@link #truncate} has ended origins, so that the next reload does not
   * take the removed versions for lost commits.
   */
  private final Map<Origin, Long> truncated = new HashMap<>();

  private Replica(
      Store store,
      ReplicaState state,
      Optional<Origin> inherited,
      Duration maxAhead,
      RandomGenerator random) {
    this.inherited = inherited;
    this.store = store;
    this.counters = new CounterCache(store);
    this.removals = new Removals(store);
    this.random = random;
    this.state = state;
    this.maxAhead = TimeUnit.MICROSECONDS.convert(maxAhead);
    this.clock = new HybridClock(latest(state));
  }

  /**
   * Opens what the store holds. A new store, or one that another node wrote, starts a new
   * incarnation.
   *
   * @param incarnation used only if a new incarnation starts; never used before for this node
   * @param maxAhead how far ahead of this node's clock a cell's timestamp may be (I5)
   * @param random makes the salts of entries; if it is predictable, payloads can be guessed
   */
  public static Replica open(
      String node, Store store, long incarnation, Duration maxAhead, RandomGenerator random) {
    Store.Contents contents = store.load();
    Optional<Origin> inherited =
        contents.current().filter(o -> o.node().equals(node) && hasRoom(o, contents));
    Origin current = inherited.orElse(new Origin(node, incarnation));
    return new Replica(store, restored(current, contents), inherited, maxAhead, random);
  }

  /** Whether at least half of all versions are left. They must last until the next start. */
  private static boolean hasRoom(Origin origin, Store.Contents contents) {
    OriginState state = contents.states().get(origin);
    return state == null || state.version() <= Limits.MAX_VERSION / 2;
  }

  private static ReplicaState restored(Origin current, Store.Contents contents) {
    return new ReplicaState(current, contents.states(), CheckpointCells.of(contents.checkpoints()));
  }

  /**
   * The timestamp after which the clock must continue. Purged tombstones count, because a peer may
   * still hold them.
   */
  private static long latest(ReplicaState state) {
    return state.latestWritten().stream()
        .mapToLong(OriginState::timestamp)
        .reduce(Math.max(0, state.purgedTimestamp()), Math::max);
  }

  /**
   * Reads the committed state again after a failed write whose outcome is unknown. A current origin
   * that was never written is kept. The clock continues from the committed state, so uncommitted
   * timestamps may be reused.
   *
   * <p>If the store has lost commits, a new incarnation starts and is written at once (I7).
   */
  public void reload() {
    Store.Contents contents = store.load();
    Origin current =
        contents
            .current()
            .filter(o -> o.node().equals(state.current().node()))
            .orElse(state.current());
    long issued = 0;
    if (wentBack(current, contents)) {
      current = new Origin(current.node(), random.nextLong());
      store.write(new Changes(current, List.of(), List.of(), List.of(), List.of()));
      // Peers may return the lost writes, and later ones must win over them (I4).
      issued = latest(state);
    }
    truncated.clear();
    state = restored(current, contents);
    removals = new Removals(store);
    counters = new CounterCache(store);
    clock = new HybridClock(Math.max(issued, latest(state)));
    CellKinds.ALL.forEach(listener);
  }

  /**
   * Whether the store has lost commits that this replica has seen, as after a failover to an
   * outdated database. It has if it holds a lower version of any origin, unless {@link #truncate}
   * removed the rest. It also has if it does not confirm this replica's current origin, and the
   * origin to continue with has writes already, whose versions might be issued again.
   */
  private boolean wentBack(Origin current, Store.Contents contents) {
    boolean same = contents.current().equals(Optional.of(state.current()));
    if (!same && state.version(current) > 0) {
      return true;
    }
    return state.origins().values().stream()
        .anyMatch(
            known -> {
              OriginState stored = contents.states().get(known.origin());
              return (stored == null ? 0 : stored.version())
                  < truncated.getOrDefault(known.origin(), known.version());
            });
  }

  /**
   * For Parley's other packages. The origin that the store had when it was opened, under which an
   * earlier process may have written. Empty if {@link #open} began a new incarnation.
   */
  public Optional<Origin> inherited() {
    return inherited;
  }

  /** The committed state. */
  public ReplicaState state() {
    return state;
  }

  /** The committed state's digest. */
  public Digest digest() {
    return state.digest();
  }

  /** The store that holds the cells. */
  public Store store() {
    return store;
  }

  /** The committed records of retention and erasure. */
  public Removals removals() {
    return removals;
  }

  /** How far ahead a cell's timestamp may be, microseconds. */
  public long maxAhead() {
    return maxAhead;
  }

  /** Begins a batch; only one is open at a time. */
  public WriteBatch begin(long nowMicros) {
    return new WriteBatch(state, store, removals, counters, clock, random, nowMicros, maxAhead);
  }

  /**
   * Plans new timestamps for this node's own cells that are stamped later than {@code latest}.
   * Reads all of its own log.
   */
  public Restamping restamping(long nowMicros, long latest) {
    OriginState own = state.of(state.current());
    long seen =
        state.latestWritten().stream()
            .filter(one -> !one.origin().equals(own.origin()))
            .mapToLong(OriginState::timestamp)
            .max()
            .orElse(0);
    Restamping plan = Restamping.of(store, own, latest, nowMicros, seen);
    if (plan.count() > 0 && removals.hasArchivedAfter(own, plan.first() - 1)) {
      throw new InvalidInputException(
          "restamping: some of the entries are archived, and cannot be written again; nothing has changed. Peers will accept them once the clock has reached their timestamps.");
    }
    return plan;
  }

  /**
   * Removes the cells after a version of an origin other than the current one. Reads all others of
   * that origin. Call {@link #reload} afterwards, even if it fails.
   *
   * @param timestamp of that version
   */
  public void truncate(Origin origin, long version, long timestamp) {
    if (origin.equals(state.current()) || version > state.version(origin)) {
      throw new IllegalArgumentException(
          "truncation: got version "
              + version
              + " of "
              + origin
              + ", want a stored one of an ended origin");
    }
    truncated.put(origin, version);
    store.truncate(Truncation.of(store, origin, version, timestamp));
  }

  /** Restamps without changing a leaf. Call {@link #reload} afterwards, even if it fails. */
  public void reissue(Restamping restamping, long incarnation) {
    Reissue.of(store, restamping, incarnation)
        .ifPresentOrElse(store::reissue, () -> store.restamp(restamping));
  }

  /** Makes a batch visible, after the store has committed its changes. */
  public void install(WriteBatch batch) {
    state = Objects.requireNonNull(batch.result());
    List<NamedCell> put = batch.changes().put();
    counters.committed(put, batch.writeSet().dropped());
    removals.committed(put);
    put.forEach(cell -> listener.accept(cell.kind()));
  }

  /**
   * Adds a listener that the writer calls when the store may have new cells of a kind, before it
   * acknowledges them.
   */
  public void onChange(Consumer<CellKind<?>> added) {
    listener = listener.andThen(added);
  }

  /**
   * Leaves a timestamp unused. That marks the end of a commit, even if the wall clock lags (I13).
   */
  public void skipTimestamp() {
    clock.observe(clock.last() + 1);
  }
}
