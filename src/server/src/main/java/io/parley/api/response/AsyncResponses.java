package io.parley.api.response;

import io.parley.api.http.Paths;
import io.parley.api.route.RequestContext;
import io.parley.api.server.Scheduler;
import io.parley.api.session.ReplicationLevel;
import io.parley.checkpoint.StateHead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Answers calls that wait for a result. JAX-RS can suspend a call too, but on WildFly that costs as
 * much as the commit that most calls wait for.
 */
@ApplicationScoped
public class AsyncResponses {
  /** Longer than a commit on a slow disk. Most clients have given up by then. */
  public static final Duration WAIT = Duration.ofSeconds(30);

  @Inject private HttpServletRequest current;

  @Inject private Replication replication;
  @Inject private Scheduler scheduler;

  /**
   * Answers this call with the stage's result. Sends a problem if the stage fails or takes longer
   * than {@link #WAIT}. The resource method must return nothing.
   */
  public <T> void when(CompletionStage<T> stage, UriInfo uri, Function<T, Response> answer) {
    when(stage, uri, WAIT, answer);
  }

  public <T> void when(
      CompletionStage<T> stage, UriInfo uri, Duration wait, Function<T, Response> answer) {
    when(stage, current, Paths.of(uri), wait, answer, done -> List.of());
  }

  /**
   * As {@code when}, for a write that refers to a checkpoint's state. A peer counts towards the
   * replication level only once it also has the bytes of that state.
   */
  public <T> void whenStored(
      CompletionStage<T> stage,
      UriInfo uri,
      Function<T, Response> answer,
      Function<T, StateHead> state) {
    when(stage, current, Paths.of(uri), WAIT, answer, done -> List.of(state.apply(done)));
  }

  /** As {@link #whenStored}, for any number of states. */
  public <T> void whenAllStored(
      CompletionStage<T> stage,
      UriInfo uri,
      Function<T, Response> response,
      Function<T, List<StateHead>> states) {
    when(stage, current, Paths.of(uri), WAIT, response, states);
  }

  /** For resources that are also called without JAX-RS. */
  public <T> void when(
      CompletionStage<T> stage, HttpServletRequest request, Function<T, Response> answer) {
    when(stage, request, request.getRequestURI(), WAIT, answer, done -> List.of());
  }

  /**
   * As {@code when}, for a body that may be a {@link JsonBody.WithRivals}, which is completed after
   * the wait for replication.
   */
  public void whenWritten(
      CompletionStage<JsonBody> stage,
      HttpServletRequest request,
      Function<JsonBody, Response> response) {
    ReplicationLevel level = ReplicationLevel.of(request).orElse(null);
    String path = request.getRequestURI();
    respond(
        request,
        level == null
            ? new PendingResponse<>(stage, response, path, WAIT)
            : new PendingResponse<>(
                stage.thenCompose(body -> replication.of(level, body)),
                held -> held.in(response.apply(held.complete(stage.toCompletableFuture().join()))),
                path,
                WAIT));
  }

  private void respond(HttpServletRequest request, PendingResponse<?> pending) {
    RequestContext.of(request).setResponder((in, out) -> pending.send(in, out, scheduler));
  }

  private <T> void when(
      CompletionStage<T> stage,
      HttpServletRequest request,
      String path,
      Duration wait,
      Function<T, Response> answer,
      Function<T, List<StateHead>> states) {
    // The level was validated before the call began.
    Optional<ReplicationLevel> level = ReplicationLevel.of(request);
    // The stage runs on the thread that completed the write. The response can be large, so it is
    // built later, on a request thread. By then the stage is complete, and join() does not block.
    PendingResponse<?> pending =
        level.isEmpty()
            ? new PendingResponse<>(stage, answer, path, wait)
            : new PendingResponse<>(
                stage.thenCompose(done -> replication.of(level.get(), states.apply(done))),
                held -> held.in(answer.apply(stage.toCompletableFuture().join())),
                path,
                wait);
    respond(request, pending);
  }
}
