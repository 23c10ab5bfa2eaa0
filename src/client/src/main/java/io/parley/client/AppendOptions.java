package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.operation.Append;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How one entry is appended. Immutable: start with {@link #DEFAULT}.
 *
 * @since 1.0.0
 */
public final class AppendOptions {
  /** Appends as the {@link EventLog} does without options. */
  public static final AppendOptions DEFAULT = new AppendOptions(null, null, null, null, false);

  private final @Nullable String key;
  private final @Nullable EntryIdentity identity;
  private final @Nullable String idempotencyKey;
  private final @Nullable ReplicationLevel level;
  private final boolean atLeastOnce;

  private AppendOptions(
      @Nullable String key,
      @Nullable EntryIdentity identity,
      @Nullable String idempotencyKey,
      @Nullable ReplicationLevel level,
      boolean atLeastOnce) {
    this.key = key;
    this.identity = identity;
    this.idempotencyKey = idempotencyKey;
    this.level = level;
    this.atLeastOnce = atLeastOnce;
  }

  /**
   * Sets the key by which readers find the entry, such as a customer's number: 1 to 512 characters.
   * Many entries may share it.
   */
  public AppendOptions withKey(String key) {
    return new AppendOptions(
        Arguments.attribute("key", key), identity, idempotencyKey, level, atLeastOnce);
  }

  /**
   * Identifies the entry within its stream: 1 to 512 characters. Any node that knows the id returns
   * the first entry as a {@link Appended#duplicate}, and refuses other content.
   */
  public AppendOptions withId(String id) {
    return with(new EntryIdentity(Optional.of(Arguments.attribute("id", id)), Optional.empty(), 0));
  }

  /**
   * An alternative to {@link #withId} for a producer that numbers its entries from 1, across all
   * streams. {@link Parley#source} tells it where to resume.
   */
  public AppendOptions withSource(String source, long sequence) {
    if (sequence < 1) {
      throw new IllegalArgumentException("sequence: got " + sequence + ", want 1 or more");
    }
    return with(
        new EntryIdentity(
            Optional.empty(), Optional.of(Arguments.attribute("source", source)), sequence));
  }

  private AppendOptions with(EntryIdentity other) {
    if (identity != null && identity.id().isPresent() != other.id().isPresent()) {
      throw new IllegalArgumentException("identity: got an id and a source, want one of them");
    }
    return new AppendOptions(key, other, idempotencyKey, level, atLeastOnce);
  }

  /**
   * Uses the application's own idempotency key, 1 to 200 printable ASCII characters. For a day, the
   * same node repeats its first response to an append with it, even after this process has ended.
   * Other nodes do not know it, so the append ends unconfirmed if its node fails. Prefer {@link
   * #withId}.
   */
  public AppendOptions withIdempotencyKey(String idempotencyKey) {
    return new AppendOptions(
        key,
        identity,
        Objects.requireNonNull(idempotencyKey, "idempotencyKey"),
        level,
        atLeastOnce);
  }

  /** Uses this replication level instead of the log's. */
  public AppendOptions withLevel(ReplicationLevel level) {
    return new AppendOptions(
        key, identity, idempotencyKey, Objects.requireNonNull(level, "level"), atLeastOnce);
  }

  /** Prefers a duplicate to an unknown outcome; see {@link EventLog#atLeastOnce}. */
  public AppendOptions atLeastOnce() {
    return new AppendOptions(key, identity, idempotencyKey, level, true);
  }

  /** Refuses the options that apply only to an append that is sent by itself. */
  AppendOptions requireOnlyAttributes(String place) {
    if (idempotencyKey != null || level != null || atLeastOnce) {
      throw new IllegalArgumentException(
          "options: got an idempotency key, a level or atLeastOnce, want only key, id or source in "
              + place);
    }
    return this;
  }

  /** The append of this payload with these options. */
  Append append(String stream, String mediaType, byte[] bytes) {
    return new Append(
        stream,
        mediaType,
        bytes,
        Optional.ofNullable(key),
        identity(),
        Optional.ofNullable(idempotencyKey));
  }

  Optional<EntryIdentity> identity() {
    return Optional.ofNullable(identity);
  }

  Optional<ReplicationLevel> level() {
    return Optional.ofNullable(level);
  }

  boolean isAtLeastOnce() {
    return atLeastOnce;
  }
}
