package io.parley.app.correction.service;

import io.parley.crdt.Origin;
import io.parley.replica.Identity;
import org.jspecify.annotations.Nullable;

/** How a request names an event within its stream. */
public sealed interface EventName {
  /** Names the event by the origin and sequence of its own entry, or of any of its corrections. */
  record ByPlace(Origin origin, long sequence) implements EventName {}

  /**
   * The identity under which the event was appended.
   *
   * @param site where it was appended; null for this cluster
   * @param orAnySite whether the sites' events are searched if this cluster has no such event
   */
  record ByIdentity(Identity identity, @Nullable String site, boolean orAnySite)
      implements EventName {}
}
