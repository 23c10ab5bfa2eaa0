package io.parley.client;

import io.parley.client.internal.json.JsonbCodec;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Converts an application's values to bytes and back. Thread-safe.
 *
 * @param <T> the values
 * @since 1.0.0
 */
public interface Codec<T> {
  /** The media type, such as {@code application/json}. */
  String mediaType();

  /** The bytes of a value. */
  byte[] encode(T value);

  /** Decodes a value. May throw any exception for bytes that this codec did not write. */
  T decode(byte[] bytes);

  /** Text, in UTF-8. */
  static Codec<String> text() {
    return of(
        "text/plain;charset=utf-8",
        text -> text.getBytes(StandardCharsets.UTF_8),
        bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  /** JSON that is already serialized, as text. */
  static Codec<String> json() {
    return of("application/json", text()::encode, text()::decode);
  }

  /**
   * Objects of a public class or record as JSON, using the application's JSON-B provider.
   *
   * <p>A write fails with an {@link IllegalArgumentException} that names the cause if the object
   * would not come back as it is, as with a private field without a getter, or a final list. Fields
   * that are {@code transient} or have {@code @JsonbTransient} are left out. JSON-B ignores the
   * exclusions of other libraries, such as Jackson's {@code @JsonIgnore}, so a write is also
   * refused if it would store such a property.
   *
   * <p>An event may be of a class that JSON-B can only write, but the value of a register or a map
   * may not.
   *
   * @throws IllegalStateException if there is no provider
   * @see #json(JsonType)
   */
  static <T> Codec<T> json(Class<T> type) {
    try {
      return new JsonbCodec<>(type, type.getClassLoader());
    } catch (NoClassDefFoundError | ExceptionInInitializerError e) {
      throw noProvider("Codec.json(Class)", e);
    }
  }

  /**
   * As {@link #json(Class)}, for a generic type such as a list or a map.
   *
   * <pre>{@code
   * Codec<Map<String, Integer>> counts = Codec.json(new JsonType<Map<String, Integer>>() {});
   * }</pre>
   *
   * @throws IllegalStateException if there is no JSON-B provider
   * @since 1.2.0
   */
  static <T> Codec<T> json(JsonType<T> type) {
    try {
      return new JsonbCodec<>(type.type(), type.loader());
    } catch (NoClassDefFoundError | ExceptionInInitializerError e) {
      throw noProvider("Codec.json(JsonType)", e);
    }
  }

  private static IllegalStateException noProvider(String method, LinkageError cause) {
    return new IllegalStateException(
        method + " needs a JSON-B provider: add org.eclipse:yasson to the class path", cause);
  }

  /** Whole numbers, as JSON. */
  static Codec<Long> longs() {
    return of(
        "application/json",
        number -> number.toString().getBytes(StandardCharsets.UTF_8),
        bytes -> Long.valueOf(new String(bytes, StandardCharsets.UTF_8).strip()));
  }

  /** Any bytes. */
  static Codec<byte[]> bytes() {
    return of("application/octet-stream", byte[]::clone, byte[]::clone);
  }

  /** A codec made of two functions. */
  static <T> Codec<T> of(String mediaType, Function<T, byte[]> encode, Function<byte[], T> decode) {
    return new Codec<>() {
      @Override
      public String mediaType() {
        return mediaType;
      }

      @Override
      public byte[] encode(T value) {
        return encode.apply(value);
      }

      @Override
      public T decode(byte[] bytes) {
        return decode.apply(bytes);
      }
    };
  }
}
