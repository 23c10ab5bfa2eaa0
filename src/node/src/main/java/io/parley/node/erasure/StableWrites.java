package io.parley.node.erasure;

import io.parley.crdt.VersionVector;
import io.parley.gossip.RetentionPeers;
import io.parley.node.writer.Reports;
import io.parley.node.writer.Writer;
import io.parley.node.writer.Writes;
import java.util.function.IntSupplier;

/**
 * Says which writes are <b>stable</b>: every node has the write, and this node has everything that
 * the others wrote before they received it. So nothing concurrent with a stable write can still
 * arrive.
 */
public interface StableWrites {
  /** The result may lag, but never runs ahead. */
  VersionVector get();

  /** Asks for a newer result, without waiting. */
  default void refresh() {}

  /** For a node without threads, whose status is always current. */
  static StableWrites reportedBy(Writes writer, IntSupplier minNodes) {
    return () -> new Reports(writer.status(), minNodes).stable();
  }

  /** For a server, where only the writer's thread may ask gossip. */
  static StableWrites askedOf(Writer writer, IntSupplier minNodes) {
    return new StableWrites() {
      private volatile VersionVector stable = VersionVector.EMPTY;

      @Override
      public VersionVector get() {
        return stable;
      }

      @Override
      public void refresh() {
        writer.tell(
            gossip -> {
              RetentionPeers peers = gossip.retention();
              stable = peers.hasUnknownNodes(minNodes) ? VersionVector.EMPTY : peers.stable();
            });
      }
    };
  }
}
