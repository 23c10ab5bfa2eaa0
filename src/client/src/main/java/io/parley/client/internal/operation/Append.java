package io.parley.client.internal.operation;

import io.parley.client.EntryIdentity;
import io.parley.client.internal.Arguments;
import java.util.Optional;
import java.util.UUID;

/** An entry to append. */
public record Append(
    String stream,
    String mediaType,
    byte[] bytes,
    Optional<String> key,
    Optional<EntryIdentity> identity,
    Optional<String> idempotencyKey)
    implements Operation {
  public static final String DEFAULT_STREAM = "default";

  /** An append to the default stream that consists of its payload alone. */
  public static Append plain(String mediaType, byte[] bytes) {
    return new Append(
        DEFAULT_STREAM, mediaType, bytes, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static String newId() {
    return UUID.randomUUID().toString();
  }

  public boolean hasIdentity() {
    return identity.isPresent();
  }

  /** Whether it has no stream, key or identity, and so consists of its payload alone. */
  public boolean isPlain() {
    return stream.equals(DEFAULT_STREAM) && key.isEmpty() && !hasIdentity();
  }

  /** With this id, unless it has an identity. */
  public Append identified(String id) {
    if (hasIdentity()) {
      return this;
    }
    var given = new EntryIdentity(Optional.of(Arguments.attribute("id", id)), Optional.empty(), 0);
    return new Append(stream, mediaType, bytes, key, Optional.of(given), idempotencyKey);
  }

  public Append withIdempotencyKey(String own) {
    return new Append(stream, mediaType, bytes, key, identity, Optional.of(own));
  }
}
