package io.parley.replica;

import io.parley.tlog.CborReader;

/**
 * Reads only the exact encoding that {@link CanonicalWriter} produces. Every method refuses other
 * bytes with an {@link IllegalArgumentException} that says where. Not safe for use by several
 * threads.
 */
public final class CanonicalReader extends CborReader implements FieldReader {
  /** Reads from these bytes, which must not change meanwhile. */
  public CanonicalReader(byte[] bytes) {
    super(bytes);
  }
}
