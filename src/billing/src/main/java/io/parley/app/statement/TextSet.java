package io.parley.app.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.rows.IdSet;
import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Distinct texts, without an object for each. It keeps a text's number if it has one, and otherwise
 * 127 bits of its SHA-256.
 */
final class TextSet {
  /** Numbers the first short texts, because the sets of many keys often share their values. */
  static final class Numbers {
    private static final int MAX_TEXTS = 100_000;
    private static final int MAX_CHARS = 64;

    private final Map<String, Integer> known = new HashMap<>();

    /** A text that gets no number now never gets one. */
    private @Nullable Integer of(String text) {
      Integer number = known.get(text);
      if (number == null && known.size() < MAX_TEXTS && text.length() <= MAX_CHARS) {
        number = known.size();
        known.put(text, number);
      }
      return number;
    }
  }

  private final Numbers numbers;
  private final IdSet numbered = new IdSet();
  private final IdSet excludedNumbers = new IdSet();

  /** Open addressing, with two longs in a slot. The second is 0 in a free one. */
  private long[] slots = new long[8];

  /**
   * The slots whose texts are excluded. Growing the table moves texts to other slots, so no text
   * may be added after the first exclusion.
   */
  private final BitSet excluded = new BitSet(0);

  /** The number of texts in {@link #slots}. */
  private int hashed;

  TextSet(Numbers numbers) {
    this.numbers = numbers;
  }

  /** About the memory that it takes. */
  long bytes() {
    return numbered.bytes() + (long) Long.BYTES * slots.length;
  }

  /** How many texts it has had, whether they were excluded or not. */
  int size() {
    return hashed + numbered.size();
  }

  /** How many texts it has that were not excluded. */
  int remaining() {
    return size() - excluded.cardinality() - excludedNumbers.size();
  }

  void add(String text) {
    Integer number = numbers.of(text);
    if (number != null) {
      numbered.add(number);
      return;
    }
    ByteBuffer hash = hash(text);
    // Setting the lowest bit keeps the second long from being 0, which marks a free slot.
    add(hash.getLong(), hash.getLong() | 1);
  }

  private void add(long high, long low) {
    int at = find(high, low);
    if (slots[at + 1] == 0) {
      slots[at] = high;
      slots[at + 1] = low;
      // Grow when three quarters of the slots are taken. A slot is two longs, hence 3/8.
      if (++hashed > slots.length / 8 * 3) {
        grow();
      }
    }
  }

  /** Stops a text from counting as {@link #remaining}. Call it after all of {@link #add}. */
  void exclude(String text) {
    Integer number = numbers.known.get(text);
    if (number != null) {
      if (numbered.has(number)) {
        excludedNumbers.add(number);
      }
      return;
    }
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
    hashed = 0;
    for (int at = 0; at < before.length; at += 2) {
      if (before[at + 1] != 0) {
        add(before[at], before[at + 1]);
      }
    }
  }
}
