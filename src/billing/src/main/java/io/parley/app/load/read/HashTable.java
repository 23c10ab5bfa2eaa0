package io.parley.app.load.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.parley.app.load.option.LoadException;
import io.parley.merkle.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/**
 * A map from 64-bit hashes to numbers other than 0, with open addressing. A large table lies in a
 * temporary file, so that the heap does not grow with the input.
 */
public final class HashTable {
  private static final int MAX_SIZE = 50_000_000;

  /** A table of up to so many slots, which take 1 MiB, stays on the heap. */
  private static final int HEAP_SLOTS = 1 << 16;

  /** A slot has a hash and its number. The number of a free slot is 0. */
  private LongBuffer slots = LongBuffer.allocate(2 * 256);

  private int size;

  public static long hash(String text) {
    return ByteBuffer.wrap(Hash.sha256(text.getBytes(UTF_8)).bytes()).getLong();
  }

  int size() {
    return size;
  }

  /** It is 0 for a hash that has no number. */
  public long get(long hash) {
    return slots.get(find(hash) + 1);
  }

  /** The number must not be 0. */
  public void put(long hash, long number) {
    int at = find(hash);
    if (slots.get(at + 1) == 0 && ++size > MAX_SIZE) {
      throw new LoadException("the file has more than 50,000,000 different ids; split it");
    }
    slots.put(at, hash).put(at + 1, number);
    // A slot takes two longs, so this is when three quarters of the slots are used.
    if (size > slots.capacity() / 8 * 3) {
      grow();
    }
  }

  /** Returns the index of the slot with this hash, or of the free slot where it belongs. */
  private int find(long hash) {
    // The capacity is a power of two, so this mask keeps an index both within it and even.
    int mask = slots.capacity() - 2;
    int at = (int) hash & mask;
    while (slots.get(at + 1) != 0 && slots.get(at) != hash) {
      at = (at + 2) & mask;
    }
    return at;
  }

  private void grow() {
    LongBuffer old = slots;
    slots = allocate(2 * old.capacity());
    for (int from = 0; from < old.capacity(); from += 2) {
      if (old.get(from + 1) != 0) {
        int to = find(old.get(from));
        slots.put(to, old.get(from)).put(to + 1, old.get(from + 1));
      }
    }
  }

  private static LongBuffer allocate(int longs) {
    if (longs <= 2 * HEAP_SLOTS) {
      return LongBuffer.allocate(longs);
    }
    // The mapping outlives the file's name, and its space is freed with the buffer.
    try (FileChannel file =
        FileChannel.open(Files.createTempFile("parley-ids", null), READ, WRITE, DELETE_ON_CLOSE)) {
      return file.map(FileChannel.MapMode.READ_WRITE, 0, (long) longs * Long.BYTES).asLongBuffer();
    } catch (IOException e) {
      throw new LoadException(
          "cannot keep the file's ids in a temporary file: "
              + e
              + ". Check that the folder for temporary files is writable and has room");
    }
  }
}
