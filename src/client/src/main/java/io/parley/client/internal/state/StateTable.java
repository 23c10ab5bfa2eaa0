package io.parley.client.internal.state;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keys and encoded values, held in their stored layout. A record keeps its place while its length
 * stays, so a small change alters few chunks. For one thread.
 *
 * <p>The layout is {@code PKV1}, then records and zero bytes in any order. A record is the key's
 * length plus one, the value's length (both unsigned LEB128), the key in UTF-8 and the value. The
 * one is added so that no record begins with a zero byte, which always belongs to a <b>gap</b> that
 * a removed record has left. An empty table has no bytes.
 */
public final class StateTable {
  private static final byte[] MAGIC = "PKV1".getBytes(StandardCharsets.US_ASCII);

  /** Where a record lies. The length is that of the whole record, whose last part is the value. */
  private record Slot(int offset, int length, int valueLength) {
    int valueOffset() {
      return offset + length - valueLength;
    }
  }

  private record Gap(int offset, int length) {}

  private final StateBytes bytes;
  private final Map<String, Slot> slots = new HashMap<>();
  private final NavigableMap<Integer, Gap> gapsByOffset = new TreeMap<>();
  private final NavigableSet<Gap> gapsByLength =
      new TreeSet<>(Comparator.comparingInt(Gap::length).thenComparingInt(Gap::offset));
  private int gapBytes;

  public StateTable() {
    this(new StateBytes(new byte[0]));
  }

  private StateTable(StateBytes bytes) {
    this.bytes = bytes;
  }

  /**
   * Indexes the downloaded bytes of a state. Throws an {@link IllegalStateException} if another
   * program wrote them in its own layout.
   */
  public static StateTable parse(String name, StateBytes bytes) {
    StateTable table = new StateTable(bytes);
    try {
      table.index(bytes.view());
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new IllegalStateException(
          "State \""
              + name
              + "\" is not stored in the Java client's layout. Another program has probably written it, so use another group, or rewind this one",
          e);
    }
    return table;
  }

  /** Finds all records and gaps. A gap is read byte by byte, each as a key length of -1. */
  private void index(ByteBuffer in) {
    if (in.hasRemaining() && in.getInt() != ByteBuffer.wrap(MAGIC).getInt()) {
      throw new IllegalArgumentException("The header is missing");
    }
    int end = in.position();
    while (in.hasRemaining()) {
      int offset = in.position();
      int keyLength = readLength(in) - 1;
      if (keyLength >= 0) {
        addGap(end, offset - end);
        int valueLength = readLength(in);
        int keyOffset = in.position();
        // This skips the key and the value, and throws if either reaches beyond the bytes.
        end = in.position(keyOffset + keyLength).position(in.position() + valueLength).position();
        String key = new String(bytes.read(keyOffset, keyLength), StandardCharsets.UTF_8);
        if (slots.put(key, new Slot(offset, end - offset, valueLength)) != null) {
          throw new IllegalArgumentException("A key occurs twice");
        }
      }
    }
    addGap(end, in.limit() - end);
  }

  public StateBytes bytes() {
    return bytes;
  }

  /** Its size after {@link #compact}. */
  public int usedBytes() {
    return bytes.size() - gapBytes;
  }

  public Set<String> keys() {
    return Collections.unmodifiableSet(slots.keySet());
  }

  public byte @Nullable [] get(String key) {
    Slot slot = slots.get(key);
    return slot == null ? null : bytes.read(slot.valueOffset(), slot.valueLength());
  }

  public void forEach(BiConsumer<String, byte[]> action) {
    slots.forEach(
        (key, slot) -> action.accept(key, bytes.read(slot.valueOffset(), slot.valueLength())));
  }

  /** Sets a key's value, or removes the key if the value is null. */
  public void set(String key, byte @Nullable [] value) {
    Slot slot = slots.get(key);
    if (slot != null && value != null && slot.valueLength() == value.length) {
      bytes.write(slot.valueOffset(), value.length).put(value);
      return;
    }
    if (slot != null) {
      slots.remove(key);
      free(slot);
    }
    if (value != null) {
      add(key, value);
    }
  }

  private void add(String key, byte[] value) {
    byte[] name = key.getBytes(StandardCharsets.UTF_8);
    if (!new String(name, StandardCharsets.UTF_8).equals(key)) {
      // It would be restored as another key.
      throw new IllegalArgumentException("key: got an unpaired surrogate, want valid Unicode");
    }
    // Each of the two lengths takes at most five bytes.
    ByteBuffer lengths = ByteBuffer.allocate(10);
    writeLength(name.length + 1, lengths);
    writeLength(value.length, lengths);
    int length = Math.addExact(lengths.position() + name.length, value.length);
    int offset = allocate(length);
    bytes.write(offset, length).put(lengths.flip()).put(name).put(value);
    slots.put(key, new Slot(offset, length, value.length));
  }

  /** Returns the offset for a new record: in the smallest gap that fits, or else at the end. */
  private int allocate(int length) {
    Gap gap = gapsByLength.ceiling(new Gap(0, length));
    if (gap != null) {
      removeGap(gap);
      addGap(gap.offset() + length, gap.length() - length);
      return gap.offset();
    }
    // An empty table lacks even the header, so its first record brings that along.
    int offset = Math.max(bytes.size(), MAGIC.length);
    bytes.resize(Math.addExact(offset, length));
    if (offset == MAGIC.length) {
      bytes.write(0, offset).put(MAGIC);
    }
    return offset;
  }

  /** Zeroes a record, and joins its place with the gaps beside it. */
  private void free(Slot slot) {
    bytes.erase(slot.offset(), slot.length());
    int from = slot.offset();
    int to = from + slot.length();
    Map.Entry<Integer, Gap> before = gapsByOffset.lowerEntry(from);
    if (before != null && before.getKey() + before.getValue().length() == from) {
      from = before.getKey();
      removeGap(before.getValue());
    }
    Gap after = gapsByOffset.get(to);
    if (after != null) {
      to += after.length();
      removeGap(after);
    }
    // A gap at the end is cut off, and the header goes with the last record.
    if (to == bytes.size()) {
      bytes.resize(slots.isEmpty() ? 0 : from);
    } else {
      addGap(from, to - from);
    }
  }

  private void addGap(int offset, int length) {
    if (length > 0) {
      Gap gap = new Gap(offset, length);
      gapsByOffset.put(offset, gap);
      gapsByLength.add(gap);
      gapBytes += length;
    }
  }

  private void removeGap(Gap gap) {
    gapsByOffset.remove(gap.offset());
    gapsByLength.remove(gap);
    gapBytes -= gap.length();
  }

  /** Whether gaps take more than half of its size. */
  public boolean isSparse() {
    return gapBytes > usedBytes();
  }

  /** Closes the gaps, which changes every chunk after the first gap. */
  public void compact() {
    List<Map.Entry<String, Slot>> inOrder = new ArrayList<>(slots.entrySet());
    inOrder.sort(Comparator.comparingInt(entry -> entry.getValue().offset()));
    int end = slots.isEmpty() ? 0 : MAGIC.length;
    for (Map.Entry<String, Slot> entry : inOrder) {
      Slot slot = entry.getValue();
      bytes.write(end, slot.length()).put(bytes.read(slot.offset(), slot.length()));
      entry.setValue(new Slot(end, slot.length(), slot.valueLength()));
      end += slot.length();
    }
    bytes.resize(end);
    gapsByOffset.clear();
    gapsByLength.clear();
    gapBytes = 0;
  }

  private static void writeLength(int length, ByteBuffer out) {
    int rest = length;
    for (; rest > 0x7f; rest >>>= 7) {
      out.put((byte) (rest | 0x80));
    }
    out.put((byte) rest);
  }

  private static int readLength(ByteBuffer in) {
    long length = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += 7) {
      byte next = in.get();
      length |= (next & 0x7fL) << shift;
      if (next >= 0 && length <= Integer.MAX_VALUE) {
        return (int) length;
      }
    }
    throw new IllegalArgumentException("A length is too large");
  }
}
