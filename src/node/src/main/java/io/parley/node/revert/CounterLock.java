package io.parley.node.revert;

import io.parley.gossip.Peer;
import io.parley.node.state.CellService;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.internal.kind.RecordKind;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Lets one node at a time revert counters. A revert adds a difference, so two at once would add it
 * twice. All other types get the same value from both.
 *
 * <p>Each node has a replicated record that says whether it is reverting. A node sets its own, and
 * waits until it has caught up with a majority that has it. Two majorities share a node, so of two
 * nodes at least one then sees the other's record. If that record is still set, the node gives up.
 * If it is cleared, the node also has the writes before it, and its revert leaves those counters
 * alone.
 *
 * <p>A crash leaves the record set. Only its own node may clear it, because only that node knows
 * that the revert has ended.
 */
final class CounterLock {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final String PREFIX = "reverting/";
  private static final int WEIGHT = 400;

  private final Writes writer;
  private final CellService cells;
  private final BooleanSupplier majority;

  /**
   * @param majority waits until a majority has what this node has, and has shown its own writes
   */
  CounterLock(Writes writer, CellService cells, BooleanSupplier majority) {
    this.writer = writer;
    this.cells = cells;
    this.majority = majority;
  }

  /** Returns why it could not be taken. Call {@link #release} in either case. */
  Optional<String> take() {
    set(true, () -> true);
    if (!majority.getAsBoolean()) {
      return Optional.of(
          "No majority of the nodes has confirmed that no other revert is changing counters. Try again when they are reachable.");
    }
    return writer.status().peers().stream()
        .filter(Peer::expected)
        .map(Peer::node)
        .filter(this::isSet)
        .findFirst()
        .map(
            node ->
                "A revert of counters at %s is under way, or was interrupted. Wait for it, or start that node."
                    .formatted(node));
  }

  void release() {
    if (isSet(writer.state().current().node())) {
      set(false, () -> true);
    }
  }

  /**
   * Clears the record that an interrupted revert has left.
   *
   * @param idle whether no revert runs. The writer asks, so a revert that begins later sets its
   *     record after this write
   */
  void releaseIf(BooleanSupplier idle) {
    set(false, idle);
  }

  static boolean isChangedBy(Changes changes) {
    return changes.put().stream()
        .anyMatch(
            cell -> cell.kind().tag() == RECORDS.kind().tag() && cell.name().startsWith(PREFIX));
  }

  boolean isSet(String node) {
    return cells.read(RECORDS.kind(), name(node)).stream()
        .anyMatch(cell -> RECORDS.value(cell).length > 0);
  }

  private void set(boolean reverting, BooleanSupplier due) {
    Revert.await(
        writer.submit(
            batch -> {
              String name = name(batch.current().node());
              List<? extends NamedCell> present = batch.named(RECORDS.kind(), name);
              if (due.getAsBoolean()) {
                batch.write(
                    stamp -> RECORDS.cell(stamp, name, present, new byte[reverting ? 1 : 0]));
              }
              return true;
            },
            WEIGHT));
  }

  private static String name(String node) {
    return PREFIX + node;
  }
}
