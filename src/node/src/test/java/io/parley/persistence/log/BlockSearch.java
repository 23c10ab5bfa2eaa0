package io.parley.persistence.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decompresses the blocks of entries that lie anywhere in a file, even dead or partial ones. */
public final class BlockSearch {
  /** The three bytes with which each format begins. */
  private static final String FORMAT =
      new String(ByteBuffer.allocate(4).putInt(BlockColumn.PLAIN).array(), 0, 3, ISO_8859_1);

  private static final int MAX_TEXT = 1 << 20;

  /** PostgreSQL stores a long value in chunks, each after the value's id, a number and a length. */
  private static final int CHUNK = 1996;

  private static final int CHUNK_HEADER = 12;

  private final String file;
  private final ByteBuffer bytes;

  private BlockSearch(String file) {
    this.file = file;
    this.bytes = ByteBuffer.wrap(file.getBytes(ISO_8859_1)).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The columns of blocks in a file, whose characters stand for bytes. */
  public static List<byte[]> columns(String file) {
    return file.contains(FORMAT) ? new BlockSearch(file).columns() : List.of();
  }

  /**
   * Gives the texts that a column may have. Nothing tells which headers are the dictionary of a
   * column of bodies, so all that fit are tried.
   *
   * @param columns those of all files, because PostgreSQL stores long values apart
   */
  public static Function<byte[], Stream<String>> decoder(Stream<byte[]> columns) {
    Map<Integer, Set<String>> headers = new HashMap<>();
    columns
        .filter(column -> BlockColumn.dictionaryLength(column) == 0)
        .map(column -> text(column, ""))
        .forEach(text -> headers.computeIfAbsent(text.length(), n -> new HashSet<>()).add(text));
    return column -> {
      int length = BlockColumn.dictionaryLength(column);
      return headers.getOrDefault(length, Set.of("\0".repeat(length))).stream()
          .map(dictionary -> text(column, dictionary));
    };
  }

  private List<byte[]> columns() {
    List<byte[]> columns = new ArrayList<>();
    for (int at = file.indexOf(FORMAT, BlockColumn.FORMAT_AT);
        at >= 0;
        at = file.indexOf(FORMAT, at + 1)) {
      int start = at - BlockColumn.FORMAT_AT;
      byte[] frame = Arrays.copyOfRange(bytes.array(), start, start + BlockColumn.TEXT_AT);
      int length = BlockColumn.textLength(frame);
      int dictionary = BlockColumn.dictionaryLength(frame);
      if (length > 0 && length < MAX_TEXT && dictionary >= 0 && dictionary < MAX_TEXT) {
        columns.add(
            isFirstChunk(start)
                ? chunks(start)
                : Arrays.copyOfRange(bytes.array(), start, start + frame.length + length));
      }
    }
    return columns;
  }

  private boolean isFirstChunk(int start) {
    return start >= CHUNK_HEADER && bytes.getInt(start - 8) == 0 && chunkLength(start) == CHUNK;
  }

  private int chunkLength(int start) {
    return (bytes.getInt(start - 4) >>> 2) - 4;
  }

  private byte[] chunks(int first) {
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    ByteBuffer next = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
    next.putInt(0, bytes.getInt(first - CHUNK_HEADER));
    int start = first;
    while (start >= CHUNK_HEADER && start < file.length()) {
      int length = Math.min(Math.min(CHUNK, chunkLength(start)), file.length() - start);
      value.write(bytes.array(), start, Math.max(0, length));
      if (length < CHUNK) {
        break;
      }
      next.putInt(4, value.size() / CHUNK);
      // As a rule, it is in the same page or the next.
      String header = new String(next.array(), ISO_8859_1);
      int near = file.indexOf(header, start - 8192);
      start = (near >= 0 ? near : file.indexOf(header)) + CHUNK_HEADER;
    }
    return Arrays.copyOf(value.toByteArray(), Math.max(CHUNK, value.size()));
  }

  private static String text(byte[] column, String dictionary) {
    int length = BlockColumn.textLength(column);
    byte[] buffer = Arrays.copyOf(dictionary.getBytes(ISO_8859_1), dictionary.length() + length);
    try {
      BlockColumn.read(column, buffer, dictionary.length(), length);
    } catch (IOException | RuntimeException | AssertionError e) {
      // The buffer has what came before the overwritten part.
    }
    return new String(buffer, dictionary.length(), length, ISO_8859_1);
  }
}
