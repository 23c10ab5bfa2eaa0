package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.concurrent.QueueBounds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class OutboundQueueTest {
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final List<String> sent = new ArrayList<>();
  private final OutboundQueue<String> outbox =
      new OutboundQueue<>(new QueueBounds(3, 100), tasks::add, sent::addAll);

  @Test
  void whatWaitsIsSentInOrderByOneTask() {
    outbox.offer("a", 1);
    outbox.offer("b", 1);
    assertEquals(1, tasks.size(), "one task at a time");

    tasks.remove().run();
    assertEquals(List.of("a", "b"), sent);

    outbox.offer("c", 1);
    tasks.remove().run();
    assertEquals(List.of("a", "b", "c"), sent);
  }

  @Test
  void whatIsBeyondTheBoundsIsDropped() {
    assertEquals(DropReason.OUTBOX_FULL, outbox.offer("heavier than all", 101));
    assertNull(outbox.offer("a", 60));
    assertEquals(DropReason.OUTBOX_FULL, outbox.offer("too heavy beside it", 41));
    assertNull(outbox.offer("b", 20));
    assertNull(outbox.offer("c", 20));
    assertEquals(DropReason.OUTBOX_FULL, outbox.offer("one too many", 0));

    tasks.remove().run();
    assertEquals(List.of("a", "b", "c"), sent);
    assertNull(outbox.offer("room again", 100));
  }

  @Test
  void anExecutorThatRefusesIsAskedAgainByTheNext() {
    boolean[] refuses = {true};
    OutboundQueue<String> stubborn =
        new OutboundQueue<>(
            new QueueBounds(3, 100),
            task -> {
              if (refuses[0]) {
                throw new RejectedExecutionException();
              }
              task.run();
            },
            sent::addAll);
    assertNull(stubborn.offer("a", 1));
    refuses[0] = false;
    assertNull(stubborn.offer("b", 1));

    assertEquals(List.of("a", "b"), sent);
  }

  @Test
  void aCallerSendsItselfOnlyIfThatOvertakesNothing() {
    assertTrue(outbox.sendHere(() -> sent.add("a")));
    outbox.offer("b", 1);
    assertFalse(outbox.sendHere(() -> sent.add("too early")));
    tasks.remove().run();
    assertEquals(List.of("a", "b"), sent);
  }

  @Test
  void aClosedOneSendsNothingMore() {
    outbox.offer("a", 1);
    outbox.close();

    tasks.remove().run();
    assertEquals(DropReason.OUTBOX_FULL, outbox.offer("b", 1));
    assertFalse(outbox.sendHere(() -> sent.add("c")));
    assertEquals(List.of(), sent);
  }
}
