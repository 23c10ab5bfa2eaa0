package io.parley.gossip;

/**
 * Port: carries messages, best effort. Never throws, and blocks only rarely and briefly; what
 * cannot be sent is dropped and counted.
 */
public interface Transport {
  /** Sends a message to one node. */
  void send(String node, Message message);

  /** Sends a push to all other nodes. */
  void broadcast(PushMessage message);

  /** Reports that a node sends too many messages. The transport may briefly drop them unread. */
  default void ignore(String node) {}
}
