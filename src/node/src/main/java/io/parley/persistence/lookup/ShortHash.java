package io.parley.persistence.lookup;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.lucene.util.BytesRef;

/** The first 128 bits of a SHA-256. */
public record ShortHash(long high, long low) {
  public static ShortHash of(Hash hash) {
    return read(ByteBuffer.wrap(hash.bytes()));
  }

  public static ShortHash of(String text) {
    return of(Hash.sha256(text.getBytes(StandardCharsets.UTF_8)));
  }

  static ShortHash of(BytesRef term) {
    return read(ByteBuffer.wrap(term.bytes, term.offset, term.length));
  }

  private static ShortHash read(ByteBuffer bytes) {
    return new ShortHash(bytes.getLong(), bytes.getLong());
  }

  public UUID uuid() {
    return new UUID(high, low);
  }

  BytesRef term() {
    return new BytesRef(ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array());
  }
}
