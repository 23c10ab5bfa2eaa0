package io.parley.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Line} sends.
 *
 * @param json one line of a batch, or all lines of an atomic one, each with its line break
 * @param needsStreams whether a cluster with older nodes refuses it
 * @param needsRetention whether it has a reset or an expiry, which need protocol 13
 * @param hasIdentity whether it consists of appends that each have an identity
 * @param optionalId identifies plain appends if their node takes ids
 */
record Write(
    byte[] json,
    Line.Repetition repetition,
    boolean needsStreams,
    boolean needsRetention,
    boolean hasIdentity,
    @Nullable String optionalId) {
  /** A write whose retry only the same node recognizes. */
  static Write forOneNode(String json, Line.Repetition repetition, boolean needsStreams) {
    return new Write(encode(json), repetition, needsStreams, false, false, null);
  }

  /** A write to a counter, maximum or register. */
  static Write update(String json, boolean needsRetention) {
    return new Write(encode(json), Line.Repetition.UPDATE, false, needsRetention, false, null);
  }

  /** An atomic batch that has such a write. */
  static Write atomicUpdate(String json, boolean needsStreams, boolean needsRetention) {
    return new Write(
        encode(json), Line.Repetition.ATOMIC, needsStreams, needsRetention, false, null);
  }

  static Write identified(String json, Line.Repetition repetition) {
    return new Write(encode(json), repetition, true, false, true, null);
  }

  static Write plainAppends(String json, Line.Repetition repetition) {
    return new Write(encode(json), repetition, false, false, false, Append.newId());
  }

  private static byte[] encode(String json) {
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Writes the lines, and adds the optional ids if they are wanted. */
  void writeTo(ByteArrayOutputStream body, boolean withIds) {
    if (optionalId == null || !withIds) {
      body.writeBytes(json);
      return;
    }
    int start = 0;
    int number = 0;
    for (int end = 0; end < json.length; end++) {
      if (json[end] == '\n') {
        // Up to the closing brace.
        body.write(json, start, end - 1 - start);
        body.writeBytes(encode(",\"id\":\"" + optionalId + "." + number++ + "\"}"));
        start = end + 1;
      }
    }
  }
}
