package io.parley.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ParseLimitTest {
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void onlyALargeBodyWaitsAndAFailedParserLetsItIn() throws Exception {
    byte[] small = new byte[ParseLimit.LARGE_BYTES];
    byte[] large = new byte[small.length + 1];
    FutureTask<Integer> second = new FutureTask<>(() -> ParseLimit.parse(large, () -> 2));
    Thread thread = new Thread(second);
    assertThrows(
        IllegalStateException.class,
        () ->
            ParseLimit.parse(
                large,
                () -> {
                  thread.start();
                  while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
                    Thread.onSpinWait();
                  }
                  assertEquals(
                      1,
                      CompletableFuture.supplyAsync(() -> ParseLimit.parse(small, () -> 1)).join());
                  assertFalse(second.isDone());
                  throw new IllegalStateException("invalid");
                }));
    assertEquals(2, second.get());
  }
}
