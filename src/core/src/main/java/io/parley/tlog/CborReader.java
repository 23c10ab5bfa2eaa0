package io.parley.tlog;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of an array in CBOR's core deterministic encoding (RFC 8949, section 4.2.1).
 * Every method refuses other bytes with an {@link IllegalArgumentException} that says where. Not
 * safe for use by several threads.
 *
 * <p>A field is <b>absent</b> if it is beyond the array's end, or is 0, false, null or an empty
 * list. Absent fields at the end must be left out, so that each value has one encoding, and a new
 * optional field does not change the bytes of older values.
 */
public class CborReader {
  private static final int UNSIGNED = 0;
  private static final int BYTES = 2;
  private static final int TEXT = 3;
  private static final int ARRAY = 4;
  private static final int FALSE = 0xF4;
  private static final int TRUE = 0xF5;
  private static final int NULL = 0xF6;

  /** The most fields for which the array's head is still one byte. */
  private static final int MAX_FIELDS = 23;

  private final byte[] bytes;
  private final int fields;
  private int at;
  private int fieldsRead;
  private boolean lastWasPresent = true;

  /** Reads from these bytes, which must not change meanwhile. */
  protected CborReader(byte[] bytes) {
    this(bytes, 0);
  }

  CborReader(byte[] bytes, int offset) {
    this.bytes = bytes;
    this.at = offset;
    int head = next();
    if (head >>> 5 != ARRAY || (head & 0x1F) > MAX_FIELDS) {
      throw wrong(head, "an array of at most " + MAX_FIELDS + " fields");
    }
    fields = head & 0x1F;
  }

  /** A number of 64 bits; 0 if absent. */
  public long number() {
    long value = begins() ? value(UNSIGNED) : 0;
    ended(value != 0);
    return value;
  }

  /** A number that is not negative; 0 if absent. */
  public long natural() {
    long value = number();
    if (value < 0) {
      throw new IllegalArgumentException(
          "number: got " + Long.toUnsignedString(value) + ", want below 2^63");
    }
    return value;
  }

  /** True or false; false if absent. */
  public boolean flag() {
    boolean value = false;
    if (begins()) {
      int head = next();
      if (head != FALSE && head != TRUE) {
        throw wrong(head, "true or false");
      }
      value = head == TRUE;
    }
    ended(value);
    return value;
  }

  /** A text; null if absent. */
  public @Nullable String text() {
    String value = isPresent() ? string() : null;
    ended(value != null);
    return value;
  }

  /** Bytes, a copy; null if absent. */
  public byte @Nullable [] bytes() {
    byte[] value = isPresent() ? slice(BYTES) : null;
    ended(value != null);
    return value;
  }

  /** A text that must be there. */
  public String name() {
    String value = text();
    if (value == null) {
      throw new IllegalArgumentException("name: got none, want a text");
    }
    return value;
  }

  /** The length of the next field in bytes. Its content is not read and may be truncated. */
  public int length() {
    return begins() ? Math.toIntExact(value(BYTES)) : 0;
  }

  /** A hash, which must be there. */
  public Hash hash() {
    byte[] value = bytes();
    if (value == null || value.length != Hash.SIZE) {
      throw new IllegalArgumentException(
          "hash: got " + (value == null ? 0 : value.length) + " bytes, want " + Hash.SIZE);
    }
    return Hash.of(value);
  }

  /** A list of at most {@code max} texts; empty if absent. */
  public List<String> texts(int max) {
    List<String> texts = new ArrayList<>();
    if (begins()) {
      long count = value(ARRAY);
      if (count < 0 || count > max) {
        throw new IllegalArgumentException(
            "list: got " + Long.toUnsignedString(count) + " texts, want at most " + max);
      }
      for (int i = 0; i < count; i++) {
        texts.add(string());
      }
    }
    ended(!texts.isEmpty());
    return texts;
  }

  /**
   * Refuses data after the fields that were read, and a trailing absent field that was not left
   * out.
   */
  public void end() {
    if (fieldsRead < fields || at < bytes.length) {
      throw new IllegalArgumentException(
          "content: got more than %d fields in %d of %d bytes, want the end"
              .formatted(fieldsRead, at, bytes.length));
    }
    if (!lastWasPresent) {
      throw new IllegalArgumentException(
          "content: got an absent field at the end, want it left out");
    }
  }

  /** Continues in the array that is the next field. This reader must not be used afterwards. */
  CborReader nested() {
    if (!begins()) {
      throw new IllegalArgumentException("content: got " + fields + " fields, want more");
    }
    return new CborReader(bytes, at);
  }

  /** Reads a number, which must be this one. */
  CborReader tagged(int tag) {
    long found = natural();
    if (found != tag) {
      throw new IllegalArgumentException("tag: got " + found + ", want " + tag);
    }
    return this;
  }

  /** Whether the array has another field. */
  private boolean begins() {
    return fieldsRead < fields;
  }

  /** Whether the array has another field that is not null. It consumes a null. */
  private boolean isPresent() {
    if (begins() && at < bytes.length && (bytes[at] & 0xFF) == NULL) {
      at++;
      return false;
    }
    return begins();
  }

  /** Counts a field as read, and notes for {@link #end} whether it was absent. */
  private void ended(boolean isThere) {
    if (begins()) {
      lastWasPresent = isThere;
      fieldsRead++;
    }
  }

  private int next() {
    if (at == bytes.length) {
      throw new IllegalArgumentException("content: got its end at " + at + ", want more bytes");
    }
    return bytes[at++] & 0xFF;
  }

  /**
   * Reads an item's head, and returns its number or length. The first byte has the major type in
   * its top three bits. The other five are the value itself if below 24, and 24 to 27 say that it
   * follows in 1, 2, 4 or 8 bytes.
   */
  private long value(int type) {
    int head = next();
    int size = (head & 0x1F) - 24;
    if (head >>> 5 != type || size > 3) {
      throw wrong(head, "one of major type " + type);
    }
    if (size < 0) {
      return head & 0x1F;
    }
    long value = 0;
    for (int i = 0; i < 1 << size; i++) {
      value = value << 8 | next();
    }
    // The value must not fit the next shorter form, which has half as many bits.
    boolean shortest = size == 0 ? value >= 24 : value >>> (4 << size) != 0;
    if (!shortest) {
      throw new IllegalArgumentException(
          "content: got " + value + " in " + (1 << size) + " bytes before " + at + ", want fewer");
    }
    return value;
  }

  private byte[] slice(int type) {
    long length = value(type);
    if (length < 0 || length > bytes.length - at) {
      throw new IllegalArgumentException(
          "content: got a length of %s at %d of %d bytes, want no more than is there"
              .formatted(Long.toUnsignedString(length), at, bytes.length));
    }
    at += (int) length;
    return Arrays.copyOfRange(bytes, at - (int) length, at);
  }

  private String string() {
    byte[] utf8 = slice(TEXT);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8)).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("text: got bytes before " + at + " that are no UTF-8", e);
    }
  }

  private IllegalArgumentException wrong(int head, String want) {
    return new IllegalArgumentException(
        "content: got 0x%02x at %d, want %s".formatted(head, at - 1, want));
  }
}
