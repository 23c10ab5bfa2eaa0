package io.parley.client.testing;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.admin.DiscoveryJson;
import io.parley.api.admin.ReplicaResource;
import io.parley.api.batch.BatchResource;
import io.parley.api.batch.BatchTerms;
import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.data.ElementType;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.crdt.Origin;
import io.parley.node.config.LimitSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Passes each request of the in-memory cluster to the code that serves its method and path. It has
 * only the routes that the client calls. A new one needs a line here, and a contract test that runs
 * against both this cluster and real nodes.
 */
final class Routes {
  /** The in-memory cluster has no users, so its entries have no writer. */
  static final Caller CALLER = new Caller("", Set.of(Role.ADMIN), () -> true);

  private final Map<String, BiFunction<MemoryNode, Call, Reply>> routes = new LinkedHashMap<>();

  Routes(MemoryStates states, MemoryHeads heads, MemoryStatements statements) {
    CheckpointRoutes checkpoints = new CheckpointRoutes();
    routes.put("POST batch", Routes::batch);
    routes.put("GET status", (node, call) -> status(node));
    routes.put("GET replica", (node, call) -> Reply.json(ReplicaResource.json(node.state())));
    routes.put("(GET|POST) log/feed", LogRoutes::feed);
    routes.put("(GET|POST) log/lag", LogRoutes::lag);
    routes.put("GET log/latest", LogRoutes::latest);
    routes.put("GET log/entries/*/*", LogRoutes::entry);
    routes.put("GET log/entries", LogRoutes::list);
    routes.put("GET streams", LogRoutes::streams);
    routes.put("GET streams/*", LogRoutes::stream);
    routes.put("POST streams/*/events", CloudEventRoutes::append);
    routes.put("POST streams/*/corrections", CorrectionRoutes::correct);
    routes.put("GET streams/*/corrections", CorrectionRoutes::list);
    routes.put("GET sources/*", LogRoutes::source);
    routes.put("PATCH streams/*", RetentionRoutes::policy);
    routes.put("DELETE log/entries/*/*/payload", RetentionRoutes::eraseEntry);
    routes.put("POST log/erasures", RetentionRoutes::eraseKey);
    routes.put("GET counter-expiries", RetentionRoutes::counterExpiries);
    routes.put("PUT counter-expiries/*", RetentionRoutes::expireCounters);
    routes.put("DELETE counter-expiries/*", RetentionRoutes::keepCounters);
    for (DataType<?> type : List.of(DataTypes.COUNTER, DataTypes.MAXIMUM, DataTypes.REGISTER)) {
      routes.put("GET " + type.plural(), (node, call) -> NameRoutes.list(type, node, call));
      routes.put("GET " + type.plural() + "/*", (node, call) -> NameRoutes.one(type, node, call));
    }
    // A register responds with its bytes instead.
    routes.put("GET registers/*", NameRoutes::register);
    for (ElementType type : List.of(DataTypes.SET, DataTypes.MAP)) {
      routes.put("GET " + type.plural(), (node, call) -> NameRoutes.collections(type, node, call));
      routes.put(
          "GET " + type.plural() + "/*", (node, call) -> NameRoutes.elements(type, node, call));
    }
    routes.put(
        "GET sets/*/members/*", (node, call) -> NameRoutes.element(DataTypes.SET, node, call));
    routes.put(
        "GET maps/*/entries/*/values",
        (node, call) -> NameRoutes.element(DataTypes.MAP, node, call));
    routes.put("POST reads", NameRoutes::reads);
    routes.put("GET watch", NameRoutes::watch);
    routes.put("POST checkpoints", checkpoints::open);
    routes.put("GET checkpoints", checkpoints::list);
    routes.put("GET checkpoints/*", checkpoints::find);
    routes.put("DELETE checkpoints/*", checkpoints::end);
    routes.put("PUT checkpoints/*/nodes/*", checkpoints::submit);
    routes.put("GET checkpoints/*/nodes/*/state", checkpoints::state);
    routes.put("POST groups/*/members/*/poll", PollRoutes::poll);
    routes.put("POST tokens", TokenRoutes::issue);
    routes.put("DELETE tokens/*", TokenRoutes::revoke);
    GroupRoutes.addTo(routes);
    ViewRoutes.addTo(routes);
    new StatementRoutes(statements, heads).addTo(routes);
    new StateRoutes(states).addTo(routes);
    new TlogRoutes(heads).addTo(routes);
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
    return Reply.json(
        BatchResource.write(
                node.data(),
                CALLER,
                call.bodyWithin(node.data().settings(), LimitSettings.MAX_LINES_BYTES),
                BatchTerms.of(
                    call.idempotencyKey(),
                    BatchResource.isAtomic(call.parameter("atomic")),
                    false,
                    header -> call.header(header.label())),
                call.path())
            .toCompletableFuture()
            .join()
            .get());
  }

  private static Reply status(MemoryNode node) {
    Origin self = node.state().current();
    return Reply.json(
        DiscoveryJson.of(node)
            .add("node", self.node())
            .add("origin", self.toString())
            .add("ready", true));
  }
}
