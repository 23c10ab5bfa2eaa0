package io.parley.client.testing;

import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.local.Routes;
import io.parley.api.response.DataWrite;
import io.parley.app.threshold.http.ThresholdCalls;
import io.parley.app.view.http.DryRun;
import io.parley.app.view.http.ViewDeletion;
import io.parley.app.view.http.ViewQuery;
import io.parley.app.view.http.ViewType;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;

/** Serves the routes that define and query views in the in-memory cluster. */
final class ViewRoutes {
  private ViewRoutes() {}

  static void addTo(Routes<MemoryNode> routes) {
    routes.put("GET views", (node, call) -> Reply.json(definitions(node).list()));
    routes.put("GET views/*", (node, call) -> Reply.json(definitions(node).one(call.segment(1))));
    routes.put("PUT views/*", ViewRoutes::put);
    routes.put("DELETE views/*", ViewRoutes::delete);
    routes.put("GET views/*/deletion", (node, call) -> Reply.json(deletion(node, call).preview()));
    routes.put("GET views/*/totals", (node, call) -> Reply.json(query(node, call).totals()));
    routes.put("GET views/*/entries", (node, call) -> Reply.json(query(node, call).entries()));
    routes.put("GET views/*/rejected", (node, call) -> Reply.json(query(node, call).rejected()));
    routes.put("GET views/*/thresholds", ViewRoutes::listThresholds);
    routes.put("PUT views/*/thresholds/*", ViewRoutes::putThreshold);
    routes.put("DELETE views/*/thresholds/*", ViewRoutes::deleteThreshold);
    routes.put("GET views/*/usage", ViewRoutes::usage);
  }

  private static Reply put(MemoryNode node, Call call) {
    String name = call.segment(1);
    ViewType type =
        new ViewType(node.views(), node.statements(), EntryFilter.ALL, call.parameter("from"))
            .ifAbsent(call.parameter("ifAbsent"))
            .with(QueryFlag.confirmation(call.parameter("confirm")));
    DryRun.Latest latest = (filter, max) -> node.newest(filter, max);
    if (QueryFlag.of("dryRun", call.parameter("dryRun"))) {
      return Reply.json(DryRun.of(type, name, call.body(), call.parameter("limit"), latest));
    }
    Definitions definitions = new Definitions(type);
    DataWrite<?> write = definitions.put(name, call.body());
    // This finds the change's warnings before it is written, for the status in the response.
    type.examine(name, call.body(), latest);
    JsonObjectBuilder result = commit(node, call, write);
    return Reply.json(definitions.one(name)).withStatus(Definitions.putStatus(result));
  }

  private static ViewDeletion deletion(MemoryNode node, Call call) {
    return new ViewDeletion(node.views(), node.statements(), call.segment(1));
  }

  private static Reply delete(MemoryNode node, Call call) {
    Optional<String> unbilled = deletion(node, call).unbilled();
    ViewType type =
        new ViewType(node.views(), node.statements(), EntryFilter.ALL)
            .with(QueryFlag.confirmation(call.parameter("confirm")));
    commit(node, call, new Definitions(type).delete(call.segment(1)));
    Reply reply = Reply.json(new byte[0]).withStatus(204);
    return unbilled.map(count -> reply.with(ViewDeletion.UNBILLED, count)).orElse(reply);
  }

  private static Reply listThresholds(MemoryNode node, Call call) {
    return Reply.json(
        thresholds(node, call)
            .list(call.parameter("key"), call.parameter("limit"), call.parameter("after")));
  }

  private static Reply putThreshold(MemoryNode node, Call call) {
    ThresholdCalls calls = thresholds(node, call);
    JsonObjectBuilder result = commit(node, call, calls.put(call.segment(3), call.body()));
    return Reply.json(calls.one(call.segment(3))).withStatus(Definitions.putStatus(result));
  }

  private static Reply deleteThreshold(MemoryNode node, Call call) {
    commit(node, call, thresholds(node, call).delete(call.segment(3)));
    return Reply.json(new byte[0]).withStatus(204);
  }

  private static Reply usage(MemoryNode node, Call call) {
    return Reply.json(
        thresholds(node, call)
            .usage(
                call.parameter("key"), call.parameter("period"), call.parameter("partial"), null));
  }

  private static ThresholdCalls thresholds(MemoryNode node, Call call) {
    return new ThresholdCalls(node.thresholds(), EntryFilter.ALL, call.segment(1));
  }

  private static JsonObjectBuilder commit(MemoryNode node, Call call, DataWrite<?> write) {
    return write.commit(call.idempotencyKey(), node.data()).toCompletableFuture().join().get();
  }

  private static Definitions definitions(MemoryNode node) {
    return new Definitions(new ViewType(node.views(), node.statements(), EntryFilter.ALL));
  }

  private static ViewQuery query(MemoryNode node, Call call) {
    return new ViewQuery(
        node.views(),
        node.statements(),
        node.data().wholeLog(),
        EntryFilter.ALL,
        call.segment(1),
        call.query());
  }
}
