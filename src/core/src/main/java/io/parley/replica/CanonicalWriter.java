package io.parley.replica;

import io.parley.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Writes canonical bytes: an array of fields in CBOR's core deterministic encoding. Absent fields
 * at the end are left out, so that adding a field later changes no existing bytes. An absent field
 * before others is null, 0, false or an empty list.
 *
 * <p>Two different lists of fields never give the same bytes. Not safe for use by several threads.
 *
 * <p>Source: RFC 8949, section 4.2.1.
 */
public final class CanonicalWriter implements FieldWriter {
  // CBOR's major types, which are the top three bits of an item's first byte.
  static final int UNSIGNED = 0;
  static final int BYTES = 2;
  static final int TEXT = 3;
  static final int ARRAY = 4;
  // Whole items of one byte.
  static final int FALSE = 0xF4;
  static final int TRUE = 0xF5;
  static final int NULL = 0xF6;

  /** The most fields for which the array's head is still one byte. */
  static final int MAX_FIELDS = 23;

  private byte[] buffer;

  /** Where the array's head is, which is known last. */
  private int start;

  private int length = 1;

  private int fields;

  /** The length up to the last field that is present. */
  private int presentLength = 1;

  private int presentFields;

  /** Begins with a tag, from 1, which distinguishes types that have the same fields. */
  public CanonicalWriter(int tag) {
    this(new byte[128]);
    number(tag);
  }

  private CanonicalWriter(byte[] buffer) {
    this.buffer = buffer;
  }

  /**
   * The canonical bytes of a cell: the four fields of its stamp, and as the fifth its content,
   * which is an encoded array already.
   */
  static byte[] cell(Stamp stamp, byte[] content) {
    CanonicalWriter cell = stamped(stamp, 64 + content.length);
    cell.append(content, content.length);
    return cell.ended(true).toByteArray();
  }

  /** The same without a copy of the content, because each write needs it twice at each node. */
  static byte[] cell(NamedCell cell) {
    CanonicalWriter to = stamped(cell.stamp(), cell.weight());
    to.buffer[0] = (byte) (ARRAY << 5 | (to.fields + 1));
    to.start = to.length;
    to.append(0);
    to.fields = 0;
    return to.withContent(cell);
  }

  /** A cell's content, for which its weight is room enough. */
  static byte[] content(NamedCell cell) {
    return new CanonicalWriter(new byte[cell.weight()]).withContent(cell);
  }

  private byte[] withContent(NamedCell cell) {
    cell.write(number(cell.kind().tag()));
    return toByteArray();
  }

  private static CanonicalWriter stamped(Stamp stamp, int capacity) {
    return new CanonicalWriter(new byte[capacity])
        .text(stamp.origin().node())
        .number(stamp.origin().incarnation())
        .number(stamp.version())
        .number(stamp.timestamp());
  }

  @Override
  public CanonicalWriter number(long value) {
    head(UNSIGNED, value);
    return ended(value != 0);
  }

  @Override
  public CanonicalWriter flag(boolean value) {
    append(value ? TRUE : FALSE);
    return ended(value);
  }

  @Override
  public CanonicalWriter text(@Nullable String value) {
    if (value == null) {
      append(NULL);
    } else {
      write(value);
    }
    return ended(value != null);
  }

  @Override
  public CanonicalWriter bytes(byte @Nullable [] value) {
    if (value == null) {
      append(NULL);
    } else {
      head(BYTES, value.length);
      append(value, value.length);
    }
    return ended(value != null);
  }

  @Override
  public CanonicalWriter texts(Collection<String> values) {
    head(ARRAY, values.size());
    values.forEach(this::write);
    return ended(!values.isEmpty());
  }

  @Override
  public CanonicalWriter hash(Hash value) {
    head(BYTES, Hash.SIZE);
    reserve(Hash.SIZE);
    value.writeTo(buffer, length);
    length += Hash.SIZE;
    return ended(true);
  }

  private void write(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    head(TEXT, utf8.length);
    append(utf8, utf8.length);
  }

  /**
   * Writes an item's major type and its number or length, in the shortest form. A value below 24
   * fits the first byte. Otherwise that byte has 24, 25, 26 or 27, and 1, 2, 4 or 8 bytes follow.
   * The value is unsigned.
   */
  private void head(int type, long value) {
    int major = type << 5;
    if (value >= 0 && value < 24) {
      append(major | (int) value);
      return;
    }
    int size = value >>> 8 == 0 ? 0 : value >>> 16 == 0 ? 1 : value >>> 32 == 0 ? 2 : 3;
    append(major | (24 + size));
    for (int shift = 8 * ((1 << size) - 1); shift >= 0; shift -= 8) {
      append((int) (value >>> shift));
    }
  }

  private void append(int value) {
    reserve(1);
    buffer[length++] = (byte) value;
  }

  private void append(byte[] bytes, int count) {
    reserve(count);
    System.arraycopy(bytes, 0, buffer, length, count);
    length += count;
  }

  private void reserve(int more) {
    if (buffer.length - length < more) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + more));
    }
  }

  /** Counts the field just written. If it is absent, it is kept only if a present one follows. */
  private CanonicalWriter ended(boolean present) {
    fields++;
    if (present) {
      presentLength = length;
      presentFields = fields;
    }
    return this;
  }

  /** All that was written. */
  public byte[] toByteArray() {
    if (presentFields > MAX_FIELDS) {
      throw new IllegalStateException(
          "fields: got " + presentFields + ", want at most " + MAX_FIELDS);
    }
    buffer[start] = (byte) (ARRAY << 5 | presentFields);
    return Arrays.copyOf(buffer, presentLength);
  }
}
