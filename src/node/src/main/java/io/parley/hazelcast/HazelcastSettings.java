package io.parley.hazelcast;

import io.parley.concurrent.QueueBounds;
import io.parley.crdt.Origin;
import java.util.List;
import java.util.Objects;

/**
 * The settings of a node's Hazelcast member. The cluster name and the message size limit must be
 * the same on all nodes.
 *
 * @param nodeId this node's id; members tell it to one another
 * @param clusterName only members of one name find each other
 * @param bindAddress an IP address (or a host's name) of this machine; the member listens only
 *     there
 * @param port 1 to 65535
 * @param advertised host:port at which others reach this member, where that differs from the bind
 *     address (address translation, containers); empty: the same
 * @param members host:port of the others; this one's own may be among them
 * @param maxMessageBytes the largest message to send or accept
 * @param outbox bounds of the send queue
 * @param inbox bounds of the receive queue
 * @param httpAddress where clients reach this node's API; members tell it to one another. Empty:
 *     unknown
 */
public record HazelcastSettings(
    String nodeId,
    String clusterName,
    String bindAddress,
    int port,
    String advertised,
    List<String> members,
    int maxMessageBytes,
    QueueBounds outbox,
    QueueBounds inbox,
    String httpAddress) {
  /** For a member that advertises no API. */
  public HazelcastSettings(
      String nodeId,
      String clusterName,
      String bindAddress,
      int port,
      String advertised,
      List<String> members,
      int maxMessageBytes,
      QueueBounds outbox,
      QueueBounds inbox) {
    this(
        nodeId,
        clusterName,
        bindAddress,
        port,
        advertised,
        members,
        maxMessageBytes,
        outbox,
        inbox,
        "");
  }

  /** Refuses nulls and values out of bounds. */
  public HazelcastSettings {
    Origin.requireNodeId(nodeId);
    requireText("cluster name", clusterName);
    requireText("bind address", bindAddress);
    Objects.requireNonNull(advertised, "advertised");
    members = List.copyOf(members);
    Objects.requireNonNull(outbox, "outbox");
    Objects.requireNonNull(inbox, "inbox");
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port: got " + port + ", want 1 to 65535");
    }
    if (maxMessageBytes < 1) {
      throw new IllegalArgumentException("maxMessageBytes: got " + maxMessageBytes + ", want >= 1");
    }
  }

  /**
   * Whether the configured members refer to no node but this one. It resolves their names in DNS.
   */
  public boolean isAlone() {
    MemberAddresses addresses = new MemberAddresses(this);
    // getMembers resolves the names, which nodes() needs. Names without an address may be other
    // nodes.
    return addresses.getMembers().isEmpty() ? members.isEmpty() : addresses.nodes() == 1;
  }

  private static void requireText(String what, String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException(what + ": got \"" + text + "\", want some text");
    }
  }
}
