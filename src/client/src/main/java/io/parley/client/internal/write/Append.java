package io.parley.client.internal.write;

import io.parley.client.EntryIdentity;
import io.parley.client.internal.Arguments;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/** An entry to append, and its line in a batch. */
public record Append(
    String stream,
    String mediaType,
    byte[] bytes,
    Optional<String> key,
    Optional<EntryIdentity> identity,
    Optional<String> idempotencyKey) {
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

  /**
   * Encodes the append, and chooses how a node is to recognize its retry. Unless it has an identity
   * or an idempotency key, it gets a random id, which every node recognizes.
   *
   * @param atLeastOnce whether a node that does not know its key may get a retry
   */
  public Write write(boolean atLeastOnce) {
    if (idempotencyKey.isPresent() && !hasIdentity()) {
      // A random id would make the application's own retry a different request.
      return Write.of(
          json(), atLeastOnce ? Line.Repetition.AT_LEAST_ONCE : Line.Repetition.OWN_KEY);
    }
    return Write.of(identified(newId()).json(), Line.Repetition.IDENTITY);
  }

  public String json() {
    return "{\"op\":\"append\","
        + payload()
        + ",\"mediaType\":"
        + Json.quoted(mediaType)
        // In a batch line, "key" is the idempotency key, and "entryKey" is the entry's key.
        + member("key", idempotencyKey)
        + member("stream", Optional.of(stream).filter(name -> !name.equals(DEFAULT_STREAM)))
        + member("entryKey", key)
        + member("id", identity.flatMap(EntryIdentity::id))
        + member("source", identity.flatMap(EntryIdentity::source))
        + identity
            .filter(it -> it.sequence() > 0)
            .map(it -> ",\"sourceSequence\":" + it.sequence())
            .orElse("")
        + "}";
  }

  private static String member(String name, Optional<String> value) {
    return value.map(text -> ",\"" + name + "\":" + Json.quoted(text)).orElse("");
  }

  /** Encodes the payload as text if possible, because text is shorter than Base64. */
  private String payload() {
    String text = new String(bytes, StandardCharsets.UTF_8);
    // The node writes text in the charset that the media type names.
    return JsonObject.charset(mediaType).equals(StandardCharsets.UTF_8.name())
            && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
        ? "\"text\":" + Json.quoted(text)
        : "\"base64\":\"" + Base64.getEncoder().encodeToString(bytes) + "\"";
  }
}
