package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What one transaction writes: all of it or nothing.
 *
 * @param current the origin under which this node writes from now on
 * @param origins the new state of each origin that changed, new ones included
 * @param entries new log entries, to insert; in version order for each origin
 * @param put all other new cells, to insert
 * @param removed stored cells to delete, {@link NamedCell#withoutValue without their values}
 * @param attachments records that stay on this node
 * @param checkpointsBefore the cells of all checkpoints before the transaction
 * @param checkpointsAfter the same after it, so that a store can tell which ones it completes
 */
public record Changes(
    Origin current,
    List<OriginState> origins,
    List<Entry> entries,
    List<NamedCell> put,
    List<NamedCell> removed,
    List<Attachment> attachments,
    CheckpointCells checkpointsBefore,
    CheckpointCells checkpointsAfter) {

  /** Copies the lists. */
  public Changes {
    Objects.requireNonNull(current, "current");
    origins = List.copyOf(origins);
    entries = List.copyOf(entries);
    put = List.copyOf(put);
    removed = List.copyOf(removed);
    attachments = List.copyOf(attachments);
  }

  /** Changes that have no attachments, and complete no checkpoint. */
  public Changes(
      Origin current,
      List<OriginState> origins,
      List<Entry> entries,
      List<NamedCell> put,
      List<NamedCell> removed) {
    this(
        current,
        origins,
        entries,
        put,
        removed,
        List.of(),
        CheckpointCells.EMPTY,
        CheckpointCells.EMPTY);
  }

  /** The attachments of one class. */
  public <A extends Attachment> List<A> attached(Class<A> type) {
    return only(type, attachments);
  }

  /** How many of the new entries and cells this node wrote itself. */
  public long own() {
    return own(entries) + own(put);
  }

  private long own(List<? extends Cell> cells) {
    long own = 0;
    for (Cell cell : cells) {
      own += cell.origin().equals(current) ? 1 : 0;
    }
    return own;
  }

  /** The new cells of checkpoints. */
  public List<CheckpointCell> checkpoints() {
    return only(CheckpointCell.class, put);
  }

  /** The deleted cells of checkpoints. */
  public List<CheckpointCell> removedCheckpoints() {
    return only(CheckpointCell.class, removed);
  }

  private static <T> List<T> only(Class<T> type, List<?> all) {
    // This runs many times for each commit, where a stream would cost more than the test.
    List<T> some = new ArrayList<>(0);
    for (Object one : all) {
      if (type.isInstance(one)) {
        some.add(type.cast(one));
      }
    }
    return List.copyOf(some);
  }
}
