package io.parley.app.statement;

import io.parley.app.view.rows.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A compact set of the identities of entries, which keeps only the first 64 bits of each hash. */
public final class IdentitySet {
  /** Open addressing, because boxed numbers would take five times the memory. 0 is a free slot. */
  private long[] slots = new long[16];

  private int size;

  /**
   * The first 64 bits of an {@link io.parley.app.view.index.ViewRow#identity}. The result is never
   * 0, which marks a free slot.
   */
  public static long hash(Key identity) {
    long bits = ByteBuffer.wrap(identity.bytes()).getLong();
    return bits == 0 ? 1 : bits;
  }

  public int size() {
    return size;
  }

  public boolean has(Key identity) {
    return has(hash(identity));
  }

  boolean has(long hash) {
    return slots[slotOf(hash)] != 0;
  }

  /**
   * Whether the lowest 32 bits of one of its hashes equal any of these endings. A cache of a
   * statement's identities keeps only those bits. They also choose the slot, so no scan is needed.
   */
  public boolean mayHaveAny(int[] endings) {
    int mask = slots.length - 1;
    for (int ending : endings) {
      for (int slot = ending & mask; slots[slot] != 0; slot = (slot + 1) & mask) {
        if ((int) slots[slot] == ending) {
          return true;
        }
      }
    }
    return false;
  }

  public void add(Key identity) {
    add(hash(identity));
  }

  private void add(long hash) {
    int slot = slotOf(hash);
    if (slots[slot] == 0) {
      slots[slot] = hash;
      if (++size > slots.length / 4 * 3) {
        long[] before = slots;
        slots = new long[2 * before.length];
        Arrays.stream(before).filter(one -> one != 0).forEach(one -> slots[slotOf(one)] = one);
      }
    }
  }

  private int slotOf(long hash) {
    int slot = (int) hash & (slots.length - 1);
    while (slots[slot] != 0 && slots[slot] != hash) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }
}
