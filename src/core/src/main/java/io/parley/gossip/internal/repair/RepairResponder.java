package io.parley.gossip.internal.repair;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.RepairMessage;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the response to a peer's {@link RepairMessage.Request}. The copies end before the first
 * row that is damaged here too.
 */
public final class RepairResponder {
  /** With one more cell of the largest size, a response still fits the smallest message limit. */
  public static final long BYTES = 128 * 1024;

  private RepairResponder() {}

  public static Optional<RepairMessage> respond(
      RepairMessage.Request request, Replica replica, RepairStore store) {
    ReplicaState state = replica.state();
    OriginState of = state.of(request.origin());
    // The entry is cut here. RepairMessage.Cells describes how the response says so.
    if (request.entries() && request.from() < of.pruning().firstSequence()) {
      return replica
          .store()
          .start(of.origin())
          .map(
              start ->
                  new RepairMessage.Cells(
                      state.current(),
                      new Delta(of.origin(), 0, 0, List.of(), null, start, null),
                      VersionVector.EMPTY.with(of.origin(), request.from() + 1),
                      replica.removals().starts().before(of.origin(), request.from())));
    }
    return request.entries()
        ? entries(request.origin(), request.from(), state, store)
        : cells(of, request.from(), state, store);
  }

  private static Optional<RepairMessage> entries(
      Origin origin, long from, ReplicaState state, RepairStore store) {
    List<Cell> copies = intact(store.entries(origin, from, BYTES));
    if (copies.isEmpty()) {
      return Optional.empty();
    }
    Delta delta =
        new Delta(
            origin,
            copies.get(0).version() - 1,
            copies.get(copies.size() - 1).version(),
            copies,
            null);
    return Optional.of(
        new RepairMessage.Entries(state.current(), delta, store.leaves(origin, from)));
  }

  private static Optional<RepairMessage> cells(
      OriginState of, long after, ReplicaState state, RepairStore store) {
    List<RepairStore.Row> rows = store.rows(of.origin(), after, of.version(), BYTES);
    List<Cell> copies =
        intact(rows.stream().map(row -> row.cell().filter(cell -> row.intact())).toList());
    // The receiver takes a version in the range without a cell as replaced. So the range must end
    // before the first row that is not copied.
    long to =
        rows.isEmpty()
            ? of.version()
            : copies.size() < rows.size()
                ? rows.get(copies.size()).version() - 1
                : rows.get(rows.size() - 1).version();
    if (to <= after) {
      return Optional.empty();
    }
    Pruning pruning = of.pruning();
    Stamp purged =
        after < pruning.purgedVersion()
            ? new Stamp(of.origin(), pruning.purgedVersion(), pruning.purgedTimestamp())
            : null;
    VersionVector has =
        VersionVector.of(
            state.latestWritten().stream()
                .collect(Collectors.toMap(OriginState::origin, OriginState::version)));
    return Optional.of(
        new RepairMessage.Cells(
            state.current(),
            new Delta(of.origin(), after, to, copies, null, null, purged),
            has,
            of.cells().digest()));
  }

  private static <C extends Cell> List<Cell> intact(List<Optional<C>> read) {
    List<Cell> cells = new ArrayList<>();
    long weight = 0;
    for (Optional<C> cell : read) {
      if (cell.isEmpty() || weight >= BYTES) {
        break;
      }
      cells.add(cell.get());
      weight += cell.get().weight();
    }
    return cells;
  }
}
