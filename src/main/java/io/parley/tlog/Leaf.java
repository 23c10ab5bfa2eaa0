package io.parley.tlog;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Objects;

/**
 * What a log's tree holds of an entry.
 *
 * @param timestamp microseconds since 1970
 * @param size of the payload
 * @param digest the SHA-256 of salt, attributes and payload
 */
public record Leaf(
    String origin,
    long version,
    long timestamp,
    long sequence,
    String mediaType,
    int size,
    Hash digest,
    String stream) {
  /** Reads an entry's canonical bytes. */
  public static Leaf decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CborFields stamp = new CborFields("leaf", in);
    String origin = stamp.required(stamp.text()) + "~" + HexFormat.of().toHexDigits(stamp.number());
    long version = stamp.number();
    long timestamp = stamp.number();
    CborFields header = new CborFields("leaf", in).tagged();
    long sequence = header.number();
    String mediaType = header.required(header.text());
    long size = header.number();
    if ((version | timestamp | sequence | size) < 0 || size > Integer.MAX_VALUE) {
      throw header.malformed();
    }
    return new Leaf(
        origin,
        version,
        timestamp,
        sequence,
        mediaType,
        (int) size,
        Hash.of(header.required(header.bytes())),
        Objects.requireNonNullElse(header.text(), "default"));
  }

  /** Checks that the leaf names its own place, so that one log cannot speak for another. */
  public void requireAt(String logName, long index) {
    if (sequence != index) {
      throw new VerificationException(
          "index: got " + index + ", but the entry's sequence is " + sequence);
    }
    if (!logName.endsWith("/" + origin)) {
      throw new VerificationException("the entry's origin does not belong to the log " + logName);
    }
  }
}
