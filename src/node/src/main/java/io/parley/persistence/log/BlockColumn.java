package io.parley.persistence.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.lucene.store.ByteArrayDataInput;
import org.apache.lucene.store.ByteArrayDataOutput;
import org.apache.lucene.util.compress.LZ4;

/**
 * Encodes one column of a {@link BlockRow}. The layout is: a checksum, the format, the length of
 * the dictionary, the length of the text, the text, and a tail of bytes that are not worth
 * compressing.
 *
 * <p>The <b>text</b> is the compressible content. It is in LZ4's block format, unless that saves
 * nothing. The <b>dictionary</b> is earlier data to which LZ4 may refer. It is not stored here, so
 * the reader must supply it.
 */
final class BlockColumn {
  /** Names the format. The last byte says whether the text is compressed. */
  static final int PLAIN = 0x50424c00;

  static final int COMPRESSED = PLAIN + 1;

  /** Where the format is, after the checksum. */
  static final int FORMAT_AT = Integer.BYTES;

  private static final int DICTIONARY_AT = FORMAT_AT + Integer.BYTES;
  private static final int LENGTH_AT = DICTIONARY_AT + Integer.BYTES;
  static final int TEXT_AT = LENGTH_AT + Integer.BYTES;

  /** The most bytes of a dictionary. LZ4 cannot refer further back than 64 KiB in any case. */
  private static final int MAX_DICTIONARY = 32 * 1024;

  private BlockColumn() {}

  /**
   * Frames the text in [{@code from}, {@code to}) of a buffer. The bytes before it are its
   * dictionary.
   *
   * @param id names the column, and goes only into the checksum
   */
  static byte[] write(
      long id, byte[] buffer, int from, int to, byte[] tail, LZ4.FastCompressionHashTable table)
      throws IOException {
    int length = to - from;
    int dictionary = Math.min(from, MAX_DICTIONARY);
    // LZ4 adds at most one byte in 255, and a few at the end.
    byte[] column = new byte[TEXT_AT + length + length / 255 + 16 + tail.length];
    ByteArrayDataOutput out = new ByteArrayDataOutput(column, TEXT_AT, column.length - TEXT_AT);
    if (length > 0) {
      LZ4.compressWithDictionary(buffer, from - dictionary, dictionary, length, out, table);
    }
    boolean pays = out.getPosition() - TEXT_AT < length;
    if (!pays) {
      out.reset(column, TEXT_AT, column.length - TEXT_AT);
      out.writeBytes(buffer, from, length);
    }
    out.writeBytes(tail, tail.length);
    column = Arrays.copyOf(column, out.getPosition());
    ByteBuffer.wrap(column)
        .putInt(FORMAT_AT, pays ? COMPRESSED : PLAIN)
        .putInt(DICTIONARY_AT, dictionary)
        .putInt(LENGTH_AT, length)
        .putInt(0, checksum(id, column));
    return column;
  }

  /** Whether a column is as it was written with this id. */
  static boolean isIntact(long id, byte[] column) {
    return column.length >= TEXT_AT && ByteBuffer.wrap(column).getInt(0) == checksum(id, column);
  }

  private static int checksum(long id, byte[] column) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    crc.update(column, FORMAT_AT, column.length - FORMAT_AT);
    return (int) crc.getValue();
  }

  static int dictionaryLength(byte[] column) {
    return ByteBuffer.wrap(column).getInt(DICTIONARY_AT);
  }

  static int textLength(byte[] column) {
    return ByteBuffer.wrap(column).getInt(LENGTH_AT);
  }

  /**
   * Puts at least {@code length} bytes of the text after its dictionary, into a buffer with room
   * for all of it. A damaged column may cause any unchecked exception.
   *
   * @return a reader of what follows in the column
   */
  static ByteArrayDataInput read(byte[] column, byte[] buffer, int from, int length)
      throws IOException {
    ByteArrayDataInput in = new ByteArrayDataInput(column, TEXT_AT, column.length - TEXT_AT);
    if (length > 0 && ByteBuffer.wrap(column).getInt(FORMAT_AT) != PLAIN) {
      LZ4.decompress(in, length, buffer, from);
    } else {
      in.readBytes(buffer, from, length);
    }
    return in;
  }
}
