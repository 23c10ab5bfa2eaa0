package io.parley.api.stream;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The ids of a watch's events. An id says up to where the client has all changes. Values are read
 * later than that position and may be newer, so it also says up to where they may reach. Those
 * versions stand under an alias of their origin, which earlier releases skip as unknown.
 */
@NullMarked
final class WatchIds {
  private WatchIds() {}

  /**
   * @param position the client has every change up to here
   * @param shown covers every value that the client has
   */
  static VersionVector of(VersionVector position, VersionVector shown) {
    VersionVector id = position;
    for (Map.Entry<Origin, Long> ahead : shown.above(position).entrySet()) {
      id = id.with(alias(ahead.getKey()), ahead.getValue());
    }
    return id;
  }

  /** Where to resume; empty if the client may have a value whose write is not here. */
  static Optional<VersionVector> position(VersionVector id, VersionVector here) {
    Map<Origin, Long> position = new HashMap<>(id.asMap());
    for (Map.Entry<Origin, Long> unknown : id.above(here).entrySet()) {
      if (here.get(alias(unknown.getKey())) < unknown.getValue()) {
        return Optional.empty();
      }
      position.remove(unknown.getKey());
    }
    return position.isEmpty() ? Optional.empty() : Optional.of(VersionVector.of(position));
  }

  /** Its own inverse. Incarnations are random, so no real origin has this one. */
  private static Origin alias(Origin origin) {
    return new Origin(origin.node(), origin.incarnation() ^ Long.MAX_VALUE);
  }
}
