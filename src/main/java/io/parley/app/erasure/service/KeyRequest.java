package io.parley.app.erasure.service;

import org.jspecify.annotations.Nullable;

/**
 * A request to erase a key.
 *
 * @param stream null: in all streams that allow it
 * @param mentions whether to erase also what has the key as a view's key or as a field's value
 */
public record KeyRequest(String key, @Nullable String stream, boolean mentions) {}
