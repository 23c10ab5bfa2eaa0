package io.parley.client;

import java.util.concurrent.CompletableFuture;

/**
 * A stream whose entries all hold one type. Immutable.
 *
 * @param <T> the values
 * @since 1.1.0
 */
public final class TypedStream<T> {
  private final EventLog log;
  private final Codec<T> codec;

  TypedStream(EventLog log, Codec<T> codec) {
    this.log = log;
    this.codec = codec;
  }

  /** The same stream without a type, to read, consume or correct it. */
  public EventLog log() {
    return log;
  }

  /** Converts its values. */
  public Codec<T> codec() {
    return codec;
  }

  /** As {@link EventLog#append(Object, Codec)}. */
  public Appended append(T value) {
    return log.append(value, codec);
  }

  /** Appends a value with a key, an identity or other options. */
  public Appended append(T value, AppendOptions options) {
    return log.append(value, codec, options);
  }

  /**
   * As {@link #append(Object)}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Appended> appendAsync(T value) {
    return log.appendAsync(value, codec);
  }

  /** As {@link #append(Object, AppendOptions)}, without waiting. */
  public CompletableFuture<Appended> appendAsync(T value, AppendOptions options) {
    return log.appendAsync(value, codec, options);
  }

  /** As {@link Entry#as}. */
  public T valueOf(Entry entry) {
    return entry.as(codec);
  }
}
