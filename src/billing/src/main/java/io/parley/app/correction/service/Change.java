package io.parley.app.correction.service;

import io.parley.node.state.Value;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request to correct one event.
 *
 * @param event the event to void or replace
 * @param reason the user's explanation, which is stored with the correction
 * @param keepsKey whether the replacement takes the event's current key in place of {@code key}
 * @param key the replacement's key; null for none
 * @param replacement makes the new payload; null for a void. It is a function of the event's media
 *     type, because a request need not name one, and the event has not been found yet when the
 *     request is parsed
 */
public record Change(
    EventName event,
    String reason,
    boolean keepsKey,
    @Nullable String key,
    @Nullable Function<String, Value> replacement) {
  /** Null for a void. */
  @Nullable Value valueFor(Event found) {
    return replacement == null ? null : replacement.apply(found.mediaType());
  }
}
