package io.parley.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.wipe.StoredResponses;
import io.parley.replica.Attachment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * The answer to a write with an idempotency key, or to the last one of a lane, kept for retries:
 * the range of entries that it appended, or else its response.
 *
 * @param key the key or the lane's name, of at most {@link #MAX_KEY_CHARS} characters
 * @param request a hash of the request, to detect a different request under the same key
 * @param origin who wrote the entries
 * @param first the sequence of the first entry
 * @param count the number of entries, from 1
 * @param timestamp the timestamp of the first entry
 * @param createdMicros when it was answered, by this node's clock
 * @param response empty for an append; if present, the range means nothing
 * @param number the request's number in its lane; 0 for a key
 */
public record IdempotentAnswer(
    String key,
    Hash request,
    Origin origin,
    long first,
    long count,
    long timestamp,
    long createdMicros,
    String response,
    long number)
    implements Attachment {

  /** Fits an index key on every supported database. Clients send UUIDs of 36 characters. */
  public static final int MAX_KEY_CHARS = 255;

  /** About the size of a row and its index entries, without the {@link #content}. */
  static final int ROW_BYTES = 200;

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public IdempotentAnswer {
    Objects.requireNonNull(request, "request");
    Objects.requireNonNull(origin, "origin");
    if (key.isEmpty() || key.length() > MAX_KEY_CHARS) {
      throw new IllegalArgumentException(
          "idempotency key: got " + key.length() + " characters, want 1 to " + MAX_KEY_CHARS);
    }
    if (first < 0) {
      throw new IllegalArgumentException("first: got " + first + ", want >= 0");
    }
    if (count < 1) {
      throw new IllegalArgumentException("count: got " + count + ", want >= 1");
    }
  }

  /** The answer under a key. */
  public IdempotentAnswer(
      String key,
      Hash request,
      Origin origin,
      long first,
      long count,
      long timestamp,
      long createdMicros,
      String response) {
    this(key, request, origin, first, count, timestamp, createdMicros, response, 0);
  }

  /** The answer to an append. */
  public IdempotentAnswer(
      String key,
      Hash request,
      Origin origin,
      long first,
      long count,
      long timestamp,
      long createdMicros) {
    this(key, request, origin, first, count, timestamp, createdMicros, "");
  }

  /** Reads a stored answer; see {@link #content}. */
  static IdempotentAnswer stored(
      String key,
      byte[] content,
      Origin origin,
      long first,
      long count,
      long timestamp,
      long createdMicros) {
    int start = Math.min(StoredResponses.offset(key), content.length);
    return new IdempotentAnswer(
        key,
        Hash.of(Arrays.copyOf(content, Math.min(Hash.SIZE, content.length))),
        origin,
        first,
        count,
        timestamp,
        createdMicros,
        new String(content, start, content.length - start, UTF_8),
        start == Hash.SIZE + Long.BYTES ? ByteBuffer.wrap(content).getLong(Hash.SIZE) : 0);
  }

  /** This answer as the one to a request of a lane. */
  public IdempotentAnswer numbered(long inLane) {
    return new IdempotentAnswer(
        key, request, origin, first, count, timestamp, createdMicros, response, inLane);
  }

  /**
   * The request's hash, its number if it is in a lane, and the response. They share a column,
   * because H2 copies a whole table to add one.
   */
  byte[] content() {
    byte[] text = response.getBytes(UTF_8);
    ByteBuffer content =
        ByteBuffer.allocate(StoredResponses.offset(key) + text.length).put(request.bytes());
    if (StoredResponses.isLane(key)) {
      content.putLong(number);
    }
    return content.put(text).array();
  }

  /** The size with which it counts towards the node's limit. */
  public long storedBytes() {
    return (long) ROW_BYTES + StoredResponses.offset(key) + response.getBytes(UTF_8).length;
  }

  @Override
  public int weight() {
    return response.length();
  }

  /** The sequence of the last entry. */
  public long last() {
    return first + count - 1;
  }
}
