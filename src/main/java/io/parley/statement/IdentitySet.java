package io.parley.statement;

import io.parley.view.index.Key;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.LongConsumer;

/**
 * Identities, by the first 64 bits of their hashes. A statement lists those that it has billed, so
 * that a repeat is not billed again after the first copy has expired or was erased.
 */
public final class IdentitySet {
  /** The identities in one entry of a statement. */
  public static final int BLOCK = 32_768;

  /** Open addressing, because boxed numbers would take five times the memory. 0 is a free slot. */
  private long[] slots = new long[16];

  private int size;

  /** See {@link io.parley.view.index.ViewRow#identity}. */
  private static long hash(Key identity) {
    long bits = ByteBuffer.wrap(identity.bytes()).getLong();
    return bits == 0 ? 1 : bits;
  }

  public int size() {
    return size;
  }

  public boolean has(Key identity) {
    return slots[slotOf(hash(identity))] != 0;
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

  /** The JSON of an entry that lists them. */
  public JsonObjectBuilder block(String statement) {
    ByteBuffer bytes = ByteBuffer.allocate(size * Long.BYTES);
    Arrays.stream(slots).filter(one -> one != 0).sorted().forEach(bytes::putLong);
    return Records.of(Records.IDENTITIES, statement)
        .add("hashes", Base64.getEncoder().encodeToString(bytes.array()));
  }

  /** Adds those of a {@link #block}. */
  public void addAll(JsonObject block) {
    forEach(block, this::add);
  }

  /** Adds those of a {@link #block} that are also in another set. */
  public void addCommon(JsonObject block, IdentitySet other) {
    forEach(
        block,
        hash -> {
          if (other.slots[other.slotOf(hash)] != 0) {
            add(hash);
          }
        });
  }

  private static void forEach(JsonObject block, LongConsumer action) {
    LongBuffer hashes =
        ByteBuffer.wrap(Base64.getDecoder().decode(Records.name(block, "hashes"))).asLongBuffer();
    while (hashes.hasRemaining()) {
      action.accept(hashes.get());
    }
  }
}
