package io.parley.app.view.rows;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A set of ints that are not negative. It starts as a hash table, and turns into a bit set once
 * that takes less memory.
 */
public final class IdSet {
  /** Open addressing: each slot has a number plus one, or 0 if it is free. */
  private int[] slots = new int[4];

  /**
   * The bit set; null while the table is in use. An id is in the word {@code id >>> 6}. Java shifts
   * a long by the low six bits of the distance only, so a shift by the id selects its bit.
   */
  private long @Nullable [] bits;

  private int size;
  private int greatest;

  public int size() {
    return size;
  }

  public long bytes() {
    return bits == null ? (long) Integer.BYTES * slots.length : (long) Long.BYTES * bits.length;
  }

  public boolean has(int id) {
    return bits == null
        ? slots[slotOf(id)] != 0
        : id >>> 6 < bits.length && (bits[id >>> 6] >>> id & 1) != 0;
  }

  public void add(int id) {
    if (bits != null) {
      if (id >>> 6 >= bits.length) {
        bits = Arrays.copyOf(bits, Math.max((id >>> 6) + 1, bits.length + bits.length / 8));
      }
      // This adds 1 if the bit is not set yet.
      size += (int) (~bits[id >>> 6] >>> id) & 1;
      bits[id >>> 6] |= 1L << id;
      return;
    }
    int slot = slotOf(id);
    if (slots[slot] == 0) {
      slots[slot] = id + 1;
      greatest = Math.max(greatest, id);
      if (++size > slots.length / 4 * 3) {
        grow();
      }
    }
  }

  /**
   * The slot that has an id, or else the free one where it belongs. The factor is 2^64 divided by
   * the golden ratio, which spreads consecutive ids.
   */
  private int slotOf(int id) {
    int slot = (int) ((id * 0x9E3779B97F4A7C15L) >>> 32) & (slots.length - 1);
    while (slots[slot] != 0 && slots[slot] != id + 1) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  private void grow() {
    int[] before = slots;
    // Switch if the bits would take fewer ints than the doubled table. A small set stays a table,
    // because later numbers may be much greater.
    boolean dense = size > 256 && greatest / Integer.SIZE < 2 * before.length;
    bits = dense ? new long[(greatest >>> 6) + 1] : null;
    slots = new int[dense ? 0 : 2 * before.length];
    size = 0;
    for (int one : before) {
      if (one != 0) {
        add(one - 1);
      }
    }
  }
}
