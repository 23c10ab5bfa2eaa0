package io.parley.client.internal.operation;

import java.util.Objects;

/** The encoded value of a register, or of a map's key. Nobody may change its bytes. */
@SuppressWarnings("ArrayRecordComponent") // Values are never compared.
public record Value(String mediaType, byte[] bytes) {
  public Value {
    Objects.requireNonNull(mediaType, "mediaType");
  }
}
