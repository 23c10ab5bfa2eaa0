package io.parley.it.support;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeWatchTest {
  private Process node;

  @BeforeEach
  void watchAProcess(@TempDir Path folder) throws IOException {
    node = new ProcessBuilder("cat").start();
    Path output = Files.writeString(folder.resolve("console.log"), "OutOfMemoryError");
    NodeWatch.watch("n7", node.toHandle(), output);
  }

  @Test
  void aPollOnAnotherThreadEndsAndNamesTheNode() {
    var poll = CompletableFuture.runAsync(() -> eventually("never", () -> false, done -> done));
    node.destroyForcibly();
    assertNamesTheNode(assertThrows(CompletionException.class, poll::join));
    assertIsReportedOnce();
  }

  @Test
  void aBlockedTestIsInterrupted() {
    node.destroyForcibly();
    assertThrows(
        InterruptedException.class,
        () -> new CountDownLatch(1).await(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
    assertIsReportedOnce();
  }

  private static void assertIsReportedOnce() {
    assertNamesTheNode(assertThrows(AssertionError.class, () -> NodeWatch.report(null)));
    assertDoesNotThrow(() -> NodeWatch.report(null));
  }

  private static void assertNamesTheNode(Throwable failure) {
    String message = failure.getMessage();
    assertTrue(message.contains("n7 has died") && message.endsWith("OutOfMemoryError"), message);
  }
}
