package io.parley.client;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How one entry is appended. Immutable: start with {@link #DEFAULT}. */
public final class AppendOptions {
  /** Appends as the {@link EventLog} does without options. */
  public static final AppendOptions DEFAULT = new AppendOptions(null, null, false);

  private final @Nullable String idempotencyKey;
  private final @Nullable ReplicationLevel level;
  private final boolean atLeastOnce;

  private AppendOptions(
      @Nullable String idempotencyKey, @Nullable ReplicationLevel level, boolean atLeastOnce) {
    this.idempotencyKey = idempotencyKey;
    this.level = level;
    this.atLeastOnce = atLeastOnce;
  }

  /**
   * Uses the application's own key, 1 to 200 printable ASCII characters. For a day, the same node
   * repeats its first response to an append with this key, even after this process has ended. Other
   * nodes do not know the key.
   */
  public AppendOptions withIdempotencyKey(String key) {
    return new AppendOptions(Objects.requireNonNull(key, "key"), level, atLeastOnce);
  }

  /** Uses this replication level instead of the log's. */
  public AppendOptions withLevel(ReplicationLevel level) {
    return new AppendOptions(idempotencyKey, Objects.requireNonNull(level, "level"), atLeastOnce);
  }

  /** Prefers a duplicate to waiting for an unreachable node; see {@link EventLog#atLeastOnce}. */
  public AppendOptions atLeastOnce() {
    return new AppendOptions(idempotencyKey, level, true);
  }

  Optional<String> idempotencyKey() {
    return Optional.ofNullable(idempotencyKey);
  }

  Optional<ReplicationLevel> level() {
    return Optional.ofNullable(level);
  }

  boolean isAtLeastOnce() {
    return atLeastOnce;
  }
}
