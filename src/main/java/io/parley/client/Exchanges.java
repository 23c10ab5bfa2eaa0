package io.parley.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/**
 * Sends requests by blocking calls on pooled threads. {@link HttpClient#sendAsync} ignores the
 * client's executor for the response, and on two processors starts a thread for each. Thread-safe.
 */
final class Exchanges {
  /** Further requests are sent asynchronously, so that they hold no thread while they wait. */
  private static final int MAX_THREADS = 16;

  private final HttpClient client;
  private final Executor threads;
  private final Semaphore free = new Semaphore(MAX_THREADS);

  Exchanges(HttpClient client, Executor threads) {
    this.client = client;
    this.threads = threads;
  }

  /** Cancelling the result aborts the request. */
  CompletableFuture<HttpResponse<byte[]>> send(HttpRequest request) {
    if (!free.tryAcquire()) {
      return client.sendAsync(request, BodyHandlers.ofByteArray());
    }
    CompletableFuture<HttpResponse<byte[]>> response = new CompletableFuture<>();
    FutureTask<Boolean> task = new FutureTask<>(() -> exchange(request, response));
    var unused =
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
