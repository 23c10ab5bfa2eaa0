package io.parley.api.local;

import io.parley.api.checkpoint.CheckpointJson;
import io.parley.api.checkpoint.CheckpointPage;
import io.parley.api.checkpoint.CheckpointResource;
import io.parley.api.http.JsonFields;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paging;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.node.config.LimitSettings;
import io.parley.replica.BarrierCell;
import io.parley.replica.HeaderCell;
import java.util.List;
import java.util.Objects;

/** Serves the routes for checkpoints of application data. */
final class CheckpointRoutes {
  private CheckpointRoutes() {}

  static Reply open(RouteNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), CheckpointResource.FIELDS);
    return Routes.commit(
        node,
        call,
        new DataWrite<>(
            node.checkpoints().opening(CheckpointResource.opening(fields)),
            CheckpointJson::of,
            List.of("open", call.body())));
  }

  static Reply list(RouteNode node, Call call) {
    return Reply.json(
        CheckpointPage.of(
            CheckpointPage.inSeries(node.checkpoints(), call.parameter("series")),
            CheckpointPage.status(call.parameter("status")),
            Paging.limit(call.parameter("limit")),
            CheckpointPage.place(call.parameter("after"))));
  }

  static Reply find(RouteNode node, Call call) {
    return Reply.json(CheckpointJson.of(view(node, call)));
  }

  static Reply end(RouteNode node, Call call) {
    String id = BarrierCell.requireId(call.segment(1));
    return Routes.commit(
        node,
        call,
        new DataWrite<>(
            node.checkpoints().ending(id),
            ended -> CheckpointJson.ended(id, ended),
            List.of("end", id)));
  }

  static Reply submit(RouteNode node, Call call) {
    if (call.body().length == 0) {
      throw RequestException.serialisation("state: got 0 bytes, want 1 to " + StateHead.MAX_SIZE);
    }
    HeaderCell header =
        node.submitState(
                BarrierCell.requireId(call.segment(1)),
                Origin.requireNodeId(call.segment(3)),
                Call.unsigned(Objects.toString(call.parameter("logicalTime"), "")),
                call.bodyWithin(node.data().settings(), LimitSettings.MAX_STATE))
            .header();
    return Reply.json(CheckpointJson.submitted(header, view(node, call)))
        .storing(List.of(new StateHead(header.size(), header.root())));
  }

  static Reply state(RouteNode node, Call call) {
    return Reply.of(
        MediaTypes.BYTES,
        node.submittedState(
            BarrierCell.requireId(call.segment(1)), Origin.requireNodeId(call.segment(3))));
  }

  private static CheckpointView view(RouteNode node, Call call) {
    return node.checkpoints().find(BarrierCell.requireId(call.segment(1)));
  }
}
