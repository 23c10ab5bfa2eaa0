package io.parley.client.testing;

import io.parley.api.DataApi;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.session.IdempotencyKey;
import io.parley.crdt.Origin;
import io.parley.node.config.LimitSettings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** The routes that the client calls. A new one needs a line here, and a test in the contract. */
final class Routes {
  private final Map<String, BiFunction<MemoryNode, Call, Reply>> routes = new LinkedHashMap<>();

  Routes() {
    CheckpointRoutes checkpoints = new CheckpointRoutes();
    routes.put("POST batch", Routes::batch);
    routes.put("GET status", (node, call) -> status(node));
    routes.put("GET replica", (node, call) -> Reply.json(DataApi.replica(node.state())));
    routes.put("(GET|POST) log/feed", LogRoutes::feed);
    routes.put("(GET|POST) log/lag", LogRoutes::lag);
    routes.put("GET log/latest", LogRoutes::latest);
    routes.put("GET log/entries/*/*", LogRoutes::entry);
    routes.put("GET counters", NameRoutes::counters);
    routes.put("GET counters/*", NameRoutes::counter);
    routes.put("GET maxima", NameRoutes::maxima);
    routes.put("GET maxima/*", NameRoutes::maximum);
    routes.put("GET registers", NameRoutes::registers);
    routes.put("GET registers/*", NameRoutes::register);
    routes.put("GET watch", NameRoutes::watch);
    routes.put("POST checkpoints", checkpoints::open);
    routes.put("GET checkpoints", checkpoints::list);
    routes.put("GET checkpoints/*", checkpoints::find);
    routes.put("PUT checkpoints/*/nodes/*", checkpoints::submit);
    routes.put("GET checkpoints/*/nodes/*/state", checkpoints::state);
  }

  Reply serve(MemoryNode node, Call call) {
    for (var route : routes.entrySet()) {
      if (call.matches(route.getKey())) {
        return route.getValue().apply(node, call);
      }
    }
    throw new RequestException(
        ProblemKind.NO_SUCH_PATH,
        "path: the in-memory cluster does not serve %s; use parley-testing and parley-client of the same version"
            .formatted(call.path()));
  }

  private static Reply batch(MemoryNode node, Call call) {
    String key = call.header("Idempotency-Key");
    return Reply.json(
        DataApi.batch(
            node,
            call.bodyWithin(node.settings(), LimitSettings.MAX_LINES_BYTES),
            key == null ? null : IdempotencyKey.require(key),
            call.parameter("atomic"),
            call.path()));
  }

  private static Reply status(MemoryNode node) {
    Origin self = node.state().current();
    return Reply.json(
        DataApi.discovery(node)
            .add("node", self.node())
            .add("origin", self.toString())
            .add("ready", true));
  }
}
