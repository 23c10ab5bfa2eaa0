package io.parley.node.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import io.parley.it.support.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = Eventually.DEADLINE_MINUTES, unit = TimeUnit.MINUTES)
class GuardedStoreTest {
  private static final Duration NEVER = Duration.ofDays(1);

  private final ArchiveThreads threads = new ArchiveThreads(Thread::new);
  private final AtomicLong nanos = new AtomicLong();
  private final Semaphore reads = new Semaphore(0);
  private final CompletableFuture<Optional<ObjectStore.Stored>> response =
      new CompletableFuture<>();
  private final GuardedStore store = guarded(NEVER);
  private volatile boolean down;
  private volatile boolean full;

  /** Is full, and its reads ignore interrupts, like those of a hung mount. */
  private final class Hanging implements ObjectStore {
    @Override
    public String name() {
      return "cold";
    }

    @Override
    public void check() {
      if (full) {
        throw failure("full");
      }
    }

    @Override
    public Optional<Stored> get(String key) {
      reads.release();
      return response.join();
    }

    @Override
    public boolean put(String key, byte[] bytes, String tag) {
      if (key.equals("slow")) {
        return get(key).isEmpty();
      }
      throw failure("full");
    }

    @Override
    public void delete(String key) {
      throw new NoClassDefFoundError("Parser");
    }

    @Override
    public List<String> list(String prefix, String after, int max) {
      if (down) {
        throw failure("no such bucket");
      }
      return List.of("a");
    }
  }

  private static ArchiveException failure(String problem) {
    return new ArchiveException(ArchiveException.Kind.UNAVAILABLE, "cold", problem, null);
  }

  private GuardedStore guarded(Duration timeout) {
    return new GuardedStore("cold", Hanging::new, threads, timeout, 2, nanos::get);
  }

  private CompletableFuture<?> waitingRead(Executor executor) {
    CompletableFuture<?> read = CompletableFuture.supplyAsync(() -> store.get("a"), executor);
    reads.acquireUninterruptibly();
    return read;
  }

  private CompletableFuture<?> waitingRead() {
    return waitingRead(work -> new Thread(work).start());
  }

  private static void fails(String problem, Runnable call) {
    String message = assertThrows(RuntimeException.class, call::run).getMessage();
    assertTrue(message.contains("Archive cold: " + problem), message);
  }

  @AfterEach
  void stop() {
    response.complete(Optional.empty());
    threads.stop(NEVER);
  }

  @Test
  void aHungCallTimesOut() {
    fails(
        "no response within parley.archive.timeout", () -> guarded(Duration.ofMillis(1)).get("a"));
  }

  @Test
  void onlyAFewReadersWaitAndTheArchiverIsNotOneOfThem() {
    List<CompletableFuture<?>> waiting =
        List.of(waitingRead(), waitingRead(), waitingRead(threads.transfers));
    fails("2 reads are already waiting", () -> store.get("a"));
    fails("2 reads are already waiting", () -> store.await(response));
    response.complete(Optional.empty());
    waiting.forEach(CompletableFuture::join);
    assertEquals(Optional.empty(), store.get("a"));
  }

  @Test
  void aFailedCheckFailsAllCallsUntilOneSucceeds() {
    CompletableFuture<?> waiting = waitingRead();
    down = true;
    fails("no such bucket", store::check);
    fails("no such bucket", waiting::join);
    fails("no such bucket", () -> store.get("a"));
    assertEquals(2, store.requests());
    assertTrue(store.isCheckDue());
    down = false;
    store.check();
    assertEquals(Optional.empty(), store.outage());
    assertEquals(List.of("a"), store.list("", "", 1));
  }

  @Test
  void aFullStoreCanBeRead() {
    store.check();
    assertFalse(store.isCheckDue());
    fails("full", () -> store.put("a", new byte[1], null));
    assertTrue(store.isCheckDue());
    full = true;
    fails("full", store::check);
    assertEquals(List.of("a"), store.list("", "", 1));
    assertEquals(2, store.failures());
  }

  @Test
  void anUnexpectedFailureNamesTheArchive() {
    fails("java.lang.NoClassDefFoundError: Parser", () -> store.delete("a"));
  }

  @Test
  void aSlowCallIsReportedWhileItRunsAndForAMinute() {
    store.check();
    CompletableFuture<?> waiting = waitingRead();
    assertEquals(Optional.empty(), store.slowness());
    nanos.addAndGet(Duration.ofSeconds(6).toNanos());
    assertEquals(
        Optional.of("Archive cold: requests take more than 5 s. Check its disk or the network"),
        store.slowness());
    response.complete(Optional.empty());
    waiting.join();
    assertTrue(store.slowness().isPresent());
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertEquals(Optional.empty(), store.slowness());
  }

  @Test
  void shutdownDoesNotWaitForAHungCall() {
    CompletableFuture<?> waiting = waitingRead(threads.control);
    store.close();
    threads.stop(NEVER);
    fails("this node is stopping", waiting::join);
    fails("this node is stopping", () -> store.get("a"));
  }

  @Test
  void noCheckSucceedsWhileAnAbandonedWriteMayStillHappen() {
    CompletableFuture<?> write =
        CompletableFuture.supplyAsync(
            () -> store.put("slow", new byte[1], null), threads.transfers);
    reads.acquireUninterruptibly();
    store.check();
    down = true;
    fails("no such bucket", store::check);
    fails("no such bucket", write::join);
    down = false;
    fails("an earlier write still hangs", store::check);
    response.complete(Optional.empty());
    Eventually.eventually("the write has ended", store::check);
  }
}
