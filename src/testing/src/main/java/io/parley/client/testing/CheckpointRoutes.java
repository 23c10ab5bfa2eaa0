package io.parley.client.testing;

import io.parley.api.checkpoint.CheckpointJson;
import io.parley.api.checkpoint.CheckpointPage;
import io.parley.api.checkpoint.CheckpointResource;
import io.parley.api.http.JsonFields;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paging;
import io.parley.api.problem.RequestException;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.Retention;
import io.parley.checkpoint.StateHasher;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.node.checkpoint.StoredStates;
import io.parley.node.config.LimitSettings;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.BarrierCell;
import io.parley.replica.HeaderCell;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Serves the routes for checkpoints of application data in the in-memory cluster. */
final class CheckpointRoutes {
  /**
   * The submitted states by their Merkle roots. All nodes share them, but a node finds a state only
   * once its header has been replicated there.
   */
  private final Map<Hash, byte[]> states = new HashMap<>();

  Reply open(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), CheckpointResource.FIELDS);
    CheckpointView opened =
        node.checkpointService()
            .open(CheckpointResource.opening(fields))
            .toCompletableFuture()
            .join();
    return Reply.json(CheckpointJson.of(opened));
  }

  Reply list(MemoryNode node, Call call) {
    return Reply.json(
        CheckpointPage.of(
            CheckpointPage.inSeries(node.checkpointService(), call.parameter("series")),
            CheckpointPage.status(call.parameter("status")),
            Paging.limit(call.parameter("limit")),
            CheckpointPage.place(call.parameter("after"))));
  }

  Reply find(MemoryNode node, Call call) {
    return Reply.json(CheckpointJson.of(view(node, call)));
  }

  Reply end(MemoryNode node, Call call) {
    String id = BarrierCell.requireId(call.segment(1));
    Write<Checkpoints.Ended> ending = node.checkpointService().ending(id);
    return Reply.json(
        CheckpointJson.ended(
            id, node.data().batches().commit(ending).toCompletableFuture().join()));
  }

  Reply submit(MemoryNode node, Call call) {
    if (call.body().length == 0) {
      throw RequestException.serialisation("state: got 0 bytes, want 1 to " + StateHead.MAX_SIZE);
    }
    StateHasher hasher = new StateHasher(chunk -> {});
    hasher.update(call.bodyWithin(node.data().settings(), LimitSettings.MAX_STATE));
    HeaderCell header =
        node.checkpointService()
            .submit(
                BarrierCell.requireId(call.segment(1)),
                Origin.requireNodeId(call.segment(3)),
                Call.unsigned(Objects.toString(call.parameter("logicalTime"), "")),
                hasher.head())
            .toCompletableFuture()
            .join()
            .header();
    states.put(header.root(), call.body());
    Reply reply = Reply.json(CheckpointJson.submitted(header, view(node, call)));
    removeOld(node);
    return reply;
  }

  /** Removes the checkpoints beyond the retention, which a real node does on a timer. */
  private static void removeOld(MemoryNode node) {
    int retain = node.checkpointService().policy().retain();
    Operation<Boolean> removal =
        batch -> {
          Retention.apply(batch, retain, node.checkpointService()::retain, Checkpoints.MAX);
          return true;
        };
    node.data().batches().commit(new Write<>(removal, 0)).toCompletableFuture().join();
  }

  Reply state(MemoryNode node, Call call) {
    HeaderCell header =
        StoredStates.readable(view(node, call).checkpoint(), Origin.requireNodeId(call.segment(3)));
    return Reply.of(MediaTypes.BYTES, Objects.requireNonNull(states.get(header.root())));
  }

  private static CheckpointView view(MemoryNode node, Call call) {
    return node.checkpointService().find(BarrierCell.requireId(call.segment(1)));
  }
}
