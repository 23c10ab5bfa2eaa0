package io.parley.replica.internal.kind;

import io.parley.crdt.PnCounter;
import io.parley.merkle.Hash;
import io.parley.replica.internal.identity.SourceNumbers;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells stores, snapshots, exports and the listing of a fork's writes how to treat one kind of
 * cell, without their knowing its class. The defaults leave no live cell out.
 *
 * @param <C> the kind's class
 */
public interface KindTraits<C> {
  /** Takes the place of a text that may have quoted an entry. */
  String REDACTED = "removed";

  /** When a snapshot reads a kind's live cells. */
  enum InSnapshot {
    /** Page by page. */
    PAGED,
    /** Before all others, because they would be replaced during any long snapshot. */
    READ_FIRST,
    /** Never. The replica's state holds the cells of checkpoints, and has their hash. */
    OMITTED
  }

  /** Bytes that are stored in chunks, outside the cell that refers to them. */
  record State(long size, Hash root) {}

  /** The {@code kind} of a write in the list of a fork; {@code openapi.yaml} lists the values. */
  String label();

  /** What the list of a fork calls a cell whose name is shared with others; otherwise null. */
  default @Nullable String subject(C cell) {
    return null;
  }

  /** The share that the list of a fork shows for a live cell; null if it has none. */
  default PnCounter.@Nullable Share share(C cell) {
    return null;
  }

  /** Whether a cell says that earlier writes were given up, so that watchers must start over. */
  default boolean withdrawsWrites(C cell) {
    return false;
  }

  /** Whether a cell only shows that something is alive, so that it alone needs no backup. */
  default boolean isHeartbeat(C cell) {
    return false;
  }

  /** When a cell's value expires, in microseconds since the epoch; 0: never. */
  default long expires(C cell) {
    return 0;
  }

  /** Whether a cell has a value that has expired at this time. */
  default boolean isExpired(C cell, long time) {
    return expires(cell) > 0 && time >= expires(cell);
  }

  /** Whether a cell competes only with those of its kind and name. */
  default boolean mergesByName() {
    return true;
  }

  /**
   * Whether a live cell's arrival has no effect but to be stored, so that a push can leave it out
   * once it is replaced. That is not so for an erasure, for example.
   */
  default boolean isPlainValue() {
    return false;
  }

  /** When a snapshot reads the live cells. */
  default InSnapshot inSnapshot() {
    return InSnapshot.PAGED;
  }

  /**
   * Whether a tombstone is in a snapshot, because it changes the value of a live cell. Such a
   * tombstone must not be purgeable.
   *
   * @param rivals reads the snapshot's cells of its kind and name
   */
  default boolean affectsValue(C tombstone, Supplier<List<? extends C>> rivals) {
    return false;
  }

  /**
   * The cell without the texts that may quote some entries.
   *
   * @param refs tests the text of an entry's ref
   */
  default C redacted(C cell, Predicate<String> refs) {
    return cell;
  }

  /** The states that an export must hold together with the cell. None is empty. */
  default List<State> states(C cell) {
    return List.of();
  }

  /** The identities by which the index finds the cell. */
  default List<Hash> identities(C cell) {
    return List.of();
  }

  /** The numbers of a source that the index learns from the cell; null if it has none. */
  default @Nullable SourceNumbers numbers(C cell) {
    return null;
  }
}
