package io.parley.concurrent;

import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Lets a small pool replace a thread while that waits for another system. Thread-safe. */
@NullMarked
public final class LongWaits {
  private static final ThreadLocal<IntConsumer> POOL = new ThreadLocal<>();

  private LongWaits() {}

  /** Runs a thread's work, and gives {@code pool} 1 before each long wait and -1 after it. */
  public static void observe(IntConsumer pool, Runnable work) {
    POOL.set(pool);
    try {
      work.run();
    } finally {
      POOL.remove();
    }
  }

  /** Runs a long wait. The caller must limit how many there are at once. */
  public static <T> T during(Supplier<T> wait) {
    IntConsumer pool = POOL.get();
    if (pool == null) {
      return wait.get();
    }
    try {
      pool.accept(1);
      return wait.get();
    } finally {
      pool.accept(-1);
    }
  }
}
