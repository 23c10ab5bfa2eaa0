package io.parley.app.erasure.service;

import io.parley.replica.EntryAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A request to erase a key.
 *
 * @param stream the stream in which to erase; null for all streams that allow erasure
 * @param mentions false keeps the {@link Mentions}, and true also takes those within longer texts.
 *     Null takes the others
 */
public record KeyRequest(String key, @Nullable String stream, @Nullable Boolean mentions) {
  /** Refuses a key that the request cannot find anywhere. */
  public KeyRequest {
    EntryAttributes.check("key", key.replaceAll("\\p{Cc}", "?"));
  }

  public boolean keepsMentions() {
    return Boolean.FALSE.equals(mentions);
  }

  public boolean asksForMentions() {
    return Boolean.TRUE.equals(mentions);
  }

  /** Whether only a payload can have this key, as an entry's own key has no control characters. */
  boolean isViewKeyOnly() {
    return key.chars().anyMatch(Character::isISOControl);
  }
}
