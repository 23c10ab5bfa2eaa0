package io.parley.api.text;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Parses one large body at a time. Decoded text and member names can take ten times a body's size,
 * which the memory limit on bodies does not count.
 */
public final class ParseLimit {
  static final int LARGE_BYTES = 256 * 1024;

  private static final Lock LARGE = new ReentrantLock(true);

  private ParseLimit() {}

  /** Runs a parser of this body. The parser must not block. */
  public static <T> T parse(byte[] body, Supplier<T> parser) {
    if (body.length <= LARGE_BYTES) {
      return parser.get();
    }
    LARGE.lock();
    try {
      return parser.get();
    } finally {
      LARGE.unlock();
    }
  }
}
