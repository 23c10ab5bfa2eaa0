package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import org.jspecify.annotations.Nullable;

/**
 * What makes a repeated append recognisable at any node: an id, optionally with its source, or a
 * source with a sequence number. An id is unique within a stream, a sequence within its source.
 *
 * @param sequence from 1; 0 if there is an id
 */
public record Identity(@Nullable String id, @Nullable String source, long sequence) {
  /** Refuses invalid values with an {@link InvalidInputException}. */
  public Identity {
    EntryAttributes.check("id", id);
    EntryAttributes.check("source", source);
    if (id == null) {
      Checks.present("source", source);
    }
    if (id == null ? sequence < 1 : sequence != 0) {
      throw new InvalidInputException(
          "source sequence: got %s, want %s"
              .formatted(sequence, id == null ? "1 or more" : "none beside an id"));
    }
  }

  /** An id without a source. */
  public static Identity of(String id) {
    return new Identity(id, null, 0);
  }

  /** A source's sequence number. */
  public static Identity of(String source, long sequence) {
    return new Identity(null, source, sequence);
  }

  /**
   * The hash in the header of an entry of this stream. It covers the stream only for an id. A
   * source numbers its entries across all streams, so its number has the same hash in each.
   */
  public Hash hash(String stream) {
    CanonicalWriter fields = new CanonicalWriter(1).text(id).text(source).number(sequence);
    return Hash.sha256(fields.text(id == null ? null : stream).toByteArray());
  }
}
