package io.parley.client.internal.watch;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** Callbacks that wait are replaced by later ones, and their number is limited. */
class BacklogTest {
  private final Queue<Runnable> threads = new ConcurrentLinkedQueue<>();
  private final Backlog backlog = new Backlog(threads::add, 10_000);
  private final List<String> done = new ArrayList<>();

  @Test
  void aLaterTaskTakesThePlaceOfOneWithItsKey() {
    for (int i = 0; i < 1000; i++) {
      for (String key : List.of("a", "b")) {
        String text = key + i;
        backlog.add(key, 1000, () -> done.add(text));
      }
    }
    assertEquals(1, threads.size());
    threads.remove().run();
    assertEquals(List.of("a999", "b999"), done);
  }

  @Test
  void aFullBacklogHoldsItsCallerUp() throws InterruptedException {
    Thread reader = new Thread(() -> backlog.add("a", 20_000, () -> done.add("a")));
    reader.start();
    eventually("it waits", reader::getState, Thread.State.WAITING::equals);
    threads.remove().run();
    reader.join();
    assertEquals(List.of("a"), done);
  }

  @Test
  void anErrorOfOneTaskLeavesTheOthersToRun() {
    backlog.add(
        "a",
        0,
        () -> {
          throw new StackOverflowError();
        });
    backlog.add("b", 0, () -> done.add("b"));
    assertThrows(StackOverflowError.class, threads.remove()::run);
    threads.remove().run();
    assertEquals(List.of("b"), done);
  }
}
