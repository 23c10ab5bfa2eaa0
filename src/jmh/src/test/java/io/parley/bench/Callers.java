package io.parley.bench;

import io.parley.node.writer.Operation;
import io.parley.node.writer.Writer;
import io.parley.replica.Entry;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Each caller appends an event, waits until it is durable, and appends the next. Like REST calls,
 * concurrent callers hold no thread while they wait.
 */
final class Callers {
  private static final int PAYLOAD_BYTES = 200;

  private final Writer writer;
  private final AtomicLong answered = new AtomicLong();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final CountDownLatch running;
  private final byte[] payload = new byte[PAYLOAD_BYTES];
  private final long end;

  private Callers(Writer writer, int callers, Duration duration) {
    this.writer = writer;
    this.running = new CountDownLatch(callers);
    this.end = System.nanoTime() + duration.toNanos();
    new Random(7).nextBytes(payload);
  }

  /** Waits for the last answer and returns the number of answered appends. */
  static long run(Writer writer, int callers, Duration duration) throws InterruptedException {
    Callers all = new Callers(writer, callers, duration);
    if (callers == 1) {
      return all.alone();
    }
    for (int i = 0; i < callers; i++) {
      all.next();
    }
    if (!all.running.await(duration.toSeconds() + 60, TimeUnit.SECONDS)) {
      throw new AssertionError("callers: some got no answer for a minute");
    }
    if (all.failure.get() != null) {
      throw new AssertionError("append", all.failure.get());
    }
    return all.answered.get();
  }

  /** A single caller uses its own thread, as a request uses a server thread. */
  private long alone() {
    long appended = 0;
    do {
      append(writer::write).join();
      appended++;
    } while (System.nanoTime() < end);
    return appended;
  }

  /** Submits an append to the writer. */
  private interface Put {
    CompletableFuture<Entry> put(Operation<Entry> operation, int bytes);
  }

  private CompletableFuture<Entry> append(Put how) {
    // Copy the array, because an entry owns its bytes.
    byte[] own = payload.clone();
    return how.put(batch -> batch.append("application/octet-stream", own), own.length);
  }

  private void next() {
    CompletableFuture<Entry> _ =
        append(writer::submit).whenComplete((entry, thrown) -> answered(thrown));
  }

  private void answered(Throwable thrown) {
    if (thrown == null) {
      answered.incrementAndGet();
    } else {
      failure.compareAndSet(null, thrown);
    }
    if (thrown != null || System.nanoTime() > end) {
      running.countDown();
    } else {
      next();
    }
  }
}
