package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;

/**
 * Where an appended entry is.
 *
 * @param timestamp microseconds since the epoch
 * @param duplicate whether its identity was known, so that this is the first entry with it
 * @param erased whether that first entry was erased, so that the event counts nowhere
 */
public record Appended(
    Origin origin, long sequence, long timestamp, boolean duplicate, boolean erased) {
  /** An entry that is not known to be erased. */
  public Appended(Origin origin, long sequence, long timestamp, boolean duplicate) {
    this(origin, sequence, timestamp, duplicate, false);
  }

  static Appended of(Entry entry, boolean duplicate, boolean erased) {
    return new Appended(entry.origin(), entry.sequence(), entry.timestamp(), duplicate, erased);
  }
}
