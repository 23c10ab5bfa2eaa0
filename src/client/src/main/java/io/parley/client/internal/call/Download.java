package io.parley.client.internal.call;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes a JSON object of any size from a node to the caller's thread, in constant memory. Java's
 * own {@code InputStream} of a response would wait for a frozen node forever.
 */
public final class Download implements BodySubscriber<byte[]> {
  /** Some bytes, the end, or a failure. */
  private record Part(List<ByteBuffer> buffers, boolean isLast, @Nullable Throwable failure) {}

  private final BlockingQueue<Part> parts = new LinkedBlockingQueue<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private volatile boolean ended;

  private Download() {}

  /** Fails over until a response begins. After that, a retry would repeat bytes. */
  public static void copy(Nodes nodes, String path, OutputStream out) throws IOException {
    // The attempts run one after another, and the last is the one that succeeded.
    Deque<Download> attempts = new ConcurrentLinkedDeque<>();
    try {
      Outcome.of(
          RepeatableCall.ofView(
              nodes,
              (endpoint, time) -> {
                Download attempt = new Download();
                attempts.add(attempt);
                return nodes.calls().stream(endpoint.node(), path, nodes.demanded(), attempt, time);
              }));
      attempts.getLast().transferTo(out, nodes.timeout());
    } finally {
      attempts.forEach(Download::cancel);
    }
  }

  private void transferTo(OutputStream out, Duration timeout) throws IOException {
    byte last = 0;
    for (Part part = next(timeout); !part.isLast(); part = next(timeout)) {
      for (ByteBuffer buffer : part.buffers()) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        out.write(bytes);
        for (byte one : bytes) {
          last = Character.isWhitespace(one) ? last : one;
        }
      }
    }
    // A server or proxy may end a response properly although its source has failed.
    if (last != '}') {
      throw new IOException("The transfer broke off: the response ends within the file");
    }
  }

  private Part next(Duration timeout) throws IOException {
    // Asking for one part at a time is what keeps the memory constant.
    var _ = subscription.thenAccept(source -> source.request(1));
    Part part;
    try {
      part = parts.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("The transfer was interrupted");
    }
    if (part == null) {
      throw new HttpTimeoutException("The transfer broke off: nothing has arrived for " + timeout);
    }
    if (part.failure() != null) {
      throw new IOException("The transfer broke off: " + part.failure(), part.failure());
    }
    return part;
  }

  /** Frees the connection, unless the response has ended. */
  private void cancel() {
    if (!ended) {
      var _ = subscription.thenAccept(Flow.Subscription::cancel);
    }
  }

  /**
   * Returns a completed stage, so that the call ends with the headers and the caller's thread can
   * read the body.
   */
  @Override
  public CompletionStage<byte[]> getBody() {
    return CompletableFuture.completedFuture(new byte[0]);
  }

  @Override
  public void onSubscribe(Flow.Subscription source) {
    subscription.complete(source);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    parts.add(new Part(buffers, false, null));
  }

  @Override
  public void onError(Throwable failure) {
    parts.add(new Part(List.of(), true, failure));
  }

  @Override
  public void onComplete() {
    ended = true;
    parts.add(new Part(List.of(), true, null));
  }
}
