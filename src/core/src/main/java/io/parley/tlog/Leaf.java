package io.parley.tlog;

import io.parley.merkle.Hash;
import java.util.HexFormat;
import java.util.Objects;

/**
 * An entry's header, as the Merkle tree of a signed log holds it. It covers the body only by a
 * hash, so a proof stays valid after the body is erased.
 *
 * @param origin the node and incarnation that wrote the entry
 * @param version the write's number among all writes of that origin
 * @param timestamp microseconds since 1970
 * @param sequence the entry's index in that origin's log
 * @param size the length of the payload in bytes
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
  /**
   * Reads an entry's canonical bytes. Ignores the fields after the stream, as releases add more.
   */
  public static Leaf decode(byte[] bytes) {
    return Syntax.within("leaf", () -> read(new CborReader(bytes)));
  }

  private static Leaf read(CborReader stamp) {
    String origin = stamp.name() + "~" + HexFormat.of().toHexDigits(stamp.number());
    long version = stamp.natural();
    long timestamp = stamp.natural();
    CborReader header = stamp.nested().tagged(1);
    long sequence = header.natural();
    String mediaType = header.name();
    long size = header.natural();
    if (size > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("size: got " + size + ", want below 2^31");
    }
    return new Leaf(
        origin,
        version,
        timestamp,
        sequence,
        mediaType,
        (int) size,
        header.hash(),
        Objects.requireNonNullElse(header.text(), "default"));
  }

  /** Checks that the leaf names its own place, so that one log cannot speak for another. */
  public void requireAt(String logName, long index) {
    if (sequence != index) {
      throw new VerificationException(
          "index: got " + index + ", but the entry's sequence is " + sequence);
    }
    if (!logName.endsWith("/" + origin)) {
      throw new VerificationException(
          "the entry's origin does not belong to the log "
              + logName
              + ": it is "
              + Syntax.shown(origin));
    }
  }
}
