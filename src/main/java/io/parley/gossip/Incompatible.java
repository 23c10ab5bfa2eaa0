package io.parley.gossip;

/**
 * A member that shares no protocol version with this node, or is too old for the data here.
 *
 * @param needed the version that the data needs; 0 if no version is shared
 */
public record Incompatible(
    String node, ProtocolVersions theirs, ProtocolVersions ours, int needed) {
  /** A member that shares no version. */
  public Incompatible(String node, ProtocolVersions theirs, ProtocolVersions ours) {
    this(node, theirs, ours, 0);
  }

  /** A description for people to read. */
  @Override
  public String toString() {
    if (needed > 0) {
      return "%s speaks version %s and cannot catch up, because the data needs version %d; upgrade it"
          .formatted(node, theirs, needed);
    }
    return "%s speaks version %s, this node %s, and they exchange nothing"
        .formatted(node, theirs, ours);
  }
}
