package io.parley.client;

import io.parley.client.internal.Arguments;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Declares a named state of a {@link Processor}: a map with string keys in each partition.
 * Immutable.
 *
 * @param <T> the values
 * @since 1.0.0
 */
public final class State<T> {
  private final String name;
  private final Codec<T> codec;
  private final int format;
  private final Map<Integer, Function<byte[], T>> migrations;

  private State(
      String name, Codec<T> codec, int format, Map<Integer, Function<byte[], T>> migrations) {
    if (migrations.containsKey(format)) {
      throw new IllegalArgumentException(
          "migrating: got the state's own format "
              + format
              + ", want another; call withFormat first");
    }
    this.name = name;
    this.codec = codec;
    this.format = format;
    this.migrations = Map.copyOf(migrations);
  }

  /** A state of format 1. */
  public static <T> State<T> of(String name, Codec<T> codec) {
    return new State<>(
        Arguments.name("state", name), Objects.requireNonNull(codec, "codec"), 1, Map.of());
  }

  /** Sets the version of the values' encoding. Another stored one needs {@link #migrating}. */
  public State<T> withFormat(int format) {
    return new State<>(
        name, codec, Arguments.range("format", format, 0, Integer.MAX_VALUE), migrations);
  }

  /** Also accepts a stored state of another format, and converts each value with this function. */
  public State<T> migrating(int storedFormat, Function<byte[], T> decode) {
    Map<Integer, Function<byte[], T>> all = new HashMap<>(migrations);
    all.put(storedFormat, decode);
    return new State<>(name, codec, format, all);
  }

  /** Its name in checkpoints. */
  public String name() {
    return name;
  }

  /** The version of the values' encoding. */
  public int format() {
    return format;
  }

  Codec<T> codec() {
    return codec;
  }

  Function<byte[], T> decoder(int storedFormat) {
    Function<byte[], T> decoder =
        storedFormat == format ? codec::decode : migrations.get(storedFormat);
    if (decoder == null) {
      throw new IllegalStateException(
          "State \"%s\" is stored in format %d but declared with format %d; add State.migrating(%d, ...) or rewind the group"
              .formatted(name, storedFormat, format, storedFormat));
    }
    return decoder;
  }

  @Override
  public String toString() {
    return name + " (format " + format + ")";
  }
}
