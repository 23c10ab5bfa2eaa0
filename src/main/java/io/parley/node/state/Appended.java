package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;

/**
 * Where an appended entry is.
 *
 * @param timestamp microseconds since the epoch
 * @param duplicate whether its identity was known, so that this is the first entry with it
 */
public record Appended(Origin origin, long sequence, long timestamp, boolean duplicate) {
  static Appended of(Entry entry, boolean duplicate) {
    return new Appended(entry.origin(), entry.sequence(), entry.timestamp(), duplicate);
  }
}
