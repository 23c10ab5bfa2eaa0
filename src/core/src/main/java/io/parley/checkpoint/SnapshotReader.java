package io.parley.checkpoint;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CellKinds;
import io.parley.replica.CounterCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.Stamp;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cells of a snapshot in either of its two formats. {@link Snapshot} specifies the
 * second, which is the one that is written.
 *
 * <p>The first format has the line {@code parley-snapshot-1}, and then records, each behind its
 * length as 4 bytes. A record is a tag and fields as {@link io.parley.replica.CanonicalBytes}
 * writes them. An origin has the tag 18. A cell has its node, incarnation, version, timestamp and
 * name. A counter's share (tag 2) adds its increments and decrements, and a register (tag 3) its
 * media type and value.
 */
final class SnapshotReader {
  private static final byte[] FIRST_MAGIC = "parley-snapshot-1\n".getBytes(US_ASCII);
  private static final int MAX_ITEM_BYTES = 1 << 20;

  /**
   * This and the next two are CBOR's major types, which are the top three bits of an item's first
   * byte.
   */
  private static final int BYTES = 2;

  private static final int TEXT = 3;
  private static final int ARRAY = 4;

  /** A cell's node, incarnation, version and timestamp. Its content is one further field. */
  private static final int STAMP_FIELDS = 4;

  private final DataInputStream in;

  SnapshotReader(InputStream in) {
    this.in = new DataInputStream(in);
  }

  void read(Consumer<NamedCell> cells) throws IOException {
    byte[] magic = in.readNBytes(Snapshot.MAGIC.length);
    boolean first = Arrays.equals(magic, FIRST_MAGIC);
    require(first || Arrays.equals(magic, Snapshot.MAGIC), "another beginning");
    try {
      for (int head = in.read(); head >= 0; head = in.read()) {
        (first ? record(head) : item(head)).ifPresent(cells);
      }
    } catch (EOFException | BufferUnderflowException e) {
      throw new IllegalArgumentException("snapshot: got an item that is cut off, want it whole", e);
    }
  }

  /**
   * Reads one item of the second format, and returns empty for an origin, which is skipped. An
   * origin's first field is its tag, and a cell's is the text of its node.
   *
   * @param head the item's first byte, whose low five bits are its number of fields
   */
  private Optional<NamedCell> item(int head) throws IOException {
    require(head >>> 5 == ARRAY, "an item that is no array");
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    int first = in.readUnsignedByte();
    if (first == Snapshot.ORIGIN) {
      copy((head & 0x1F) - 1, fields);
      return Optional.empty();
    }
    require((head & 0x1F) == STAMP_FIELDS + 1, "a cell with other fields");
    // Copy the stamp's fields into an array of their own, which CanonicalReader can parse. The
    // first byte of the first field has been read already.
    fields.write(ARRAY << 5 | STAMP_FIELDS);
    copy(STAMP_FIELDS - 1 + copyHead(first, fields), fields);
    CanonicalReader stamp = new CanonicalReader(fields.toByteArray());
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    copy(1, content);
    return Optional.of(
        CellKinds.read(
            new Stamp(new Origin(stamp.name(), stamp.number()), stamp.natural(), stamp.natural()),
            content.toByteArray()));
  }

  /** Copies this many CBOR items, with all that they contain. */
  private void copy(long items, ByteArrayOutputStream to) throws IOException {
    for (long left = items; left > 0; left--) {
      left += copyHead(in.readUnsignedByte(), to);
    }
  }

  /** Copies an item without the items in it, and returns how many those are. */
  private long copyHead(int head, ByteArrayOutputStream to) throws IOException {
    to.write(head);
    long argument = head & 0x1F;
    // In CBOR, 24 to 27 mean that the number follows in 1, 2, 4 or 8 bytes.
    if (argument >= 24) {
      byte[] bytes = exactly(1 << Math.min(argument - 24, 3));
      to.writeBytes(bytes);
      argument = new BigInteger(1, bytes).longValue();
    }
    int type = head >>> 5;
    long length = type == BYTES || type == TEXT || type == ARRAY ? argument : 0;
    require(length >= 0 && length <= MAX_ITEM_BYTES - to.size(), "an item that is too long");
    if (type == ARRAY) {
      return length;
    }
    to.writeBytes(exactly((int) length));
    return 0;
  }

  /** Reads one record of the first format. {@code head} is the first byte of its length. */
  private Optional<NamedCell> record(int head) throws IOException {
    int length = head << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
    require(length > 0 && length <= MAX_ITEM_BYTES, "a record that is too long");
    ByteBuffer record = ByteBuffer.wrap(exactly(length));
    int tag = record.get();
    if (tag == Snapshot.ORIGIN) {
      return Optional.empty();
    }
    Stamp stamp =
        new Stamp(new Origin(text(record), number(record)), number(record), number(record));
    String name = text(record);
    if (tag == CounterCell.KIND.tag()) {
      return Optional.of(
          new CounterCell(stamp, name, new PnCounter.Share(number(record), number(record))));
    }
    require(tag == RegisterCell.KIND.tag(), "a record with the tag " + tag);
    byte[] type = field(record);
    return Optional.of(
        new RegisterCell(
            stamp, name, type == null ? null : new String(type, UTF_8), field(record)));
  }

  private static byte @Nullable [] field(ByteBuffer record) {
    int length = record.getInt();
    if (length == -1) {
      return null;
    }
    require(length >= 0 && length <= record.remaining(), "a field that is too long");
    byte[] bytes = new byte[length];
    record.get(bytes);
    return bytes;
  }

  private static String text(ByteBuffer record) {
    return new String(Objects.requireNonNullElse(field(record), new byte[0]), UTF_8);
  }

  private static long number(ByteBuffer record) {
    require(record.getInt() == Long.BYTES, "a number of another length");
    return record.getLong();
  }

  private byte[] exactly(int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  private static void require(boolean holds, String got) {
    if (!holds) {
      throw new IllegalArgumentException("snapshot: got " + got + ", want a replica's snapshot");
    }
  }
}
