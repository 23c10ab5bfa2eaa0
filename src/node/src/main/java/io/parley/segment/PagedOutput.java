package io.parley.segment;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Hands a new file to its directory page by page. */
final class PagedOutput extends OutputStream {
  private final PagedDirectory directory;
  private final PagedFile file;
  private byte[] page = new byte[256];
  private int used;

  PagedOutput(PagedDirectory directory, PagedFile file) {
    this.directory = directory;
    this.file = file;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, PageFormat.SIZE - used);
      if (used + count > page.length) {
        page = Arrays.copyOf(page, Math.min(PageFormat.SIZE, 2 * (used + count)));
      }
      System.arraycopy(bytes, from + done, page, used, count);
      used += count;
      done += count;
      if (used == PageFormat.SIZE) {
        endPage();
      }
    }
  }

  private void endPage() throws IOException {
    int length = used;
    used = 0;
    if (length > 0) {
      directory.append(
          file, PageFormat.seal(file.number, PageFormat.pagesOf(file.length), page, 0, length));
    }
  }

  @Override
  public void close() throws IOException {
    endPage();
  }
}
