package io.parley.client.testing;

import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.response.DataWrite;
import io.parley.api.view.DryRun;
import io.parley.api.view.ViewQuery;
import io.parley.api.view.ViewType;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObjectBuilder;
import java.util.Map;
import java.util.function.BiFunction;

/** The definitions of views, and their queries. */
final class ViewRoutes {
  private ViewRoutes() {}

  static void addTo(Map<String, BiFunction<MemoryNode, Call, Reply>> routes) {
    routes.put("GET views", (node, call) -> Reply.json(definitions(node).list()));
    routes.put("GET views/*", ViewRoutes::one);
    routes.put("PUT views/*", ViewRoutes::put);
    routes.put("DELETE views/*", ViewRoutes::delete);
    routes.put("GET views/*/totals", (node, call) -> Reply.json(query(node, call).totals()));
    routes.put("GET views/*/entries", (node, call) -> Reply.json(query(node, call).entries()));
    routes.put("GET views/*/rejected", (node, call) -> Reply.json(query(node, call).rejected()));
  }

  private static Reply one(MemoryNode node, Call call) {
    return Reply.json(definitions(node).one(call.segment(1)));
  }

  private static Reply put(MemoryNode node, Call call) {
    String name = call.segment(1);
    ViewType type =
        new ViewType(node.views(), node.statements(), EntryFilter.ALL, call.parameter("from"));
    if (QueryFlag.of("dryRun", call.parameter("dryRun"))) {
      return Reply.json(
          DryRun.of(
              type,
              name,
              call.body(),
              call.parameter("limit"),
              (filter, max) -> LogRoutes.newest(node, filter, max)));
    }
    JsonObjectBuilder result = commit(node, call, new Definitions(type).put(name, call.body()));
    return one(node, call).withStatus(Definitions.putStatus(result));
  }

  private static Reply delete(MemoryNode node, Call call) {
    commit(node, call, definitions(node).delete(call.segment(1)));
    return Reply.json(new byte[0]).withStatus(204);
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
