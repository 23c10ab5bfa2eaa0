package io.parley.app.erasure.service;

import io.parley.replica.EntryAttributes;
import io.parley.replica.internal.StatementStreams;
import org.jspecify.annotations.Nullable;

/**
 * A request to erase a key.
 *
 * @param stream null: in all streams that allow it
 * @param mentions whether to erase also what has the key as a view's key or as a field's value
 */
public record KeyRequest(String key, @Nullable String stream, boolean mentions) {
  /**
   * Whether only a view can have this key, because an entry's own key has no control characters.
   */
  boolean isViewKeyOnly() {
    return key.chars().anyMatch(Character::isISOControl);
  }

  /** Refuses a key that the request cannot find anywhere. */
  void check() {
    boolean readsViews = mentions || (stream != null && StatementStreams.includes(stream));
    EntryAttributes.check("key", readsViews ? key.replaceAll("\\p{Cc}", "?") : key);
  }
}
