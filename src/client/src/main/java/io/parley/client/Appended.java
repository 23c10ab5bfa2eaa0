package io.parley.client;

import io.parley.client.internal.http.ResultJson;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Result;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an entry. Two are equal if they name the same entry, whatever their flags are.
 *
 * @param origin the node and its incarnation
 * @param sequence its number there, from 0
 * @param timestamp when it was written, in the order of the log
 * @param duplicate whether the node already knew the id or source sequence that the application
 *     gave, and so returned the first entry
 * @param erased whether that first entry is erased, so that the event counts nowhere. To bring it
 *     back, {@linkplain LoggedEvent#replace replace} it
 * @since 1.0.0
 */
public record Appended(
    String origin, long sequence, Instant timestamp, boolean duplicate, boolean erased) {
  /** Not erased. */
  public Appended(String origin, long sequence, Instant timestamp, boolean duplicate) {
    this(origin, sequence, timestamp, duplicate, false);
  }

  /** Not a duplicate. */
  public Appended(String origin, long sequence, Instant timestamp) {
    this(origin, sequence, timestamp, false);
  }

  /**
   * @param ownIdentity whether the application gave the identity. Otherwise a duplicate is only the
   *     client's retry
   */
  static Appended of(JsonObject entry, boolean ownIdentity) {
    return new Result.EntryAppended(ResultJson.appended(entry)).shown(ownIdentity);
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof Appended that
        && Objects.equals(origin, that.origin)
        && sequence == that.sequence
        && Objects.equals(timestamp, that.timestamp);
  }

  @Override
  public final int hashCode() {
    return Objects.hash(origin, sequence, timestamp);
  }
}
