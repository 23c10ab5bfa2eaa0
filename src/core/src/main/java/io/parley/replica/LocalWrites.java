package io.parley.replica;

import io.parley.crdt.HybridClock;
import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.replica.internal.history.StartMark;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Stages the local writes of one {@link WriteBatch}. It gives each its origin, version and
 * timestamp. The write set is a parameter, because the batch replaces it to undo operations.
 */
final class LocalWrites {
  private final HybridClock clock;
  private final long now;
  private final RandomGenerator random;
  private Origin origin;

  /** Whether the batch has a local cell. Its origin must then no longer change. */
  private boolean wrote;

  /** What every local write throws, after {@link WriteBatch#refuseWrites}; otherwise null. */
  private @Nullable RuntimeException refusal;

  LocalWrites(Origin origin, HybridClock clock, long now, RandomGenerator random) {
    this.origin = origin;
    this.clock = clock;
    this.now = now;
    this.random = random;
  }

  Origin origin() {
    return origin;
  }

  void startIncarnation(long incarnation) {
    if (wrote) {
      throw new IllegalStateException(
          "a new incarnation must come before the batch's local writes");
    }
    origin = new Origin(origin.node(), incarnation);
  }

  void refuseWith(RuntimeException exception) {
    refusal = exception;
  }

  boolean refusesWith(RuntimeException exception) {
    return exception.equals(refusal);
  }

  private long nextVersion(WriteSet writeSet) {
    return writeSet.state(origin).version() + 1;
  }

  long nextTimestamp() {
    return Math.max(clock.last() + 1, now);
  }

  /** A unique id, made of the origin and the version of the next write. */
  String freshId(WriteSet writeSet) {
    return String.format(
        Locale.ROOT, "%s-%016x-%d", origin.node(), origin.incarnation(), nextVersion(writeSet));
  }

  /** Appends an entry whose {@link NewEntry#identity} the caller has computed. */
  Entry append(WriteSet writeSet, NewEntry next, @Nullable Hash identity) {

    Frontier log = writeSet.state(origin).log();
    byte[] salt = new byte[Entry.SALT_BYTES];
    random.nextBytes(salt);
    Entry entry = Entry.of(next, identity, stamp(writeSet), log.size(), salt);
    return stage(writeSet, entry, log.append(entry.leaf()));
  }

  /** Stages a named cell. */
  <C extends NamedCell> C write(WriteSet writeSet, Function<Stamp, C> build) {
    return stage(writeSet, build.apply(stamp(writeSet)), writeSet.state(origin).log());
  }

  /**
   * The first lane that this node's {@link ElementCell}s may use. It is 0, unless the origin has a
   * stored {@linkplain StartMark#isLone lone start}. Its cells then stay in the lanes that they
   * took there, which begin at the start's timestamp.
   */
  long firstLane(WriteSet writeSet) {
    return writeSet.removals().starts().lastLoneStart(origin).map(StartMark::start).orElse(0L);
  }

  /** The stamp of the next write. */
  private Stamp stamp(WriteSet writeSet) {
    if (refusal != null) {
      throw refusal;
    }
    return new Stamp(origin, nextVersion(writeSet), clock.tick(now));
  }

  /** Adds the cell to the batch. Every check that can refuse it must run before this. */
  private <C extends Cell> C stage(WriteSet writeSet, C cell, Frontier log) {
    writeSet.advance(writeSet.state(origin).with(cell.version(), cell.timestamp(), log));
    writeSet.add(cell);
    wrote = true;
    return cell;
  }

  /**
   * Makes the peers compare their named cells, after this node has removed some without tombstones.
   *
   * <p>Suppose that n1 imports a file whose node has deleted a register and purged the tombstone.
   * n1 drops its own cell of the register, but has no tombstone to send, and n2 would keep the
   * value. So n1 uses up a version without writing a cell, and records it as purged. When n2 gets
   * that version, it concludes that it has missed a tombstone ({@link DeltaCheck}), compares its
   * cells with n1's, and drops the register too (I20).
   */
  void announcePurge(WriteSet writeSet) {
    OriginState own = writeSet.state(origin);
    long version = nextVersion(writeSet);
    // A comparison drops only values that a purged tombstone was late enough to delete. So the
    // peers get the time of the latest purge that is known here, by which this node dropped them.
    writeSet.advance(
        own.with(version, own.timestamp(), own.log())
            .with(own.pruning().purged(version, Math.max(0, writeSet.base().purgedTimestamp()))));
  }

  boolean wrote() {
    return wrote;
  }

  /** Goes back to an earlier value of {@link #wrote}, when the writes since were undone. */
  void undo(boolean wroteBefore) {
    wrote = wroteBefore;
  }

  /** The batch's local writes, to be pushed to the peers; empty if there is nothing to push. */
  Optional<Delta> delta(WriteSet writeSet) {
    if (!wrote) {
      return Optional.empty();
    }
    OriginState state = writeSet.state(origin);
    long committed = writeSet.base().version(origin);
    // A push cannot announce a purge, so peers get this batch in a later gossip page instead.
    if (state.pruning().purgedVersion() > committed) {
      return Optional.empty();
    }
    List<Cell> cells =
        writeSet
            .cells()
            .filter(cell -> cell.origin().equals(origin))
            .sorted(Comparator.comparingLong(Cell::version))
            .toList();
    return Optional.of(new Delta(origin, committed, state.version(), cells, state.head()));
  }
}
