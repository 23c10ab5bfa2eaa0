package io.parley.hazelcast;

/**
 * Learns which nodes are members when the transport starts, and of every later change.
 *
 * <p>Called by one thread at a time, in the order of the changes. The thread is Hazelcast's or the
 * one that starts the transport. Must not block. Exceptions are only logged.
 */
public interface MembershipObserver {
  /**
   * Another node joined, rejoined or changed its address.
   *
   * @param address host:port of its member
   */
  void nodeUp(String nodeId, String address);

  /**
   * As {@link #nodeUp}, for a node that speaks another protocol.
   *
   * @param protocol the version that it states; 0 if it states none
   */
  void nodeIncompatible(String nodeId, String address, int protocol);

  /** Another node is gone. */
  void nodeDown(String nodeId);

  /**
   * A member states a node id that this node, or another member, has already. One of them is
   * configured wrongly.
   *
   * @param address host:port of that member
   */
  void duplicateNodeId(String nodeId, String address);

  /** An older member now has this node's id, or no longer has it. */
  default void secondOfItsId(boolean second) {}
}
