package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/** Closes a client whose open writes the test is holding up. */
@NullMarked
public final class WaitingClose {
  private WaitingClose() {}

  /** Returns when the close is waiting. The result completes when that has returned. */
  public static CompletableFuture<Void> of(Parley parley) {
    AtomicReference<Thread> closer = new AtomicReference<>();
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(
            parley::close, work -> closer.set(Thread.ofPlatform().start(work)));
    Thread.State state =
        eventually(
            "the close waits or has returned",
            closer.get()::getState,
            now -> now == Thread.State.TIMED_WAITING || now == Thread.State.TERMINATED);
    assertEquals(Thread.State.TIMED_WAITING, state, "the close has not waited");
    return closed;
  }
}
