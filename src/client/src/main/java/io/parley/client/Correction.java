package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Who has voided or replaced an event, and why. Once it is erased or has expired, only its id,
 * stream and time are left. Two are equal if their ids are. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class Correction {
  private final JsonObject entry;
  private final JsonObject details;

  Correction(JsonObject entry) {
    this.entry = entry;
    this.details = entry.object("correction");
  }

  /** Its own entry, for which you can fetch a receipt. */
  public Appended id() {
    return Appended.of(entry, false);
  }

  /** The event's stream. */
  public String stream() {
    return entry.text("stream");
  }

  /** The replacement's key; for a void, the one that the event had. */
  public Optional<String> key() {
    return entry.findText("key");
  }

  /** When it was made, at a site if it comes from one. */
  public Instant time() {
    return details.findText("time").map(Instant::parse).orElseGet(() -> id().timestamp());
  }

  /** The user who has made it. */
  public Optional<String> by() {
    return details.findText("by");
  }

  /** Why it was made. */
  public Optional<String> reason() {
    return details.findText("reason");
  }

  /** Whether it leaves no replacement, which is also so once its body is gone. */
  public boolean isVoid() {
    return !details.has("void") || details.isTrue("void");
  }

  /** The origin of the event's own entry, in the cluster at which it was corrected. */
  public Optional<String> originalOrigin() {
    return details.object("corrects").findText("origin");
  }

  /** The sequence of that entry. */
  public OptionalLong originalSequence() {
    return details.object("corrects").findNumber("sequence");
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Correction that && id().equals(that.id());
  }

  @Override
  public int hashCode() {
    return id().hashCode();
  }

  @Override
  public String toString() {
    return "Correction[stream=%s, void=%s, by=%s, reason=%s]"
        .formatted(stream(), isVoid(), by().orElse(""), reason().orElse(""));
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Appended getId() {
    return id();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public String getStream() {
    return stream();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getKey() {
    return key();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Instant getTime() {
    return time();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getBy() {
    return by();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getReason() {
    return reason();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public Optional<String> getOriginalOrigin() {
    return originalOrigin();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public OptionalLong getOriginalSequence() {
    return originalSequence();
  }
}
