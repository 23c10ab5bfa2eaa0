package io.parley.node.checkpoint;

import io.parley.gossip.Peer;
import io.parley.node.writer.Writer;
import io.parley.replica.CheckpointCells;
import io.parley.replica.ReplicaState;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What {@link StateStorage} needs to know about its node.
 *
 * @param kept the states that consumer groups need
 * @param peers the ids of the live peers
 * @param doubtful whether the outcome of the last commit is unknown
 * @param losses how often the database has lost commits
 */
public record StateHost(
    Supplier<ReplicaState> state,
    KeptStates kept,
    Supplier<Set<String>> peers,
    BooleanSupplier doubtful,
    LongSupplier losses) {
  static StateHost of(Writer writer, KeptStates kept, LongSupplier losses) {
    return new StateHost(writer::state, kept, () -> livePeers(writer), writer::doubtful, losses);
  }

  private static Set<String> livePeers(Writer writer) {
    return writer.status().peers().stream()
        .filter(peer -> peer.state() == Peer.State.LIVE)
        .map(Peer::node)
        .collect(Collectors.toSet());
  }

  CheckpointCells checkpoints() {
    return state.get().checkpoints();
  }
}
