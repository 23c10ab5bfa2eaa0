package io.parley.replica;

import io.parley.crdt.HybridClock;
import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives the local writes of one {@link WriteBatch} their origin, versions and timestamps. The write
 * set is a parameter, because the batch replaces it to undo operations.
 */
final class LocalWrites {
  private final HybridClock clock;
  private final long now;
  private Origin origin;
  private boolean wrote;
  private @Nullable RuntimeException refusal;

  LocalWrites(Origin origin, HybridClock clock, long now) {
    this.origin = origin;
    this.clock = clock;
    this.now = now;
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

  long nextVersion(WriteSet writeSet) {
    return writeSet.state(origin).version() + 1;
  }

  long nextTimestamp() {
    return Math.max(clock.last() + 1, now);
  }

  /** The stamp of the next write. */
  Stamp stamp(WriteSet writeSet) {
    if (refusal != null) {
      throw refusal;
    }
    return new Stamp(origin, nextVersion(writeSet), clock.tick(now));
  }

  /** Adds the cell to the batch. Every check that can refuse it must run before this. */
  <C extends Cell> C stage(WriteSet writeSet, C cell, Frontier log) {
    writeSet.advance(writeSet.state(origin).with(cell.version(), cell.timestamp(), log));
    writeSet.add(cell);
    wrote = true;
    return cell;
  }

  /** As {@link WriteBatch#announcePurge}. */
  void announcePurge(WriteSet writeSet) {
    OriginState own = writeSet.state(origin);
    long version = nextVersion(writeSet);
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

  /** As {@link WriteBatch#written}. */
  Optional<Delta> delta(WriteSet writeSet) {
    if (!wrote) {
      return Optional.empty();
    }
    OriginState state = writeSet.state(origin);
    long committed = writeSet.base().version(origin);
    // Only a page can announce a purge.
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
