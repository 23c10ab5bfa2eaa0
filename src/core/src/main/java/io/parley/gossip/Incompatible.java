package io.parley.gossip;

/**
 * A node that the transport reaches, but that speaks another version of the {@link Protocol}.
 *
 * @param protocol the version that it has stated; 0 if it has stated none
 */
public record Incompatible(String node, int protocol) {
  /** A description for people to read. */
  @Override
  public String toString() {
    return "%s speaks version %d and this node %d, so they exchange nothing. Both accept writes, and merge them once you have upgraded %s"
        .formatted(
            node, protocol, Protocol.VERSION, protocol < Protocol.VERSION ? node : "this node");
  }
}
