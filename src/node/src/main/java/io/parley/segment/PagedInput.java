package io.parley.segment;

import java.io.EOFException;
import java.io.IOException;
import java.util.Objects;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.RandomAccessInput;
import org.apache.lucene.util.BitUtil;

/** Reads a part of a file. It keeps the page that it is in, so most reads touch no lock. */
final class PagedInput extends IndexInput implements RandomAccessInput {
  private static final int MAX_AHEAD = 16;
  private static final byte[] NONE = new byte[0];

  private final PagedDirectory directory;
  private final PagedFile file;
  private final long offset;
  private final long length;
  private byte[] page = NONE;

  /** The positions in this input at which the page begins, and at which its usable part ends. */
  private long start;

  private long end;
  private long position;

  /**
   * The number of the loaded page. It begins at -2, so that even page 0 does not count as the next
   * one.
   */
  private int number = -2;

  /** How many pages a miss fetches. It grows while the reader goes forward. */
  private int ahead = 1;

  PagedInput(String name, PagedDirectory directory, PagedFile file, long offset, long length) {
    super(name);
    this.directory = directory;
    this.file = file;
    this.offset = offset;
    this.length = length;
  }

  /** Loads the page of a position, and returns the index in it. */
  private int locate(long at) throws IOException {
    if (at < start || at >= end) {
      if (at < 0 || at >= length) {
        throw new EOFException("position " + at + " is outside " + this);
      }
      int next = (int) ((offset + at) >>> PageFormat.BITS);
      ahead = next == number + 1 ? Math.min(MAX_AHEAD, 2 * ahead) : 1;
      page =
          directory.page(file, next, Math.min(ahead, PageFormat.pagesOf(offset + length) - next));
      number = next;
      start = ((long) next << PageFormat.BITS) - offset;
      end = Math.min(length, start + page.length - PageFormat.CHECKSUM);
    }
    return (int) (at - start);
  }

  @Override
  public byte readByte(long at) throws IOException {
    int index = locate(at);
    return page[index];
  }

  @Override
  public short readShort(long at) throws IOException {
    int index = locate(at);
    return at + Short.BYTES <= end
        ? (short) BitUtil.VH_LE_SHORT.get(page, index)
        : (short) across(at, Short.BYTES);
  }

  @Override
  public int readInt(long at) throws IOException {
    int index = locate(at);
    return at + Integer.BYTES <= end
        ? (int) BitUtil.VH_LE_INT.get(page, index)
        : (int) across(at, Integer.BYTES);
  }

  @Override
  public long readLong(long at) throws IOException {
    int index = locate(at);
    return at + Long.BYTES <= end
        ? (long) BitUtil.VH_LE_LONG.get(page, index)
        : across(at, Long.BYTES);
  }

  /** Reads a little-endian number that spans two pages. */
  private long across(long at, int bytes) throws IOException {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (readByte(at + i) & 0xFFL) << (Byte.SIZE * i);
    }
    return value;
  }

  private void copy(long at, byte[] bytes, int from, int count) throws IOException {
    for (int done = 0; done < count; ) {
      int index = locate(at + done);
      int some = (int) Math.min(count - done, end - at - done);
      System.arraycopy(page, index, bytes, from + done, some);
      done += some;
    }
  }

  @Override
  public byte readByte() throws IOException {
    return readByte(position++);
  }

  @Override
  public short readShort() throws IOException {
    position += Short.BYTES;
    return readShort(position - Short.BYTES);
  }

  @Override
  public int readInt() throws IOException {
    position += Integer.BYTES;
    return readInt(position - Integer.BYTES);
  }

  @Override
  public long readLong() throws IOException {
    position += Long.BYTES;
    return readLong(position - Long.BYTES);
  }

  @Override
  public void readBytes(byte[] bytes, int from, int count) throws IOException {
    copy(position, bytes, from, count);
    position += count;
  }

  @Override
  public long getFilePointer() {
    return position;
  }

  @Override
  public void seek(long at) throws IOException {
    if (at < 0 || at > length) {
      throw new EOFException("position " + at + " is outside " + this);
    }
    position = at;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public IndexInput slice(String description, long from, long count) {
    Objects.checkFromIndexSize(from, count, length);
    return new PagedInput(description, directory, file, offset + from, count);
  }

  @Override
  public void close() {}
}
