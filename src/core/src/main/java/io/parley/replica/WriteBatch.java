package io.parley.replica;

import io.parley.crdt.HybridClock;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.internal.Overflow;
import io.parley.replica.internal.Owners;
import io.parley.replica.internal.dedup.IdentityCache;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.lane.LaneBatch;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The writes that wait for one commit. They are staged on top of the committed state, and are
 * visible to later operations of the same batch and to nobody else. {@link Replica#begin(long)}
 * creates a batch, the store writes its {@link #changes}, and {@link Replica#install} makes them
 * visible.
 *
 * <p>Each operation happens as a whole or, when it throws, not at all. Only a {@link
 * StoreException} other than a {@link DamagedException} forces the caller to abandon the whole
 * batch. Apply the deltas of peers first, and local writes after them. Not thread-safe.
 */
public final class WriteBatch {

  /**
   * What applying a page did.
   *
   * @param advanced whether it brought anything new
   * @param ahead a cell that was left out because its timestamp is too far ahead; null if none
   * @param beyond origins for which the sender sent more than it may
   * @param isCut whether part of the page must be sent again, because this batch reached its limit
   *     of replaced bytes
   */
  public record Applied(
      boolean advanced, @Nullable Cell ahead, Set<Origin> beyond, boolean isCut) {}

  private final ReplicaState base;
  private final CounterWrites counters;
  private final long now;
  private final IdentityCache identities = new IdentityCache();
  private final LocalWrites local;
  private final RemoteWrites remote;
  private final LaneBatch lanes;
  private WriteSet writeSet;
  private @Nullable Owners owners;

  WriteBatch(
      ReplicaState base,
      Store store,
      Removals removals,
      CounterCache counters,
      HybridClock clock,
      RandomGenerator random,
      long now,
      long maxAhead) {
    this.base = base;
    this.counters = new CounterWrites(this, counters);
    this.writeSet = new WriteSet(base, store, removals);
    this.now = now;
    this.local = new LocalWrites(base.current(), clock, now, random);
    this.remote = new RemoteWrites(clock, now, maxAhead);
    this.lanes = new BatchLanes(this, clock, maxAhead);
  }

  /** This node's time in microseconds, as given when the batch began. */
  public long now() {
    return now;
  }

  /** The origin under which local writes are staged. */
  public Origin current() {
    return local.origin();
  }

  /** The version of an origin, including staged writes. */
  public long version(Origin origin) {
    return writeSet.state(origin).version();
  }

  /** The space that all cells take, including staged writes. */
  public Usage usage() {
    return writeSet.usage();
  }

  /**
   * The weight of the stored cells that this batch replaces. Beyond {@link
   * Limits#MAX_REPLACED_BYTES} the batch should be committed.
   */
  public long replacedBytes() {
    return writeSet.replacedBytes();
  }

  /** How an entry alone would exceed its stream's committed hard limit. */
  public Optional<Overflow> overflow(NewEntry next) {
    return HardLimits.of(writeSet.removals(), next.stream(), 1, next.payload().length);
  }

  /** The same for this batch's local entries after a version, together. */
  public Optional<Overflow> overflowAfter(long version) {
    return HardLimits.of(writeSet, current(), version);
  }

  /** Appends an entry to this node's log. */
  public Entry append(String mediaType, byte[] payload) {
    return append(new NewEntry(mediaType, payload));
  }

  /** Appends an entry, whether or not its identity is known. */
  public Entry append(NewEntry next) {
    return local.append(writeSet, next, next.identity());
  }

  /** Who has created streams and groups. Programs cannot use the result's type. */
  public Owners owners() {
    if (owners == null) {
      owners = new BatchOwners(this);
    }
    return owners;
  }

  /**
   * For Parley's other packages. Programs cannot use the result's type.
   *
   * @since 2.0.0
   */
  public LaneBatch lanes() {
    return lanes;
  }

  /**
   * Records a removal: the activity counter goes down by one, the log stays. Returns the counter
   * after it.
   */
  public PnCounter removal() {
    return counters.change(Counters.ACTIVITY, 0, 1);
  }

  /**
   * Adds to a counter and returns its new local state.
   *
   * @param by at least 1
   * @throws ArithmeticException if a sum would leave the range of a long; nothing changes
   * @throws IllegalArgumentException if the log keeps this counter itself, or a value is out of
   *     bounds
   */
  public PnCounter increment(String name, long by) {
    Checks.atLeast("by", by, 1);
    return counters.change(Counters.notReserved(name), by, 0);
  }

  /** As {@link #increment}, but subtracts. */
  public PnCounter decrement(String name, long by) {
    Checks.atLeast("by", by, 1);
    return counters.change(Counters.notReserved(name), 0, by);
  }

  /**
   * Writes a cell of any kind that has no method of its own here.
   *
   * @param cell builds the cell from its stamp; if it throws, nothing is written
   */
  public <C extends NamedCell> C write(Function<Stamp, C> cell) {
    return local.write(writeSet, cell);
  }

  /** A pruner, which removes data from this node alone. Do not keep it across {@link #together}. */
  public Pruner pruner() {
    return new Pruner(writeSet);
  }

  /**
   * Issues a version that counts as a purged tombstone, so that peers compare their cells (I20).
   */
  public void announcePurge() {
    local.announcePurge(writeSet);
  }

  /** Stages several operations as one: when one of them throws, all are undone. */
  public void together(Runnable operations) {
    Supplier<WriteSet> before = writeSet.savepoint();
    boolean wroteBefore = local.wrote();
    try {
      operations.run();
    } catch (RuntimeException e) {
      writeSet = before.get();
      local.undo(wroteBefore);
      throw e;
    }
  }

  /** As {@link Store#prefetch}, for names that this batch is about to read or write. */
  public void prefetch(Collection<CellKey> names) {
    writeSet.store().prefetch(names);
  }

  /** The cells of a kind under a name, including staged writes. */
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return List.copyOf(writeSet.read(kind, name));
  }

  /** Writes a register; it wins here at once, and elsewhere if no later write is known there. */
  public RegisterCell put(String name, String mediaType, byte[] value) {
    return put(name, mediaType, value, 0);
  }

  /** Writes a register that expires at this time, in microseconds since the epoch; 0: never. */
  public RegisterCell put(String name, String mediaType, byte[] value, long expires) {
    Objects.requireNonNull(value, "value");
    return write(stamp -> new RegisterCell(stamp, name, mediaType, value, expires, null));
  }

  /** Deletes a register's value. The deletion wins or loses like any other write. */
  public RegisterCell delete(String name) {
    return write(stamp -> new RegisterCell(stamp, name, null, null));
  }

  /** The winning write of a register, including staged writes and deletions. */
  public Optional<RegisterCell> register(String name) {
    List<RegisterCell> cells = writeSet.read(RegisterCell.KIND, Checks.name(name));
    return cells.isEmpty() ? Optional.empty() : Optional.of(cells.get(0));
  }

  // ---- checkpoints ----

  /** The cells of all checkpoints, including staged writes. */
  public CheckpointCells checkpoints() {
    return writeSet.checkpoints();
  }

  /** The least timestamp that the next local write can get. */
  public long nextTimestamp() {
    return local.nextTimestamp();
  }

  /**
   * Opens a checkpoint. The caller must choose the nodes and ensure that the id is free.
   *
   * @param id null: a fresh one
   */
  public BarrierCell open(
      @Nullable String id, SortedSet<String> expected, Duration timeout, boolean auto) {
    String name = id != null ? id : freshId();
    long micros = TimeUnit.MICROSECONDS.convert(timeout);
    return write(stamp -> new BarrierCell(stamp, name, expected, micros, auto));
  }

  /** A globally unique checkpoint id, built from the origin and version of the next write. */
  public String freshId() {
    return local.freshId(writeSet);
  }

  /** Submits a node's state to a checkpoint that {@code barrier} opened. */
  public HeaderCell submit(
      BarrierCell barrier, String node, long logicalTime, long size, Hash root) {
    return write(stamp -> HeaderCell.of(stamp, barrier, node, logicalTime, size, root));
  }

  /** Aborts a checkpoint whose latest barrier has this timestamp. */
  public AbortCell abort(String id, long opened) {
    return write(stamp -> new AbortCell(stamp, id, opened));
  }

  /**
   * Removes a checkpoint whose latest barrier has this timestamp; or many that were opened up to
   * it, as {@link RemovalCell} says.
   */
  public RemovalCell remove(String id, long opened) {
    return write(stamp -> new RemovalCell(stamp, id, opened));
  }

  /** Makes every local write throw this exception. Operations that write no cell still succeed. */
  public void refuseWrites(RuntimeException exception) {
    local.refuseWith(exception);
  }

  /** Whether this is the exception that {@link #refuseWrites} has set. */
  public boolean refusesWritesWith(RuntimeException exception) {
    return local.refusesWith(exception);
  }

  /** A counter, including staged writes. */
  public PnCounter counter(String name) {
    return counters.value(name);
  }

  /**
   * Starts a new incarnation of this node, because a peer knows more of the present one than this
   * node does itself (I7).
   *
   * @throws IllegalStateException if this batch has local writes already
   */
  public void startIncarnation(long incarnation) {
    local.startIncarnation(incarnation);
  }

  /** Accepts timestamps up to this one, however far ahead of this node's clock they are. */
  public void acceptUpTo(long timestamp) {
    remote.acceptUpTo(timestamp);
  }

  /**
   * Applies the deltas of a page or of a push: all of them, or none with an exception. What is here
   * already is skipped. Cells too far ahead of this node's clock are left out (I5), and so is what
   * the sender may not bring (I12). Cells that may depend on either are left out too.
   *
   * @param forked origins whose deltas are skipped
   * @param max the highest version of an origin that may be taken from this sender
   */
  public Applied apply(List<Delta> deltas, Set<Origin> forked, ToLongFunction<Origin> max)
      throws RefusedException {
    return remote.apply(writeSet, current(), deltas, forked, max);
  }

  /** Commits an attachment with this batch, in place of one with the same class and key. */
  public void attach(Attachment attachment) {
    writeSet.attach(attachment);
  }

  /** This batch's attachments of one class, by key. */
  public <A extends Attachment> Map<String, A> attached(Class<A> type) {
    return writeSet.attached(type);
  }

  /** Whether there is nothing to commit. */
  public boolean isEmpty() {
    return writeSet.isEmpty() && current().equals(base.current());
  }

  /** What the transaction has to write. */
  public Changes changes() {
    return writeSet.changes(current());
  }

  /** The state once it is committed. */
  public ReplicaState result() {
    return new ReplicaState(current(), writeSet.origins(), writeSet.checkpoints());
  }

  /** The local writes of this batch as a delta to push; empty if there are none. */
  public Optional<Delta> written() {
    return local.delta(writeSet);
  }

  /** The versions of other origins that this batch's local writes may depend on. */
  public VersionVector seen() {
    return seenAbove(VersionVector.EMPTY);
  }

  /** The part of {@link #seen} that is above an earlier vector. */
  public VersionVector seenAbove(VersionVector earlier) {
    Map<Origin, Long> seen = result().version().above(earlier);
    seen.remove(current());
    return VersionVector.of(seen);
  }

  // ---- for the other classes of this package ----

  /** The staged cells. Do not keep the result, because {@link #together} may replace it. */
  WriteSet writeSet() {
    return writeSet;
  }

  LocalWrites local() {
    return local;
  }

  CounterWrites counters() {
    return counters;
  }

  /** The stored identities that were looked up for this batch. */
  IdentityCache identities() {
    return identities;
  }
}
