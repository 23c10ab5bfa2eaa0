package io.parley.app.correction.service;

import io.parley.node.state.Value;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request to correct one event.
 *
 * @param keepsKey whether the replacement takes the event's current key in place of {@code key}
 * @param replacement makes the payload, given the event's media type; null for a void
 */
public record Change(
    EventName event,
    String reason,
    boolean keepsKey,
    @Nullable String key,
    @Nullable Function<String, Value> replacement) {}
