package io.parley.app.erasure.http;

import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.local.RouteNode;
import io.parley.api.local.Routes;
import java.util.function.Function;

/** Serves erasures to a client in the node's JVM. */
public final class ErasureRoutes {
  private ErasureRoutes() {}

  public static <N extends RouteNode> void addTo(
      Routes<N> routes, Function<N, ErasureWrites> erasures) {
    routes.put(
        "DELETE log/entries/*/*/payload",
        (node, call) ->
            commit(
                node,
                call,
                erasures
                    .apply(node)
                    .eraseEntry(call.segment(2), call.segment(3), call.parameter("reason"), null)));
    routes.put(
        "POST log/erasures",
        (node, call) ->
            commit(
                node,
                call,
                erasures
                    .apply(node)
                    .eraseKey(JsonFields.parse(call.body(), ErasureWrites.KEY_FIELDS), null)));
  }

  private static Reply commit(RouteNode node, Call call, ErasureWrites.Prepared erasure) {
    return QueryFlag.of("dryRun", call.parameter("dryRun"))
        ? Reply.json(erasure.preview())
        : Routes.commit(
            node,
            call,
            erasure.write(
                QueryFlag.confirmation(call.parameter("confirm")),
                QueryFlag.of("partial", call.parameter("partial")),
                call.idempotencyKey()));
  }
}
