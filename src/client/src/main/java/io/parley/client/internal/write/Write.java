package io.parley.client.internal.write;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The encoded JSON of a write. It is immutable, whereas its {@link Line} tracks the attempts to
 * send it.
 *
 * @param json one line of a batch, or all lines of an atomic one, each with its line break
 * @param atomicLines the number of lines of an atomic batch; 0 for any other write
 */
public record Write(byte[] json, Line.Repetition repetition, int atomicLines) {
  public static Write of(String json, Line.Repetition repetition) {
    return new Write(encode(json), repetition, 0);
  }

  /** A write to a counter, maximum, register or element. */
  public static Write update(String json) {
    return of(json, Line.Repetition.LANE);
  }

  /** Lines that a node commits together or not at all. */
  public static Write atomic(List<String> lines, Line.Repetition repetition) {
    return new Write(encode(String.join("\n", lines)), repetition, lines.size());
  }

  private static byte[] encode(String json) {
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
