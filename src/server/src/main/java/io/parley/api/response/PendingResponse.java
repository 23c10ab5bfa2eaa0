package io.parley.api.response;

import io.parley.api.http.ServletResponses;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.server.Scheduler;
import io.parley.api.server.ServerCalls;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The response of a call that has returned but waits for a result, usually a commit. The request
 * thread waits briefly, because that is cheaper than switching threads. Then the call waits without
 * a thread, so a hanging store cannot starve other calls.
 */
final class PendingResponse<T> {
  private static final System.Logger LOG = System.getLogger(PendingResponse.class.getName());

  /** Longer than a commit takes under load, and short enough to hold a thread. */
  private static final long BRIEF_WAIT_MILLIS = 50;

  /**
   * Limits the threads that wait for a commit. Waiting is fastest with a few clients. With
   * hundreds, the other threads must receive their writes.
   */
  private static final Semaphore WAITING =
      new Semaphore(12 * Runtime.getRuntime().availableProcessors());

  private final CompletableFuture<T> result;
  private final Function<T, Response> answer;
  private final String instance;
  private final Duration wait;

  /** Lets only one of the result and the timeout respond. */
  private final AtomicBoolean sent = new AtomicBoolean();

  /**
   * @param answer builds the response from the result; an exception becomes a problem
   * @param instance the path of the call
   * @param wait the timeout, after which the call gets a problem
   */
  PendingResponse(
      CompletionStage<T> result, Function<T, Response> answer, String instance, Duration wait) {
    this.result = result.toCompletableFuture();
    this.answer = answer;
    this.instance = instance;
    this.wait = wait;
  }

  /** Sends the response. Waits only briefly for the result. */
  void send(HttpServletRequest request, HttpServletResponse response, Scheduler scheduler)
      throws IOException {
    boolean read = RequestContext.of(request).route().is(Route.Trait.READ);
    if (awaitBriefly()) {
      ServletResponses.write(response, request, response(read));
    } else {
      sendAsynchronously(request, response, scheduler, read);
    }
  }

  private boolean awaitBriefly() {
    if (result.isDone()) {
      return true;
    }
    if (!WAITING.tryAcquire()) {
      return false;
    }
    try {
      var _ = result.get(BRIEF_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      WAITING.release();
    }
  }

  /**
   * Sends each response on its own server thread, so a client that does not read blocks neither
   * other clients nor the writer.
   */
  private void sendAsynchronously(
      HttpServletRequest request, HttpServletResponse response, Scheduler scheduler, boolean read) {
    RequestContext call = RequestContext.of(request);
    AsyncContext context = request.startAsync(request, response);
    context.setTimeout(0);
    call.suspend();
    Future<?> deadline =
        scheduler.after(wait, () -> start(context, () -> timeout(read).response(instance), call));
    var _ =
        result.whenComplete(
            (done, failure) -> {
              deadline.cancel(false);
              start(context, () -> response(read), call);
            });
  }

  private void start(AsyncContext context, Supplier<Response> answer, RequestContext call) {
    try {
      ServerCalls.run(() -> context.start(() -> finish(context, answer, call)));
    } catch (RuntimeException e) {
      // Nothing else would release the call's quota and memory.
      call.end();
      LOG.log(System.Logger.Level.DEBUG, "A call cannot be answered", e);
    }
  }

  private void finish(AsyncContext context, Supplier<Response> answer, RequestContext call) {
    if (!sent.compareAndSet(false, true)) {
      return;
    }
    try {
      ServletResponses.write(
          (HttpServletResponse) context.getResponse(),
          (HttpServletRequest) context.getRequest(),
          answer.get());
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "A client has gone", e);
    } finally {
      try {
        ServerCalls.run(context::complete);
      } finally {
        call.end();
      }
    }
  }

  Problem timeout(boolean read) {
    if (read) {
      return Problem.of(
          ProblemKind.REPLICATION,
          "This node did not finish the read within %d s; try again, or ask another node"
              .formatted(wait.toSeconds()));
    }
    return Problem.of(
        ProblemKind.UNCONFIRMED,
        "This node did not finish the request within %d s; the write may have taken effect: read first, or repeat it with the same Idempotency-Key"
            .formatted(wait.toSeconds()));
  }

  /** The response for the completed result or its failure. */
  private Response response(boolean read) {
    try {
      return answer.apply(result.join());
    } catch (RuntimeException e) {
      return failure(e, read).response(instance);
    }
  }

  /**
   * The problem for a failure. A 503 tells the client that nothing has changed. So if a write has
   * succeeded and only its response failed, a 503 is replaced with {@link ProblemKind#UNCONFIRMED}.
   */
  Problem failure(RuntimeException e, boolean read) {
    Problem problem = Problems.of(e);
    return read
            || result.isCompletedExceptionally()
            || problem.status() != HttpServletResponse.SC_SERVICE_UNAVAILABLE
        ? problem
        : Problem.of(
            ProblemKind.UNCONFIRMED,
            "The request took effect, so do not repeat it without its Idempotency-Key. Only its response failed: "
                + problem.detail());
  }
}
