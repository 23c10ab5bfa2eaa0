package io.parley.persistence.index;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** The first 128 bits of a SHA-256. Indexes of entries hold only {@code high}, to stay small. */
record ShortHash(long high, long low) {
  static ShortHash of(Hash hash) {
    ByteBuffer bytes = ByteBuffer.wrap(hash.bytes());
    return new ShortHash(bytes.getLong(), bytes.getLong());
  }

  static ShortHash of(String text) {
    return of(Hash.sha256(text.getBytes(StandardCharsets.UTF_8)));
  }

  UUID uuid() {
    return new UUID(high, low);
  }
}
