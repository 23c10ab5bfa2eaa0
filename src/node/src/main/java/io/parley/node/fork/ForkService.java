package io.parley.node.fork;

import io.parley.crdt.Origin;
import io.parley.gossip.ForkRefusedException;
import io.parley.gossip.ForkResolution;
import io.parley.gossip.ForkResolver;
import io.parley.gossip.ForkResolver.Next;
import io.parley.gossip.ForkResolver.Request;
import io.parley.gossip.RepairMessage;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.writer.Writer;
import io.parley.replica.ForkComparison;
import io.parley.text.internal.Warning;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and resolves forks, which are two different histories of one origin. Thread-safe.
 *
 * <p>The {@link ForkResolver} works in steps, and may wait for a peer's message between two of
 * them. This class queues the requests, and runs one at a time, each step on the writer's thread.
 * It also continues a resolution that a failure or a restart has interrupted.
 */
public final class ForkService {
  private static final System.Logger LOG = System.getLogger(ForkService.class.getName());
  private static final int MAX_CALLS = 16;
  private static final int MAX_LISTED_ORIGINS = 16;
  private static final long PAGE_BYTES = 1 << 20;
  private static final int RESUME_EVERY_TICKS = 10;

  /** A finished resolution, with what its administrator must check. */
  public record Resolved(ForkResolution resolution, List<Warning> warnings) {}

  /**
   * A queued request.
   *
   * @param request null for a call that only compares the two sides
   * @param fresh false to reuse the resolver's last comparison, as for a further page
   * @param step takes one step, and says what must happen next
   * @param result gives the response's value after the last step
   */
  private record Call<T>(
      @Nullable Request request,
      boolean fresh,
      Supplier<Next> step,
      Supplier<T> result,
      CompletableFuture<T> response) {}

  private final ForkResolver resolver;
  private final Writer writer;
  private final Executor executor;
  private final AtomicBoolean tickDue = new AtomicBoolean();
  private volatile List<String> problems;

  // Only the writer uses these.
  private final Queue<Call<?>> calls = new ArrayDeque<>();

  /** Whether the resolver has been told to begin the first of {@link #calls}. */
  private boolean begun;

  /** Whether a step or a write of the first call is queued, so that no second one may be. */
  private boolean scheduled;

  private long ticks;
  private String lastFailure = "";

  /** Create it before the writer's first turn. {@code executor} completes the responses. */
  public ForkService(ForkResolver resolver, Writer writer, Executor executor) {
    this.resolver = resolver;
    this.writer = writer;
    this.executor = executor;
    this.problems = describe();
  }

  /** The first page of each fork. */
  public CompletionStage<List<ForkView>> list(@Nullable String peer, int limit) {
    return writer
        .control(gossip -> resolver.origins())
        .thenCompose(
            origins -> {
              CompletionStage<List<ForkView>> all = CompletableFuture.completedFuture(List.of());
              for (Origin origin : origins.stream().limit(MAX_LISTED_ORIGINS).toList()) {
                all =
                    all.thenCompose(
                        before ->
                            page(origin, peer, 0, limit)
                                .thenApply(
                                    view ->
                                        Stream.concat(before.stream(), Stream.of(view)).toList()));
              }
              return all;
            });
  }

  /**
   * Lists the writes after version {@code after} that only this node's side of a fork has. The
   * first page, after 0, compares the two sides anew, and later pages reuse that comparison.
   */
  public CompletionStage<ForkView> page(
      Origin origin, @Nullable String peer, long after, int limit) {
    return submit(
        new Call<>(
            null,
            after == 0,
            () -> resolver.compare(origin, peer),
            () -> view(after, limit),
            new CompletableFuture<>()));
  }

  private ForkView view(long after, int limit) {
    ForkComparison found = resolver.comparison();
    return new ForkView(
        found.origin(),
        resolver.comparedWith(),
        found.bounds().common(),
        found.version(),
        found.peerVersion(),
        found.entries(),
        found.cells(),
        found.list(after, limit, PAGE_BYTES),
        CopyWarning.of(found.secondCopies(), found.origin()));
  }

  /** Gives up this node's side of a fork. Completes once this node has the other side. */
  public CompletionStage<Resolved> resolve(Request request) {
    return submit(
        new Call<>(
            request,
            true,
            () -> resolver.resolve(request),
            () -> resolved(request.origin()),
            new CompletableFuture<>()));
  }

  private Resolved resolved(Origin origin) {
    List<Warning> warnings = CopyWarning.of(resolver.secondCopies(origin), origin);
    // Nobody waits for a resumed resolution, and a caller may have stopped waiting.
    warnings.forEach(one -> LOG.log(System.Logger.Level.WARNING, one.message()));
    return new Resolved(resolver.resolution(origin), warnings);
  }

  private <T> CompletionStage<T> submit(Call<T> call) {
    return writer.control(gossip -> enqueue(call)).thenCompose(Call::response);
  }

  private <T> Call<T> enqueue(Call<T> call) {
    if (calls.size() >= MAX_CALLS) {
      throw new ReplicationException(
          "forks: " + MAX_CALLS + " calls are already waiting; try again later");
    }
    calls.add(call);
    schedule();
    return call;
  }

  /** Why the node is not ready: during a resolution, it shows some writes twice or not at all. */
  public List<String> problems() {
    return problems;
  }

  private List<String> describe() {
    return resolver
        .unfinished()
        .map(origin -> "fork: the resolution of " + origin + " is not finished" + lastFailure)
        .stream()
        .toList();
  }

  /** Takes a message, on the writer. */
  public void receive(RepairMessage message) {
    if (resolver.receive(message)) {
      schedule();
    }
  }

  /** Call it once a second; never waits. */
  public void tick() {
    if (!tickDue.getAndSet(true)) {
      writer.tell(
          gossip -> {
            tickDue.set(false);
            resolver.tick();
            // Only the ticks at which a resolution could be resumed are counted. So the first try
            // comes as soon as the node has joined and is idle, and further tries follow every ten
            // such ticks.
            if (calls.isEmpty() && gossip.writable() && ticks++ % RESUME_EVERY_TICKS == 0) {
              resolver.unfinished().map(Request::of).ifPresent(this::resume);
            }
            schedule();
          });
    }
  }

  private void resume(Request request) {
    enqueue(
        new Call<>(
            request,
            false,
            resolver::resume,
            () -> resolved(request.origin()),
            new CompletableFuture<>()));
  }

  private void schedule() {
    if (!scheduled && !calls.isEmpty()) {
      scheduled = true;
      writer.tell(gossip -> step(calls.element()));
    }
  }

  private <T> void step(Call<T> call) {
    scheduled = false;
    try {
      if (!begun) {
        begun = true;
        resolver.begin(call.fresh());
      }
      switch (call.step().get()) {
        case STEP -> schedule();
        // The next tick or message schedules the next step.
        case WAIT -> {}
        case WRITE -> write(call, Objects.requireNonNull(call.request()));
        case DONE -> {
          T result = call.result().get();
          end(() -> call.response().complete(result));
        }
      }
      problems = describe();
    } catch (RuntimeException e) {
      fail(call, e);
    }
  }

  /** Commits the resolver's next write as an ordinary one, so that consumers and metrics see it. */
  private void write(Call<?> call, Request request) {
    scheduled = true;
    var _ =
        writer
            .submit(
                batch -> {
                  resolver.write(request, batch);
                  return request;
                },
                0)
            .whenComplete(
                (written, failure) ->
                    writer.tell(
                        gossip -> {
                          if (failure == null) {
                            step(call);
                          } else {
                            fail(call, failure);
                          }
                        }));
  }

  private void fail(Call<?> call, Throwable failure) {
    String text = "; " + failure.getMessage();
    if (call.request() != null && resolver.unfinished().isPresent() && !text.equals(lastFailure)) {
      lastFailure = text;
      LOG.log(System.Logger.Level.WARNING, "The resolution of a fork will be retried", failure);
    }
    end(() -> call.response().completeExceptionally(translated(failure)));
  }

  private void end(Runnable respond) {
    calls.remove();
    begun = false;
    scheduled = false;
    if (resolver.unfinished().isEmpty()) {
      lastFailure = "";
    }
    problems = describe();
    // Respond only in the writer's next turn. It has published the new state by then, so the
    // caller's next read shows the result.
    writer.tell(gossip -> executor.execute(respond));
    schedule();
  }

  private static Throwable translated(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure instanceof ForkRefusedException refused) {
      return switch (refused.reason()) {
        case UNKNOWN -> new UnknownNameException(message);
        case UNSAFE -> new MergeConflictException(message);
        case UNAVAILABLE -> new ReplicationException(message);
      };
    }
    return failure instanceof ArithmeticException
        ? new MergeConflictException("fork: a write cannot be copied: " + message)
        : failure;
  }
}
