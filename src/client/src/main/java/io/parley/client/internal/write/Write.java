package io.parley.client.internal.write;

import java.nio.charset.StandardCharsets;

/**
 * The encoded JSON of a write. It is immutable, whereas its {@link Line} tracks the attempts to
 * send it.
 *
 * @param json one line of a batch, or all lines of an atomic one, each with its line break
 * @param hasIdentity whether it consists of appends that each have an identity
 */
public record Write(byte[] json, Line.Repetition repetition, boolean hasIdentity) {
  /** A write whose retry only the same node recognizes. */
  public static Write forOneNode(String json, Line.Repetition repetition) {
    return new Write(encode(json), repetition, false);
  }

  /** A write to a counter, maximum, register or element. */
  public static Write update(String json) {
    return forOneNode(json, Line.Repetition.UPDATE);
  }

  /** Appends that all have identities, so that any node recognizes their retry. */
  public static Write identified(String json, Line.Repetition repetition) {
    return new Write(encode(json), repetition, true);
  }

  private static byte[] encode(String json) {
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
