package io.parley.app.view.columns;

import java.util.Arrays;
import org.apache.lucene.util.ArrayUtil;

/**
 * A hash table that gives each distinct tuple of ints a number, counting from 0. All tuples have
 * the same width and lie in one array, so that none needs an object.
 */
final class CellTable {
  private final int width;
  private int[] tuples;

  /** Open addressing: each slot has a tuple's number plus one, or 0 if it is free. */
  private int[] slots = new int[64];

  private int size;

  CellTable(int width) {
    this.width = width;
    this.tuples = new int[16 * width];
  }

  int size() {
    return size;
  }

  int get(int number, int index) {
    return tuples[number * width + index];
  }

  /** The tuple's number, or -1. */
  int find(int[] tuple) {
    return slots[slotOf(tuple)] - 1;
  }

  /** The slot that has the tuple, or else the free one that it would take. */
  private int slotOf(int[] tuple) {
    int slot = firstSlot(tuple, 0);
    while (slots[slot] != 0 && !isAt(slots[slot] - 1, tuple)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  /** The tuple's number. A new one gets the next. */
  int add(int[] tuple) {
    int slot = slotOf(tuple);
    if (slots[slot] != 0) {
      return slots[slot] - 1;
    }
    tuples = ArrayUtil.grow(tuples, (size + 1) * width);
    System.arraycopy(tuple, 0, tuples, size * width, width);
    slots[slot] = ++size;
    if (2 * size > slots.length) {
      grow();
    }
    return size - 1;
  }

  private boolean isAt(int number, int[] tuple) {
    for (int i = 0; i < width; i++) {
      if (tuples[number * width + i] != tuple[i]) {
        return false;
      }
    }
    return true;
  }

  private int firstSlot(int[] values, int from) {
    long hash = 0;
    for (int i = 0; i < width; i++) {
      // Fibonacci hashing: the factor is 2^64 divided by the golden ratio, and mixes into the high
      // bits.
      hash = (hash + values[from + i]) * 0x9E3779B97F4A7C15L;
    }
    return (int) (hash >>> 32) & (slots.length - 1);
  }

  private void grow() {
    slots = new int[2 * slots.length];
    for (int number = 0; number < size; number++) {
      int slot = firstSlot(tuples, number * width);
      while (slots[slot] != 0) {
        slot = (slot + 1) & (slots.length - 1);
      }
      slots[slot] = number + 1;
    }
  }

  void clear() {
    Arrays.fill(slots, 0);
    size = 0;
  }
}
