package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.call.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An interrupt ends a call to a silent node, whose timeout would outlast the test. */
class InterruptsTest {
  private final UnreliableNode node = new UnreliableNode(1, 0).named("n1");
  private final Parley parley = connect(node.uri());

  InterruptsTest() throws IOException {}

  @AfterEach
  void close() {
    node.thaw();
    parley.close();
    node.close();
  }

  /** Interrupts a call once it waits, and returns its failure. */
  private static @Nullable ParleyException interrupted(Runnable call) throws Exception {
    FutureTask<@Nullable ParleyException> task =
        new FutureTask<>(
            () -> {
              ParleyException failure = null;
              try {
                call.run();
              } catch (ParleyException e) {
                failure = e;
                assertInstanceOf(InterruptedException.class, e.getCause());
              }
              assertTrue(Thread.interrupted(), "the thread stays interrupted");
              return failure;
            });
    Thread caller = Thread.ofPlatform().start(task);
    eventually("it waits", caller::getState, Thread.State.WAITING::equals);
    caller.interrupt();
    return task.get();
  }

  @Test
  void aReadHasChangedNothing() throws Exception {
    node.freeze();
    for (Runnable read :
        List.<Runnable>of(
            parley.counter("x")::value,
            parley::replica,
            parley::listViews,
            parley.counters("")::list,
            parley.set("s")::members,
            parley.set("s")::clear,
            parley.checkpoints()::list,
            parley.receipts()::suggestedPolicy,
            () -> parley.log().read("", 1))) {
      assertInstanceOf(UnavailableException.class, interrupted(read));
    }
    assertNull(interrupted(() -> assertFalse(parley.isReady())));
  }

  @Test
  void aWriteThatANodeHasIsUnconfirmed() throws Exception {
    for (Runnable write :
        List.<Runnable>of(
            () -> parley.counter("x").add(1),
            () -> parley.log().atLeastOnce().append("x", Codec.text()),
            () -> parley.checkpoints().open("c", Set.of("n1")),
            () -> parley.stream("s").appendEvent(OutgoingEvent.of("/shop", "7", "placed")))) {
      parley.counter("contact").add(1);
      node.freeze();
      assertEquals(
          node.uri(), assertInstanceOf(UnconfirmedException.class, interrupted(write)).node());
      node.thaw();
    }
  }

  @Test
  void aWriteThatNoNodeHasIsNeverSent() throws Exception {
    node.freeze();
    assertInstanceOf(UnavailableException.class, interrupted(() -> parley.counter("x").add(1)));
    node.thaw();
    parley.counter("later").add(1);
    assertEquals(List.of("later"), node.entries());
  }

  @Test
  void aCallThatHasGoneOnToAnotherStepIsUnconfirmed() throws Exception {
    CompletableFuture<?> first = parley.counter("first").addAsync(1);
    first.join();
    node.freeze();
    CompletableFuture<?> both = first.thenCompose(_ -> parley.counter("second").addAsync(1));
    assertInstanceOf(UnconfirmedException.class, interrupted(() -> Outcome.of(both)));
  }

  @Test
  void aConsumerEndsWithoutAFailure() throws Exception {
    node.freeze();
    LogConsumer consumer = parley.log().consumer(CursorStore.inMemory(), _ -> {});
    assertNull(interrupted(consumer));
  }
}
