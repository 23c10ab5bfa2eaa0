package io.parley.persistence.h2;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The bytes of an H2 file that no row needed at one moment: free blocks, replaced pages, and the
 * padding of chunks, where H2 leaves whatever its buffer held before.
 *
 * <p>They are zeroed in place. Live pages neither move nor change, so this needs no disk space, and
 * a crash in the middle harms nothing. Every method must run while {@link H2Internals#locked}.
 *
 * <p>H2's file is a header and then <b>chunks</b> of whole blocks. Each <b>store</b>, which is H2's
 * write of its changed pages, adds a chunk: the pages, a table of contents with their offsets,
 * padding, and a footer. An instance serves one pass of {@link FileWipe}.
 */
final class DeadBytes {
  /** The unit in which H2 allocates its file, in bytes. The next two sizes are H2's too. */
  private static final int BLOCK = 4096;

  private static final int FILE_HEADER = 2 * BLOCK;
  private static final int CHUNK_FOOTER = 128;

  /** The bytes that one call of {@link #zeroNext} covers. H2 cannot store during that call. */
  static final int WINDOW = 4 << 20;

  /**
   * One chunk of H2's file, as it was when the pass began.
   *
   * @param tocAt where its table of contents begins, after the pages
   * @param dead the numbers of the replaced pages
   */
  private record Chunk(Object ofH2, Object id, long start, long end, int tocAt, BitSet dead) {}

  private final H2Internals h2;

  /** The number of the last store when the pass began. */
  private final long version;

  /** The chunks at that moment, by their position in the file. */
  private final NavigableMap<Long, Chunk> chunks = new TreeMap<>();

  /** The last store that is known to be on disk. */
  private long anchored = -1;

  /**
   * The position below which the file has yet to be zeroed. The pass runs backwards: if a power cut
   * spoils the file's header, H2 tries the last chunk first. So that chunk must be the first to
   * lose its old root, which could lead to pages that are zeroed already.
   */
  private long remaining;

  /** Notes what the last store left dead. */
  DeadBytes(H2Internals h2) throws ReflectiveOperationException {
    this.h2 = h2;
    this.version = h2.version();
    this.remaining = size();
    // H2 reuses its write buffers. Drop them, or their old bytes would become the padding of new
    // chunks.
    ((Collection<?>) h2.field("FileStore", "writeBufferPool").get(h2.file())).clear();
    Field block = h2.field("Chunk", "block");
    Field length = h2.field("Chunk", "len");
    Field toc = h2.field("Chunk", "tocPos");
    Field occupancy = h2.field("Chunk", "occupancy");
    for (Map.Entry<?, ?> listed : listed().entrySet()) {
      Object chunk = listed.getValue();
      long start = block.getLong(chunk) * BLOCK;
      // A chunk at block 0 has no place in the file.
      if (start > 0) {
        long end = start + (long) length.getInt(chunk) * BLOCK;
        BitSet dead = (BitSet) ((BitSet) occupancy.get(chunk)).clone();
        chunks.put(start, new Chunk(chunk, listed.getKey(), start, end, toc.getInt(chunk), dead));
      }
    }
  }

  /** False once the database has been reopened. */
  boolean isOf(H2Internals current) {
    return h2.equals(current);
  }

  /**
   * Whether a running query may still read these pages, or the file does not list all of them as
   * dead yet. Only a later store ends that.
   */
  boolean isInUse() throws ReflectiveOperationException {
    return (long) H2Internals.call(h2.store(), "getOldestVersionToKeep") <= version;
  }

  boolean isZeroed() {
    return remaining <= FILE_HEADER;
  }

  /** Zeroes the dead bytes of the next {@link #WINDOW}, and forces that to disk. */
  void zeroNext() throws ReflectiveOperationException {
    // A restart must not return to an earlier store, whose pages are about to be zeroed.
    if (anchored != h2.version()) {
      h2.anchor();
      anchored = h2.version();
    }
    long end = Math.min(remaining, size());
    long start = Math.max(FILE_HEADER, (end - WINDOW) / BLOCK * BLOCK);
    Window window = new Window(start, end);
    // First zero the blocks that are free now, and then the dead parts of the noted chunks.
    BitSet used =
        (BitSet)
            h2.field("FreeSpaceBitSet", "set")
                .get(h2.field("RandomAccessStore", "freeSpace").get(h2.file()));
    for (long at = start; at < end; at += BLOCK) {
      if (!used.get((int) (at / BLOCK))) {
        window.zero(at, at + BLOCK);
      }
    }
    Map<?, ?> listed = listed();
    Method getToc = h2.ofFile("getToC", h2.type("Chunk"));
    Field block = h2.field("Chunk", "block");
    for (Chunk chunk : chunks.headMap(end, false).descendingMap().values()) {
      if (chunk.end() <= start) {
        break;
      }
      // The place of a chunk that is gone is free, or holds a newer one.
      if (listed.containsKey(chunk.id())) {
        if (block.getLong(chunk.ofH2()) * BLOCK != chunk.start()) {
          throw new IllegalStateException("H2 has moved chunk " + chunk.id());
        }
        zero(chunk, (long[]) getToc.invoke(h2.file(), chunk.ofH2()), window);
      }
    }
    window.write();
    remaining = start;
  }

  /**
   * Zeroes a chunk's dead pages, each up to the next page, and the padding between its table of
   * contents and its footer.
   */
  private static void zero(Chunk chunk, long[] toc, Window window) {
    for (int page : chunk.dead().stream().toArray()) {
      int next = page + 1 < toc.length ? offset(toc[page + 1]) : chunk.tocAt();
      window.zero(chunk.start() + offset(toc[page]), chunk.start() + next);
    }
    window.zero(
        chunk.start() + chunk.tocAt() + (long) toc.length * Long.BYTES, chunk.end() - CHUNK_FOOTER);
  }

  /**
   * A page's offset in its chunk. H2 packs it into the 32 bits above the lowest 6 of an element of
   * the table of contents.
   */
  private static int offset(long tocElement) {
    return (int) (tocElement >> 6);
  }

  private Map<?, ?> listed() throws ReflectiveOperationException {
    return (Map<?, ?>) H2Internals.call(h2.file(), "getChunks");
  }

  private long size() throws ReflectiveOperationException {
    return (long) H2Internals.call(h2.file(), "size");
  }

  /** Whole blocks of the file. They pass through H2, which holds the file's lock and cipher. */
  private final class Window {
    private final long start;
    private final byte[] bytes;
    private final BitSet changed = new BitSet();

    Window(long start, long end) throws ReflectiveOperationException {
      this.start = start;
      this.bytes = new byte[(int) (end - start)];
      Method read = h2.ofFile("readFully", h2.type("Chunk"), long.class, int.class);
      ((ByteBuffer) read.invoke(h2.file(), null, start, bytes.length)).get(bytes);
    }

    /**
     * Zeroes a range of positions in the file, as far as it lies in the window. Leading zeros are
     * skipped, so blocks that are clean already are not written again.
     */
    void zero(long from, long to) {
      for (int at = index(from), end = index(to); at < end; at++) {
        if (bytes[at] != 0) {
          Arrays.fill(bytes, at, end, (byte) 0);
          changed.set(at / BLOCK, (end - 1) / BLOCK + 1);
          return;
        }
      }
    }

    private int index(long position) {
      return (int) Math.max(0, Math.min(bytes.length, position - start));
    }

    void write() throws ReflectiveOperationException {
      Method write = h2.ofFile("writeFully", h2.type("Chunk"), long.class, ByteBuffer.class);
      for (int block = changed.nextSetBit(0); block >= 0; ) {
        int after = changed.nextClearBit(block);
        int from = block * BLOCK;
        int to = Math.min(bytes.length, after * BLOCK);
        write.invoke(
            h2.file(), null, start + from, ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, to)));
        block = changed.nextSetBit(after);
      }
      if (!changed.isEmpty()) {
        H2Internals.call(h2.file(), "sync");
      }
    }
  }
}
