package io.parley.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.BitSet;

/** Distinct texts, by 127 bits of their SHA-256, without an object for each. */
final class TextSet {
  /** Open addressing, with two longs in a slot. The second is 0 in a free one. */
  private long[] slots = new long[8];

  private final BitSet excluded = new BitSet(0);
  private int size;

  /** How many texts it has had, whether they were excluded or not. */
  int size() {
    return size;
  }

  /** How many texts it has that were not excluded. */
  int remaining() {
    return size - excluded.cardinality();
  }

  void add(String text) {
    ByteBuffer hash = hash(text);
    add(hash.getLong(), hash.getLong() | 1);
  }

  private void add(long high, long low) {
    int at = find(high, low);
    if (slots[at + 1] == 0) {
      slots[at] = high;
      slots[at + 1] = low;
      if (++size > slots.length / 8 * 3) {
        grow();
      }
    }
  }

  /** Call it after all of {@link #add}. */
  void exclude(String text) {
    ByteBuffer hash = hash(text);
    int at = find(hash.getLong(), hash.getLong() | 1);
    excluded.set(at / 2, slots[at + 1] != 0);
  }

  private static ByteBuffer hash(String text) {
    return ByteBuffer.wrap(Hash.sha256(text.getBytes(UTF_8)).bytes());
  }

  private int find(long high, long low) {
    int at = (2 * (int) high) & (slots.length - 1);
    while (slots[at + 1] != 0 && (slots[at] != high || slots[at + 1] != low)) {
      at = (at + 2) & (slots.length - 1);
    }
    return at;
  }

  private void grow() {
    long[] before = slots;
    slots = new long[2 * before.length];
    size = 0;
    for (int at = 0; at < before.length; at += 2) {
      if (before[at + 1] != 0) {
        add(before[at], before[at + 1]);
      }
    }
  }
}
