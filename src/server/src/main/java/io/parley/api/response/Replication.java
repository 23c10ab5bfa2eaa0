package io.parley.api.response;

import io.parley.api.server.Scheduler;
import io.parley.api.session.ReplicationLevel;
import io.parley.checkpoint.StateHead;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnconfirmedException;
import io.parley.node.writer.ReplicationWaits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** Delays the response to a write until it has reached its replication level. Thread-safe. */
@ApplicationScoped
public class Replication {

  /**
   * The nodes that have a write.
   *
   * @param enough whether the requested number was reached
   * @param majority whether they are more than half of the cluster
   */
  public record Holders(List<String> nodes, boolean enough, boolean majority) {
    /**
     * Adds the rivals that this node now knows to a body that reports them. Other bodies stay as
     * they are.
     */
    public JsonBody complete(JsonBody body) {
      return body instanceof JsonBody.WithRivals report ? report.withRivals(majority) : body;
    }

    /** Adds the node names to the response. Sets status 202 if there are too few. */
    Response in(Response answer) {
      Response.ResponseBuilder response =
          Response.fromResponse(answer).header(ReplicationLevel.HEADER, String.join(", ", nodes));
      return enough ? response.build() : response.status(Response.Status.ACCEPTED).build();
    }
  }

  @Inject private NodeStatus node;
  @Inject private Service<ReplicationWaits> replication;
  @Inject private Service<NodeCheckpoints> nodeCheckpoints;
  @Inject private Scheduler scheduler;

  /**
   * Waits until enough nodes have every write that this node has now, or the level's time is up.
   * For a {@link JsonBody.WithRivals}, this node must also have received their writes.
   */
  public CompletionStage<Holders> of(ReplicationLevel level, JsonBody body) {
    return body instanceof JsonBody.WithRivals
        ? await(level, () -> replication.get().awaitRivals(node.state(), level.count()))
        : of(level, List.of());
  }

  /** The same for any response. A node must also hold the bytes of these states. */
  CompletionStage<Holders> of(ReplicationLevel level, List<StateHead> states) {
    return await(
        level,
        () -> {
          NodeCheckpoints checkpoints = nodeCheckpoints.get();
          return replication
              .get()
              .await(
                  node.state(),
                  level.count(),
                  () -> states.isEmpty() ? peer -> true : checkpoints.holders(states)::contains);
        });
  }

  private CompletionStage<Holders> await(
      ReplicationLevel level, Supplier<ReplicationWaits.Wait> begin) {
    try {
      ReplicationWaits.Wait wait = begin.get();
      Future<?> timeout = scheduler.after(level.patience(), wait::timeout);
      return wait.result()
          .thenApply(
              result -> {
                timeout.cancel(false);
                return new Holders(result.nodes(), result.enough(), result.majority());
              });
    } catch (ReplicationException | RejectedExecutionException e) {
      // The write is committed, so the response must not invite a retry.
      throw new UnconfirmedException(
          "The node stopped before the write was replicated. It is stored at this node, so repeat it only here and with the same Idempotency-Key",
          e);
    }
  }
}
