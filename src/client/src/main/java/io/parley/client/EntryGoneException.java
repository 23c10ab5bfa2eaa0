package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The refusal to read an entry that has no payload, or was cut from the log. */
final class EntryGoneException extends RefusedException {
  static final String ERASED = "urn:parley:problem:erased";
  static final String EXPIRED = "urn:parley:problem:expired";
  static final String LOST = "urn:parley:problem:lost";
  private static final long serialVersionUID = 1;

  private final @Nullable String item;

  EntryGoneException(RefusedException refusal, JsonObject problem) {
    super(refusal);
    this.item = problem.find("entry").orElse(null);
  }

  /** What is left of it; empty if it was cut. */
  Optional<Entry> entry() {
    return Optional.ofNullable(item).map(Entry::of);
  }
}
