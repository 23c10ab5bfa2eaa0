package io.parley.client.internal.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests through the JDK's HTTP client with as few thread switches as possible, because
 * those take longer than a node needs for a small request. Thread-safe.
 *
 * <p>Most requests are blocking calls on pooled threads, because {@link HttpClient#sendAsync}
 * ignores the client's executor for the response, and on two processors starts a thread for each.
 * These requests use an HTTP client that runs its tasks on its selector thread, which is safe
 * because they only fill byte arrays. The consumer of a streamed response may block, so streams use
 * a second HTTP client with a thread pool.
 */
final class Exchanges {
  /**
   * The most blocking requests at once. Further ones are sent asynchronously, so that they hold no
   * thread while they wait.
   */
  private static final int MAX_THREADS = 16;

  private final Function<Executor, HttpClient> clients;

  /** The client for blocking requests, which runs its tasks on its selector thread. */
  private final HttpClient client;

  private final Executor threads;
  private final Semaphore free = new Semaphore(MAX_THREADS);

  /** The client for streams and asynchronous requests, which is created on first use. */
  private @Nullable HttpClient pooled;

  /**
   * @param clients gives a client that uses this executor
   */
  Exchanges(Function<Executor, HttpClient> clients, Executor threads) {
    this.clients = clients;
    this.client = clients.apply(Runnable::run);
    this.threads = threads;
  }

  /** Sends a request whose response may be consumed slowly, or by the application's code. */
  CompletableFuture<HttpResponse<byte[]>> send(HttpRequest request, BodyHandler<byte[]> handler) {
    return pooled().sendAsync(request, handler);
  }

  private synchronized HttpClient pooled() {
    if (pooled == null) {
      pooled = clients.apply(threads);
    }
    return pooled;
  }

  /** Cancelling the result aborts the request. */
  CompletableFuture<HttpResponse<byte[]>> send(HttpRequest request) {
    if (!free.tryAcquire()) {
      return send(request, BodyHandlers.ofByteArray());
    }
    CompletableFuture<HttpResponse<byte[]>> response = new CompletableFuture<>();
    FutureTask<Boolean> task = new FutureTask<>(() -> exchange(request, response));
    var _ =
        response.whenComplete(
            (result, failure) -> {
              free.release();
              if (response.isCancelled()) {
                task.cancel(true);
              }
            });
    threads.execute(task);
    return response;
  }

  private boolean exchange(HttpRequest request, CompletableFuture<HttpResponse<byte[]>> response) {
    try {
      return response.complete(client.send(request, BodyHandlers.ofByteArray()));
    } catch (IOException | InterruptedException | RuntimeException e) {
      return response.completeExceptionally(e);
    }
  }
}
