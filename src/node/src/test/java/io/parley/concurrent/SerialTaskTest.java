package io.parley.concurrent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.Eventually;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SerialTaskTest {
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final List<String> done = new ArrayList<>();
  private final List<RuntimeException> failures = new ArrayList<>();

  private SerialTask task(Runnable work) {
    return new SerialTask(tasks::add, work, failures::add);
  }

  @Test
  void manyThreadsThatAskAreAllServedAndRunsNeverOverlap() throws Exception {
    int askers = 4;
    int times = 5_000;
    AtomicInteger asked = new AtomicInteger();
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger seen = new AtomicInteger();
    AtomicInteger overlaps = new AtomicInteger();
    ExecutorService executor = Executors.newFixedThreadPool(askers + 2);
    try {
      SerialTask task =
          new SerialTask(
              executor,
              () -> {
                overlaps.addAndGet(inside.getAndIncrement());
                seen.set(asked.get());
                inside.decrementAndGet();
              });
      CountDownLatch ready = new CountDownLatch(askers);
      for (int i = 0; i < askers; i++) {
        executor.execute(
            () -> {
              for (int n = 0; n < times; n++) {
                asked.incrementAndGet();
                if (n % 7 != 0 || !task.runHere(() -> seen.set(asked.get()))) {
                  task.ask();
                }
              }
              ready.countDown();
            });
      }
      assertTrue(ready.await(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
      long end = System.nanoTime() + Eventually.DEADLINE.toNanos();
      while (seen.get() < askers * times && System.nanoTime() < end) {
        Thread.onSpinWait();
      }
      assertEquals(askers * times, seen.get(), "a run begins after each call");
      assertEquals(0, overlaps.get());
      assertTrue(task.stop(Eventually.DEADLINE));
    } finally {
      executor.shutdownNow();
    }
  }

  @Test
  void whatTheWorkThrowsIsToldAndDoesNotEndTheTask() {
    SerialTask task =
        task(
            () -> {
              done.add("run");
              if (done.size() == 1) {
                throw new IllegalStateException("once");
              }
            });
    task.ask();
    tasks.remove().run();
    task.ask();
    tasks.remove().run();
    assertEquals(List.of("run", "run"), done);
    assertEquals("once", failures.get(0).getMessage());
  }

  @Test
  void afterAnErrorItRunsAgainForWhoeverAskedMeanwhile() {
    SerialTask[] task = new SerialTask[1];
    task[0] =
        task(
            () -> {
              done.add("run");
              if (done.size() == 1) {
                task[0].ask();
                throw new AssertionError("once");
              }
            });
    task[0].ask();
    assertThrows(AssertionError.class, () -> tasks.remove().run());
    tasks.remove().run();
    assertEquals(2, done.size());
  }

  @Test
  void anExecutorThatRefusesIsAskedAgainByTheNext() {
    boolean[] refuses = {true};
    SerialTask task =
        new SerialTask(
            run -> {
              if (refuses[0]) {
                throw new RejectedExecutionException("busy");
              }
              run.run();
            },
            () -> done.add("run"),
            failures::add);
    task.ask();
    refuses[0] = false;
    task.ask();
    assertEquals(List.of("run"), done);
    assertEquals("busy", failures.get(0).getMessage());
  }

  @Test
  void anExecutorWithoutAThreadIsAskedAgainByTheNext() {
    boolean[] none = {true};
    SerialTask task =
        new SerialTask(
            run -> {
              if (none[0]) {
                throw new OutOfMemoryError("unable to create native thread");
              }
              run.run();
            },
            () -> done.add("run"));
    assertThrows(OutOfMemoryError.class, task::ask);
    none[0] = false;
    task.ask();
    assertEquals(List.of("run"), done);
  }

  @Test
  void workInTheCallersThreadTakesTheTurnOfARun() {
    SerialTask task = task(() -> done.add("task"));
    assertTrue(
        task.runHere(
            () -> {
              assertFalse(task.runHere(() -> done.add("never")));
              task.ask();
              done.add("here");
            }));
    assertEquals(List.of("here"), done);
    tasks.remove().run();
    assertEquals(List.of("here", "task"), done);
  }

  @Test
  void aStoppedOneBeginsNothing() {
    SerialTask task = task(() -> done.add("run"));
    task.ask();
    assertFalse(task.stop(Duration.ZERO), "one is under way");
    tasks.remove().run();
    assertTrue(task.stop(Duration.ZERO));
    assertFalse(task.runHere(() -> done.add("here")));
    assertEquals(List.of(), done);
  }
}
