package io.parley.client.internal.http;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests through the JDK's HTTP client with as few thread switches as possible, because
 * those take longer than a node needs for a small request. Thread-safe.
 *
 * <p>Each request is a blocking call on a thread of its own, because {@link HttpClient#sendAsync}
 * ignores the client's executor, and completes its result in the common pool. Most requests use an
 * HTTP client that runs its tasks on its selector thread, which is safe because they only fill byte
 * arrays. The consumer of a streamed response may block, so streams use a second HTTP client with a
 * thread pool.
 *
 * <p>Completing or cancelling the result of a request aborts that request.
 */
final class Exchanges {
  /** Beyond this many open requests, further ones wait on virtual threads, which cost less. */
  private static final int MAX_THREADS = 128;

  private final Function<Executor, HttpClient> clients;
  private final Executor threads;
  private final Client direct = new Client(Runnable::run);
  private final Client pooled;

  /** The number of open requests. */
  private int open;

  private boolean closed;

  /** An HTTP client that exists only while it may be needed. The lock of its owner guards it. */
  private final class Client {
    private final Executor executor;
    private @Nullable HttpClient http;

    Client(Executor executor) {
      this.executor = executor;
    }

    HttpClient get() {
      if (http == null) {
        http = clients.apply(executor);
      }
      return http;
    }

    void shutdown() {
      // A client with another executor is the application's own, and so is its lifetime.
      if (http != null && http.executor().filter(executor::equals).isPresent()) {
        http.shutdown();
      }
      http = null;
    }
  }

  /**
   * @param clients gives a client that uses this executor, or else the application's own client
   */
  Exchanges(Function<Executor, HttpClient> clients, Executor threads) {
    this.clients = clients;
    this.threads = threads;
    this.pooled = new Client(threads);
    // Creating the first one loads many classes, which should not count against a call's timeout.
    var _ = direct.get();
  }

  /** Sends a request whose handler never blocks. */
  CompletableFuture<HttpResponse<byte[]>> send(HttpRequest request, BodyHandler<byte[]> handler) {
    return send(direct, request, handler);
  }

  private CompletableFuture<HttpResponse<byte[]>> send(
      Client client, HttpRequest request, BodyHandler<byte[]> handler) {
    HttpClient http;
    boolean many;
    synchronized (this) {
      http = client.get();
      many = ++open > MAX_THREADS;
    }
    CompletableFuture<HttpResponse<byte[]>> response = new CompletableFuture<>();
    FutureTask<HttpResponse<byte[]>> task =
        new FutureTask<>(() -> CountedBody.send(http, request, handler));
    var _ = response.whenComplete((_, _) -> task.cancel(true));
    if (many) {
      Threads.startVirtual(
          () -> {
            run(task);
            threads.execute(() -> complete(response, task));
          });
    } else {
      threads.execute(
          () -> {
            run(task);
            complete(response, task);
          });
    }
    return response;
  }

  /** Sends a request whose response may be consumed slowly, or by the application's code. */
  CompletableFuture<HttpResponse<byte[]>> stream(HttpRequest request, BodyHandler<byte[]> handler) {
    return send(pooled, request, handler);
  }

  private void run(FutureTask<?> task) {
    task.run();
    synchronized (this) {
      open--;
      shutdownIfDone();
    }
  }

  /** This is outside the task, so that aborting a request never interrupts a caller's callback. */
  private static void complete(
      CompletableFuture<HttpResponse<byte[]>> response, FutureTask<HttpResponse<byte[]>> task) {
    if (task.state() == Future.State.SUCCESS) {
      response.complete(task.resultNow());
    } else if (task.state() == Future.State.FAILED) {
      response.completeExceptionally(task.exceptionNow());
    }
  }

  /** Ends the HTTP clients' connections and threads whenever no request is open from now on. */
  synchronized void close() {
    closed = true;
    shutdownIfDone();
  }

  private void shutdownIfDone() {
    if (closed && open == 0) {
      direct.shutdown();
      pooled.shutdown();
    }
  }
}
