package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node's checkpoint header: what one expected node submitted, whichever node received it. Two
 * headers of one node that differ in logical time, size or root are a conflict.
 *
 * @param opened the timestamp of the barrier that its writer knew
 * @param opening what was opened, {@link BarrierCell#opening}
 * @param node whose state it is
 * @param logicalTime how far that node is, by its own measure, from 0
 * @param size bytes of the state, 1 to {@link Limits#MAX_STATE_BYTES}
 * @param root the RFC 9162 root over the state's chunks
 * @param series the checkpoint's series; null: none
 */
public record HeaderCell(
    Stamp stamp,
    String id,
    long opened,
    Hash opening,
    String node,
    long logicalTime,
    long size,
    Hash root,
    @Nullable String series)
    implements CheckpointCell {
  public static final CellKind<HeaderCell> KIND =
      new CellKind<>(
          5,
          HeaderCell.class,
          false,
          (stamp, in) ->
              new HeaderCell(
                  stamp,
                  in.name(),
                  in.natural(),
                  in.hash(),
                  in.name(),
                  in.natural(),
                  in.natural(),
                  in.hash(),
                  in.text()));

  static final KindBehavior<HeaderCell> BEHAVIOR =
      new CheckpointBehavior<>(KIND, KindBehavior.InFork.DROP) {
        @Override
        public List<State> states(HeaderCell cell) {
          return List.of(new State(cell.size, cell.root));
        }
      };

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public HeaderCell {
    BarrierCell.requireId(id);
    Checks.opened(opened, stamp.timestamp());
    Objects.requireNonNull(opening, "opening");
    Origin.requireNodeId(node);
    Checks.atLeast("logical time", logicalTime, 0);
    Objects.requireNonNull(root, "root");
    Checks.series(series);
    if (size < 1 || size > Limits.MAX_STATE_BYTES) {
      throw new IllegalArgumentException(
          "size: got " + size + ", want 1 to " + Limits.MAX_STATE_BYTES);
    }
  }

  /** A header in a checkpoint without a series. */
  public HeaderCell(
      Stamp stamp,
      String id,
      long opened,
      Hash opening,
      String node,
      long logicalTime,
      long size,
      Hash root) {
    this(stamp, id, opened, opening, node, logicalTime, size, root, null);
  }

  static HeaderCell of(
      Stamp stamp, BarrierCell barrier, String node, long logicalTime, long size, Hash root) {
    return new HeaderCell(
        stamp,
        barrier.id(),
        barrier.opened(),
        barrier.opening(),
        node,
        logicalTime,
        size,
        root,
        barrier.series());
  }

  /** Whether both headers say the same about the same node, regardless of writer and time. */
  public boolean agrees(HeaderCell other) {
    return opening.equals(other.opening)
        && node.equals(other.node)
        && logicalTime == other.logicalTime
        && size == other.size
        && root.equals(other.root);
  }

  @Override
  public HeaderCell at(Stamp stamp, long opened) {
    return new HeaderCell(stamp, id, opened, opening, node, logicalTime, size, root, series);
  }

  @Override
  public CellKind<HeaderCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(id).number(opened).hash(opening).text(node).number(logicalTime).number(size).hash(root);
    to.text(series);
  }

  /** The size of the state, counted as if it shared no chunk with other states. */
  @Override
  public Usage usage() {
    return new Usage(0, size);
  }
}
