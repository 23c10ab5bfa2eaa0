package io.parley.node;

import io.parley.gossip.Gossip;
import io.parley.hazelcast.MembershipObserver;
import io.parley.node.admin.PeerRegistry;
import io.parley.node.writer.Writer;
import java.util.function.Consumer;

/** Passes membership changes to the writer, because only the writer may touch the protocol. */
final class Membership implements MembershipObserver {
  private static final System.Logger LOG = System.getLogger(Membership.class.getName());

  private final Writer writer;
  private final PeerRegistry peers;
  private final Runnable departed;

  /**
   * @param departed runs once the writer's status shows that a node has left
   */
  Membership(Writer writer, PeerRegistry peers, Runnable departed) {
    this.departed = departed;
    this.writer = writer;
    this.peers = peers;
  }

  @Override
  public void nodeUp(String node, String address) {
    tell(gossip -> peers.up(gossip, node, address));
  }

  @Override
  public void nodeIncompatible(String node, String address, int protocol) {
    tell(gossip -> peers.incompatible(gossip, node, address, protocol));
    afterDeparture();
  }

  @Override
  public void nodeDown(String node) {
    tell(gossip -> peers.down(gossip, node));
    afterDeparture();
  }

  private void afterDeparture() {
    // This request does nothing, but the writer runs it after the change, and refreshes its
    // status before it answers. So the callback sees that the node has left.
    var _ = writer.control(gossip -> true).thenRun(departed);
  }

  @Override
  public void duplicateNodeId(String node, String address) {
    LOG.log(
        System.Logger.Level.ERROR,
        "parley.node-id: got {0} a second time, from {1}; want one member for each id."
            + " The default is the host name, so give each node of a host its own id",
        node,
        address);
  }

  @Override
  public void secondOfItsId(boolean second) {
    tell(gossip -> gossip.duplicate(second));
  }

  private void tell(Consumer<Gossip> change) {
    writer.tell(change);
  }
}
