package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.gossip.Gossip;
import io.parley.gossip.Peer;
import io.parley.gossip.RetentionPeers;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.LocalRecord;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a counter's decrement with a <b>floor</b> ({@code atLeast}) while this node may lack
 * decrements that it made before a restore or a lost disk. It could otherwise spend an amount
 * twice.
 *
 * <p>Both events begin a new incarnation, and any peer may be the only one that has those
 * decrements. So each incarnation must catch up with all registered peers once. That is recorded,
 * so that a node which continues its origin after a restart accepts floors at once.
 */
public final class FloorGuard {
  private static final String RECORD = "caught-up";

  private final Gossip gossip;
  private final LocalRecord.Source records;
  private final IntSupplier minNodes;

  /** The origin that has caught up. Only the writer uses it. */
  private @Nullable Origin caughtUp;

  /** The origin whose record is committed. */
  private volatile @Nullable Origin recorded;

  /**
   * @param minNodes the number of nodes to assume while no peer is known
   */
  public FloorGuard(Gossip gossip, LocalRecord.Source records, IntSupplier minNodes) {
    this.gossip = gossip;
    this.records = records;
    this.minNodes = minNodes;
  }

  /** Throws a {@link ReplicationException} unless the node has caught up. For the writer. */
  public void check(WriteBatch batch) {
    Optional<String> awaited = awaited(batch);
    if (awaited.isPresent()) {
      throw new ReplicationException(
          "This node is new, was restored or has started without a peer, and cannot check atLeast until it has caught up with %s. Try again later, or remove a peer that is gone for good"
              .formatted(awaited.get()));
    }
  }

  /** Records that the node has caught up, once it has. Call it about once a second. */
  public void tick(Writes writer) {
    if (!writer.state().current().equals(recorded) && writer.status().writable()) {
      // After a failure, the next tick tries again.
      var _ =
          writer
              .submit(Operation.local(this::record), 0)
              .thenAccept(origin -> origin.ifPresent(done -> recorded = done));
    }
  }

  /** Stages the record if it is due, and returns the origin that has caught up. */
  private Optional<Origin> record(WriteBatch batch) {
    if (awaited(batch).isPresent()) {
      return Optional.empty();
    }
    if (!hasRecord(batch.current())) {
      batch.attach(new LocalRecord(RECORD, batch.current().toString()));
    }
    return Optional.of(batch.current());
  }

  /**
   * Names whom the node has yet to catch up with; empty if nobody. That result is remembered for
   * the incarnation, so a peer that joins later does not block floors again.
   */
  private Optional<String> awaited(WriteBatch batch) {
    Origin current = batch.current();
    if (current.equals(caughtUp)) {
      return Optional.empty();
    }
    Optional<String> awaited = hasRecord(current) ? Optional.empty() : awaitedPeers(batch);
    if (awaited.isEmpty()) {
      caughtUp = current;
    }
    return awaited;
  }

  private boolean hasRecord(Origin origin) {
    return records.read(RECORD).equals(Optional.of(origin.toString()));
  }

  private Optional<String> awaitedPeers(WriteBatch batch) {
    RetentionPeers peers = gossip.retention();
    List<String> missing =
        gossip.peers().stream()
            .filter(
                peer -> peer.state() != Peer.State.REMOVED && (peer.expected() || peer.member()))
            // Until a peer has reported, it may know of nodes that this one has never met.
            .filter(peer -> !peers.isRegistered(peer.node()) || peer.report().isEmpty())
            .map(Peer::node)
            .toList();
    if (!missing.isEmpty()) {
      return Optional.of(String.join(", ", missing));
    }
    // Reports alone are not enough. A peer may know nodes that this one does not, or an import may
    // be under way. A database can also lose commits under a running node, whose peers have all
    // reported before, so the node must have all that they hold of its earlier incarnations.
    boolean incomplete =
        peers.hasUnknownNodes(minNodes)
            || gossip.status().importing()
            || gossip.status().lacksOwn(batch.result());
    return incomplete ? Optional.of("all of its peers") : Optional.empty();
  }
}
