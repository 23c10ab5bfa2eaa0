package io.parley.text.internal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Reports how many bytes have been read so far. */
public final class CountingInput extends FilterInputStream {
  private final LongConsumer listener;
  private long count;

  public CountingInput(InputStream in, LongConsumer listener) {
    super(in);
    this.listener = listener;
  }

  @Override
  public int read() throws IOException {
    int next = in.read();
    if (next >= 0) {
      listener.accept(++count);
    }
    return next;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int read = in.read(bytes, offset, length);
    if (read > 0) {
      count += read;
      listener.accept(count);
    }
    return read;
  }
}
