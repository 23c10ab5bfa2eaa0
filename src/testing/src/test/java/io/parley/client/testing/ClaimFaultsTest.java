package io.parley.client.testing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.LiveMap;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.SetMember;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.Versioned;
import io.parley.client.WaitingClose;
import io.parley.client.Written;
import io.parley.client.testing.FaultyCluster.Faults;
import io.parley.client.testing.FaultyCluster.Sent;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Claims, updates and live maps when a node or the client ends between two of their steps. */
@NullMarked
class ClaimFaultsTest {
  private static final Duration LEASE = Duration.ofSeconds(20);

  private final FaultyCluster cluster = new FaultyCluster();
  private final List<Parley> clients = new ArrayList<>();
  private final Parley other = closedLater(cluster.direct("n2"));
  private final ParleyMap<String> theirs = seats(other);
  private final AtomicBoolean dead = new AtomicBoolean();
  private final CountDownLatch held = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  private Parley closedLater(Parley parley) {
    clients.add(parley);
    return parley;
  }

  private Parley client(Faults faults) {
    return closedLater(cluster.connection("n1", faults).connect());
  }

  private static ParleyMap<String> seats(Parley parley) {
    return parley.map("seats", Codec.text());
  }

  @AfterEach
  void close() {
    released.countDown();
    clients.forEach(Parley::close);
    cluster.close();
  }

  /** Kills n1 at the first write of the seat, after {@code last} has run. */
  private Faults killing(Faults last) {
    AtomicBoolean once = new AtomicBoolean();
    return request -> {
      if (request.node().equals("n1") && dead.get()) {
        throw new ConnectException();
      }
      if (request.writes("12A") && !once.getAndSet(true)) {
        dead.set(true);
        last.before(request);
        throw new IOException("killed");
      }
    };
  }

  /** Holds these requests up until they are {@link #released}. */
  private Faults holding(Predicate<Sent> which) {
    return request -> {
      if (which.test(request)) {
        held.countDown();
        released.await();
      }
    };
  }

  private Optional<String> version() {
    return theirs.get("12A").map(Versioned::version);
  }

  private void assertNothingIsLeft() {
    eventually("no reservation or tag", () -> other.listSets(""), List::isEmpty);
  }

  @Test
  void aClaimGoesToTheMajorityIfItsFirstNodeIsCutOff() {
    cluster.isolate("n1");
    ParleyMap<String> seats = seats(client(_ -> {}));
    Written won = seats.claim("12A", "ann").orElseThrow();
    assertEquals("ann", seats.get("12A").orElseThrow().value());
    assertEquals(Optional.of(won.version()), version());
    assertTrue(seats.remove("12A"));
    assertEquals(Optional.empty(), version());

    cluster.heal();
    assertNothingIsLeft();
    eventually("back at n1", () -> seats.put("12B", "x").version(), at -> at.startsWith("n1"));
  }

  @Test
  void aKeyIsNotTakenBecauseANodeThatIsCutOffStillHasItsValue() {
    assertTrue(theirs.claim("12A", "bob").isPresent());
    cluster.isolate("n1");
    theirs.remove("12A");
    assertTrue(seats(client(_ -> {})).claim("12A", "ann").isPresent());
  }

  @Test
  void aValueWhoseResponseIsLostIsRecognizedAtAnotherNode() {
    Written won = seats(client(killing(Sent::deliver))).claim("12A", "ann").orElseThrow();
    assertEquals(Optional.of(won.version()), version());
    assertNothingIsLeft();
  }

  @Test
  void aValueThatReturnsWithItsNodeIsWithdrawnAtAnother() {
    Faults unreplicated =
        request -> {
          cluster.isolate("n1");
          request.deliver();
        };
    ParleyMap<String> seats = seats(client(killing(unreplicated)));
    Written won = seats.claim("12A", "ann").orElseThrow();
    assertTrue(theirs.remove("12A", won.version()));
    cluster.advance(LEASE);
    cluster.heal();
    eventually("free", this::version, Optional::isEmpty);
    assertNothingIsLeft();
  }

  @Test
  void aCrashedCallersReservationShowsNowhereAndExpires() throws InterruptedException {
    LiveMap<SetMember> members = other.set("seats").live();
    var _ = seats(client(holding(request -> request.writes("12A")))).claimAsync("12A", "ann");
    held.await();
    assertEquals(Map.of(), theirs.entries());
    other.set("seats").add("own");
    assertEquals(Set.of("own"), other.set("seats").members());
    eventually("live", members::keySet, Set.of("own")::equals);
    ParleyMap<String> impatient = seats(other.withTimeout(Duration.ofMillis(100)));
    assertThrows(UnavailableException.class, () -> impatient.claim("12A", "bob"));

    cluster.advance(LEASE);
    Written won = theirs.claim("12A", "bob").orElseThrow();
    cluster.advance(Duration.ofDays(2));
    assertEquals(Optional.of(won.version()), version());
    assertEquals(Optional.empty(), theirs.claim("12A", "eve"));
  }

  @Test
  void aValueThatArrivesAfterItsReservationHasEndedIsRefused() throws InterruptedException {
    var claim = seats(client(holding(request -> request.writes("12A")))).claimAsync("12A", "ann");
    held.await();
    cluster.advance(LEASE);
    Written won = theirs.claim("12A", "bob").orElseThrow();
    theirs.remove("12A", won.version());
    won = theirs.claim("12A", "eve").orElseThrow();
    released.countDown();
    assertEquals(Optional.empty(), claim.join());
    assertEquals(Optional.of(won.version()), version());
  }

  @Test
  void anInterruptedClaimIsWithdrawn() {
    Thread caller = Thread.currentThread();
    Faults interrupting =
        request -> {
          if (request.writes("12A")) {
            caller.interrupt();
            released.await();
          } else if (request.body().contains("removeEntry") && released.getCount() == 0) {
            held.countDown();
          }
        };
    ParleyMap<String> seats = seats(client(interrupting));
    assertThrows(UnconfirmedException.class, () -> seats.claim("12A", "ann"));
    assertTrue(Thread.interrupted());
    released.countDown();
    eventually("withdrawn", () -> held.getCount() == 0 && version().isEmpty(), is -> is);
    assertNothingIsLeft();
  }

  @Test
  void aClaimFinishesInAClosedClient() throws InterruptedException {
    Parley parley = client(holding(Sent::isWrite));
    var claim = seats(parley).claimAsync("12A", "ann");
    held.await();
    CompletableFuture<Void> closed = WaitingClose.of(parley);
    released.countDown();
    closed.join();
    assertTrue(version().isPresent());
    assertEquals(claim.join().map(Written::version), version());
    assertNothingIsLeft();
    assertThrows(UnavailableException.class, () -> seats(parley).claim("12B", "ann"));
  }

  @Test
  void aClosedClientWithdrawsAClaimThatMissesTheMajorityAndItsThreadsEnd() throws Exception {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    Faults holdingValue = holding(request -> request.writes("12A"));
    Parley parley =
        closedLater(
            cluster
                .connection(
                    "n1",
                    request -> {
                      threads.add(Thread.currentThread());
                      holdingValue.before(request);
                    })
                .timeout(Duration.ofSeconds(2))
                .connect());
    var claim = seats(parley).claimAsync("12A", "ann");
    held.await();
    CompletableFuture<Void> closed = WaitingClose.of(parley);
    cluster.isolate("n1", "n2");
    released.countDown();
    assertInstanceOf(
        UnconfirmedException.class,
        assertThrows(CompletionException.class, claim::join).getCause());
    closed.join();
    for (Thread thread : threads) {
      // An open client's threads end after a minute.
      assertTrue(thread.join(Duration.ofSeconds(50)));
    }
    cluster.heal();
    assertEquals(Optional.empty(), version());
    assertNothingIsLeft();
  }

  @Test
  void aClaimLeavesAFrozenNodeWhoseLateWriteIsWithdrawn() throws Exception {
    CompletableFuture<Sent> late = new CompletableFuture<>();
    Faults frozen =
        request -> {
          if (request.node().equals("n1") && (late.isDone() || request.writes("12A"))) {
            if (late.complete(request)) {
              cluster.isolate("n1");
            }
            released.await();
          }
        };
    Written won = seats(client(frozen)).claim("12A", "ann").orElseThrow();
    late.join().deliver();
    cluster.heal();
    eventually("one value", this::version, Optional.of(won.version())::equals);
    assertNothingIsLeft();
  }

  @Test
  void anUpdateAndAClearFinishInAClosedClient() throws InterruptedException {
    theirs.put("12A", "a");
    other.set("guests").add("ann");
    Parley parley = client(holding(request -> !request.isWrite()));
    var update = seats(parley).updateAsync("12A", value -> value.map(text -> text + "b"));
    CompletableFuture<Void> clear = parley.set("guests").clearAsync();
    held.await();
    CompletableFuture<Void> closed = WaitingClose.of(parley);
    released.countDown();
    closed.join();
    assertEquals(Map.of("12A", "ab"), theirs.toMap());
    assertEquals(Set.of(), other.set("guests").members());
    assertEquals(Optional.of("ab"), update.join());
    clear.join();
    CompletableFuture<Void> late = seats(parley).clearAsync();
    assertInstanceOf(
        UnavailableException.class, assertThrows(CompletionException.class, late::join).getCause());
  }

  @Test
  void aCloseWaitsForQueuedWritesAndForOtherChanges() throws InterruptedException {
    Parley parley = client(holding(_ -> true));
    var _ = parley.counter("visits").addAsync(1);
    var _ = parley.checkpoints().openAsync("c", Set.of("n1"));
    held.await();
    CompletableFuture<Void> closed = WaitingClose.of(parley);
    released.countDown();
    closed.join();
    assertEquals(1, other.counter("visits").value().intValue());
    assertTrue(other.checkpoints().get("c").isPresent());
  }

  @Test
  void aCloseDoesNotWaitInACallbackOrAfterAnInterrupt() {
    Parley parley =
        closedLater(
            cluster
                .connection("n1", holding(Sent::isWrite))
                .timeout(Duration.ofHours(1))
                .connect());
    var write = parley.counter("visits").addAsync(1);
    Thread.currentThread().interrupt();
    parley.close();
    assertTrue(Thread.interrupted());
    var closed = write.thenRun(parley::close);
    released.countDown();
    closed.join();
    assertEquals(1, other.counter("visits").value().intValue());
  }

  @Test
  void anUpdateWhoseFunctionUsesUpItsTimeWritesNothing() {
    Parley parley = client(_ -> {});
    seats(parley).put("12B", "before");
    Duration timeout = Duration.ofMillis(500);
    long start = System.nanoTime();
    UnaryOperator<Optional<String>> slow =
        _ -> {
          eventually("late", System::nanoTime, now -> now - start > 2 * timeout.toNanos());
          return Optional.of("late");
        };
    assertThrows(
        UnavailableException.class, () -> seats(parley.withTimeout(timeout)).update("12A", slow));
    assertEquals(Map.of("12B", "before"), theirs.toMap());
  }

  @Test
  void anUpdateThatIsInterruptedBeforeItsWriteChangesNothing() {
    Thread caller = Thread.currentThread();
    // After a quicker read, the change would run on the caller's own thread.
    Parley parley =
        client(_ -> eventually("the caller waits", caller::getState, Thread.State.WAITING::equals));
    assertThrows(
        UnavailableException.class,
        () ->
            seats(parley)
                .update(
                    "12A",
                    _ -> {
                      caller.interrupt();
                      eventually("failed", released::getCount, open -> open == 0);
                      held.countDown();
                      return Optional.of("late");
                    }));
    assertTrue(Thread.interrupted());
    released.countDown();
    eventually("returned", held::getCount, open -> open == 0);
    seats(parley).put("12B", "after");
    assertEquals(Map.of("12B", "after"), theirs.toMap());
  }

  @Test
  void anUpdateThatIsInterruptedDuringItsWriteIsUnconfirmed() {
    Thread caller = Thread.currentThread();
    Faults interrupting =
        request -> {
          if (request.isWrite()) {
            caller.interrupt();
            released.await();
          }
        };
    ParleyMap<String> seats = seats(client(interrupting));
    assertThrows(UnconfirmedException.class, () -> seats.update("12A", _ -> Optional.of("a")));
    assertTrue(Thread.interrupted());
  }

  @Test
  void aLiveMapFollowsTheCallsToAnotherNodeAndBack() throws InterruptedException {
    Parley parley =
        client(
            request -> {
              if (request.node().equals("n1") && dead.get()) {
                throw new ConnectException();
              }
            });
    ParleyMap<String> seats = seats(parley);
    LiveMap<Versioned<String>> live = seats.live();
    assertTrue(live.awaitCurrent(Eventually.DEADLINE));

    // The stream stays open at n1, as it does at a frozen node.
    dead.set(true);
    cluster.isolate("n1");
    seats.put("12A", "at n2");
    eventually("at n2", () -> live.containsKey("12A") && !live.isStale(), is -> is);
    assertFalse(live.isCutOff());

    cluster.heal();
    cluster.isolate("n1");
    dead.set(false);
    eventually("back at n1", () -> live.isCutOff() && !live.isStale(), is -> is);
    seats.put("12B", "at n1");
    eventually("at n1", live::keySet, Set.of("12A", "12B")::equals);
    assertEquals(Set.of("12A"), theirs.entries().keySet());
  }
}
