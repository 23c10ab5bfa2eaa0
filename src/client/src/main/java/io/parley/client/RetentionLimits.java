package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How much of a stream to keep. The oldest entries expire when any limit is exceeded.
 *
 * @param age the greatest age of an entry
 * @param entries the greatest number of entries
 * @param bytes the greatest total size of their payloads
 * @since 1.0.0
 */
public record RetentionLimits(Optional<Duration> age, OptionalLong entries, OptionalLong bytes) {
  /** Keeps everything for ever. */
  public static final RetentionLimits NONE =
      new RetentionLimits(Optional.empty(), OptionalLong.empty(), OptionalLong.empty());

  /** Limits only the age. */
  public static RetentionLimits ofAge(Duration max) {
    return NONE.withAge(max);
  }

  /** These limits, with this one for the age. */
  public RetentionLimits withAge(Duration max) {
    return new RetentionLimits(Optional.of(max), entries, bytes);
  }

  /** Limits only the number of entries. */
  public static RetentionLimits ofEntries(long max) {
    return NONE.withEntries(max);
  }

  /** These limits, with this one for the number of entries. */
  public RetentionLimits withEntries(long max) {
    return new RetentionLimits(age, OptionalLong.of(max), bytes);
  }

  /** Limits only the size. */
  public static RetentionLimits ofBytes(long max) {
    return NONE.withBytes(max);
  }

  /** These limits, with this one for the size. */
  public RetentionLimits withBytes(long max) {
    return new RetentionLimits(age, entries, OptionalLong.of(max));
  }

  static RetentionLimits of(JsonObject limits) {
    return new RetentionLimits(
        limits.find("age").map(Duration::parse),
        limits.findNumber("entries"),
        limits.findNumber("bytes"));
  }

  /** A merge patch that also removes the limits that are not set. */
  String patch() {
    return "{\"age\":%s,\"entries\":%s,\"bytes\":%s}"
        .formatted(
            age.map(Duration::toString).map(Json::quoted).orElse("null"),
            json(entries),
            json(bytes));
  }

  private static String json(OptionalLong limit) {
    return limit.isPresent() ? Long.toString(limit.getAsLong()) : "null";
  }
}
