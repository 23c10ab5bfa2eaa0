package io.parley.segment;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A stored page is its bytes and a checksum, which also covers its place. */
final class PageFormat {
  static final int BITS = 14;

  /** The bytes of every page of a file but the last, without the checksum. */
  static final int SIZE = 1 << BITS;

  static final int CHECKSUM = Integer.BYTES;

  private PageFormat() {}

  static int pagesOf(long length) {
    return Math.toIntExact((length + SIZE - 1) >>> BITS);
  }

  static Pages.Page seal(long file, int number, byte[] bytes, int from, int length) {
    byte[] content = new byte[length + CHECKSUM];
    System.arraycopy(bytes, from, content, 0, length);
    ByteBuffer.wrap(content).putInt(length, checksum(file, number, content));
    return new Pages.Page(file, number, content);
  }

  static boolean isIntact(Pages.Page page) {
    byte[] content = page.content();
    return content.length > CHECKSUM
        && ByteBuffer.wrap(content).getInt(content.length - CHECKSUM)
            == checksum(page.file(), page.number(), content);
  }

  private static int checksum(long file, int number, byte[] content) {
    CRC32C sum = new CRC32C();
    sum.update(
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(file).putInt(number).array());
    sum.update(content, 0, content.length - CHECKSUM);
    return (int) sum.getValue();
  }
}
