package io.parley.node.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.config.WriterSettings;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WriteQueueTest {
  private static final int LARGE = 1 << 20;

  private final AtomicLong micros = new AtomicLong();
  private final WriteQueue queue =
      new WriteQueue(new WriterSettings(1000, 64L << 20, 1000, 4L << 20), micros::get);

  private void add(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      assertFalse(queue.add(batch -> true, bytes).isDone());
    }
  }

  /** A large write takes 100 µs, and then the small ones that came meanwhile are taken. */
  private void largeBeside(int small) {
    assertEquals(LARGE, queue.take().get(0).bytes());
    add(small, 200);
    micros.addAndGet(100);
    queue.worked();
    assertEquals(small, queue.take().size());
  }

  @Test
  void aLargeWriteWaitsOnlyWhileSmallOnesDo() {
    add(3, LARGE);
    largeBeside(100);
    largeBeside(100);
    assertEquals(LARGE, queue.take().get(0).bytes());
    assertTrue(queue.isEmpty());
  }

  @Test
  void largeWritesLeaveAQuarterOfTheBytesToSmallOnes() {
    add(48, LARGE);
    assertTrue(queue.add(batch -> true, LARGE).isCompletedExceptionally());
    add(256, 64 * 1024);
    assertTrue(queue.add(batch -> true, 1).isCompletedExceptionally());
  }
}
