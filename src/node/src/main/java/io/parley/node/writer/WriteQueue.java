package io.parley.node.writer;

import io.parley.concurrent.BoundedQueue;
import io.parley.concurrent.QueueBounds;
import io.parley.node.config.WriterSettings;
import io.parley.node.error.ReplicationException;
import io.parley.replica.CellKey;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The writes that wait for the writer, bounded in number and bytes. Large writes have their own
 * queue. They get about a quarter of the writer's time while small writes are waiting. A write of
 * ten thousand entries takes as long as hundreds of others. Thread-safe.
 */
final class WriteQueue {
  /** A write above this size counts as large. */
  private static final int LARGE_BYTES = 64 * 1024;

  /** After a large write, small writes get this multiple of its duration. */
  private static final int SHARE = 3;

  /** The cap on the time that small writes get after a large write. */
  private static final long LONGEST_MICROS = 2_000_000;

  /**
   * A write, and where its outcome goes.
   *
   * @param since when it was queued, {@link System#nanoTime}
   * @param quick whether the writer answers it itself; see {@link Writer#submitQuick}
   * @param name the cells that it reads, if they are known
   */
  record PendingWrite<T>(
      Operation<T> operation,
      int bytes,
      long since,
      boolean quick,
      @Nullable CellKey name,
      CompletableFuture<T> answer) {
    /** Stages the write. Run the returned task after the commit to answer the caller. */
    Runnable stage(WriteBatch batch) {
      T result = operation.stage(batch);
      return () -> answer.complete(result);
    }

    Runnable failing(RuntimeException e) {
      return () -> answer.completeExceptionally(e);
    }
  }

  private final WriterSettings settings;
  private final LongSupplier elapsed;
  private final BoundedQueue<PendingWrite<?>> small;

  /** The large writes. They leave a quarter of the byte limit for small writes. */
  private final BoundedQueue<PendingWrite<?>> large;

  private volatile boolean stopped;

  /** When the last large write was taken. */
  private long taken;

  /** When the next large write may go ahead of small ones. */
  private long due;

  private boolean largeWriteRunning;

  /**
   * @param elapsed this node's monotonic clock, in microseconds
   */
  WriteQueue(WriterSettings settings, LongSupplier elapsed) {
    this.settings = settings;
    this.elapsed = elapsed;
    this.due = elapsed.getAsLong();
    this.small = new BoundedQueue<>(new QueueBounds(settings.queueCount(), settings.queueBytes()));
    this.large = new BoundedQueue<>(new QueueBounds(settings.queueCount(), largeBytes()));
  }

  /** Queues a write. Returns a failed future if the queue is full. */
  <T> CompletableFuture<T> add(Operation<T> operation, int bytes) {
    return add(operation, bytes, false, null);
  }

  <T> CompletableFuture<T> add(
      Operation<T> operation, int bytes, boolean quick, @Nullable CellKey name) {
    PendingWrite<T> waiting =
        new PendingWrite<>(
            operation, bytes, System.nanoTime(), quick, name, new CompletableFuture<>());
    if (offer(waiting)) {
      return waiting.answer();
    }
    return CompletableFuture.failedFuture(
        new ReplicationException(
            stopped
                ? "writer: this node is stopping, try another one"
                : "The write queue is full: %d writes of %d bytes are waiting, and the limits are %d and %d. Try again later."
                    .formatted(
                        size(),
                        small.weight() + large.weight(),
                        settings.queueCount(),
                        settings.queueBytes())));
  }

  private synchronized boolean offer(PendingWrite<?> waiting) {
    // The weight is capped at the limit of its queue, so that a larger write is still accepted when
    // nothing else waits.
    long room = waiting.bytes() > LARGE_BYTES ? largeBytes() : settings.queueBytes();
    long weight = Math.min(waiting.bytes(), room);
    return size() < settings.queueCount()
        && weight <= settings.queueBytes() - small.weight() - large.weight()
        && (waiting.bytes() > LARGE_BYTES ? large : small).offer(waiting, weight);
  }

  private long largeBytes() {
    return settings.queueBytes() / 4 * 3;
  }

  /**
   * Takes the oldest writes of one queue, as many as fit in a transaction. Only the writer may call
   * this.
   */
  List<PendingWrite<?>> take() {
    long now = elapsed.getAsLong();
    if (large.size() > 0 && (small.size() == 0 || now - due >= 0)) {
      largeWriteRunning = true;
      taken = now;
      return large.drain(1, settings.batchBytes());
    }
    return small.drain(settings.batchCount(), settings.batchBytes());
  }

  /** Records that the taken writes have committed or failed. Only the writer may call this. */
  void worked() {
    if (largeWriteRunning) {
      largeWriteRunning = false;
      long now = elapsed.getAsLong();
      due = now + Math.min(SHARE * (now - taken), LONGEST_MICROS);
    }
  }

  boolean isEmpty() {
    return size() == 0;
  }

  int size() {
    return small.size() + large.size();
  }

  /** Rejects new writes and fails the waiting ones. */
  void stop() {
    stopped = true;
    // No lambda: Payara loads no classes during undeployment, and without an earlier write the
    // required ones are not loaded yet.
    for (BoundedQueue<PendingWrite<?>> line : List.of(small, large)) {
      for (PendingWrite<?> write : line.close()) {
        write.failing(new ReplicationException("writer: this node is stopping")).run();
      }
    }
  }
}
