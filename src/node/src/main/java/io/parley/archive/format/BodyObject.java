package io.parley.archive.format;

import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the archive object that holds the bodies of one stream in one block of 256 entries. It
 * consists of a line that names the format, each item preceded by its length in four bytes, and the
 * SHA-256 of all that.
 */
public final class BodyObject {
  private static final byte[] FORMAT = "parley-bodies/1\n".getBytes(StandardCharsets.US_ASCII);
  private static final int TAG = 1;

  /**
   * An entry's body, or why it has none. The version and timestamp are included so that expiry need
   * not read the headers.
   */
  public record Item(
      long sequence,
      long version,
      long timestamp,
      @Nullable EntryBody body,
      @Nullable Absence absence) {
    /** Returns the item for an entry that has a body, or a reason for its absence. */
    public static Item of(Entry entry) {
      return new Item(
          entry.sequence(),
          entry.version(),
          entry.timestamp(),
          entry.hasBody() ? entry.body() : null,
          entry.absence());
    }

    /**
     * Joins this item with its header, or returns empty if they do not match. A body is checked
     * against the header's hash. An absence cannot be verified here.
     */
    public Optional<Entry> complete(Entry header) {
      if (version != header.version() || timestamp != header.timestamp()) {
        return Optional.empty();
      }
      if (absence != null) {
        return Optional.of(header.without(absence));
      }
      return Optional.ofNullable(body)
          .filter(
              one ->
                  one.digest().equals(header.digest())
                      && one.payload().length == header.header().size())
          .map(one -> new Entry(header.stamp(), header.header(), one));
    }
  }

  private BodyObject() {}

  /** Takes the items by ascending sequence. */
  public static byte[] encode(Collection<Item> items) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(FORMAT);
    for (Item item : items) {
      byte[] bytes =
          new CanonicalWriter(TAG)
              .number(item.sequence)
              .number(item.version)
              .number(item.timestamp)
              .bytes(item.body == null ? null : item.body.prefix())
              .bytes(item.body == null ? null : item.body.payload())
              .bytes(item.absence == null ? null : item.absence.encode())
              .toByteArray();
      out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
      out.writeBytes(bytes);
    }
    out.writeBytes(Hash.sha256(out.toByteArray()).bytes());
    return out.toByteArray();
  }

  /** The items by sequence. Refuses other bytes with an {@link IllegalArgumentException}. */
  public static SortedMap<Long, Item> decode(byte[] bytes) {
    int end = bytes.length - Hash.SIZE;
    if (end < FORMAT.length || !Arrays.equals(bytes, 0, FORMAT.length, FORMAT, 0, FORMAT.length)) {
      throw new IllegalArgumentException("its format is not parley-bodies/1");
    }
    if (!Hash.sha256(Arrays.copyOf(bytes, end)).equals(Hash.of(bytes, end))) {
      throw new IllegalArgumentException("its checksum is wrong");
    }
    SortedMap<Long, Item> items = new TreeMap<>();
    for (ByteBuffer in = ByteBuffer.wrap(bytes).limit(end).position(FORMAT.length);
        in.hasRemaining(); ) {
      int length = in.remaining() < Integer.BYTES ? 0 : in.getInt();
      if (length < 1 || length > in.remaining()) {
        throw new IllegalArgumentException("the length before byte " + in.position() + " is wrong");
      }
      byte[] fields = new byte[length];
      in.get(fields);
      Item item = item(new CanonicalReader(fields));
      items.put(item.sequence, item);
    }
    return items;
  }

  private static Item item(CanonicalReader in) {
    if (in.number() != TAG) {
      throw new IllegalArgumentException("an item has an unknown tag");
    }
    long sequence = in.natural();
    long version = in.natural();
    long timestamp = in.natural();
    byte[] prefix = in.bytes();
    byte[] payload = in.bytes();
    byte[] absence = in.bytes();
    in.end();
    return new Item(
        sequence,
        version,
        timestamp,
        prefix == null || payload == null ? null : new EntryBody(prefix, payload),
        absence == null ? null : Absence.decode(absence));
  }
}
