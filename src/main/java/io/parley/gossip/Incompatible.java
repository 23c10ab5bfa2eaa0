package io.parley.gossip;

/** A member that speaks no version of the protocol which this node speaks. */
public record Incompatible(String node, ProtocolVersions theirs, ProtocolVersions ours) {
  /** A description for people to read. */
  @Override
  public String toString() {
    return "%s speaks version %s, this node %s, and they exchange nothing"
        .formatted(node, theirs, ours);
  }
}
