package io.parley.api.local;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.admin.DiscoveryJson;
import io.parley.api.admin.ReplicaResource;
import io.parley.api.batch.BatchResource;
import io.parley.api.batch.BatchTerms;
import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.data.ElementType;
import io.parley.api.response.DataWrite;
import io.parley.crdt.Origin;
import io.parley.node.config.LimitSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Passes each request to the code that serves its method and path. It has only the routes that the
 * client calls. A new one needs a line here, and a contract test that runs against both these
 * routes and real nodes. Add all routes before the first request.
 *
 * @param <N> the nodes, of which further routes may know more
 */
public final class Routes<N extends RouteNode> {
  /** Callers in the same JVM do not log in, so their entries have no writer. */
  public static final Caller CALLER = new Caller("", Set.of(Role.ADMIN), () -> true);

  private record Route<N>(Pattern pattern, BiFunction<? super N, Call, Reply> serve) {}

  private final Map<String, Route<N>> routes = new LinkedHashMap<>();
  private final BiFunction<? super N, Call, Reply> unknown;

  /**
   * @param unknown refuses a request that has no route
   */
  public Routes(BiFunction<? super N, Call, Reply> unknown) {
    this.unknown = unknown;
    put("POST batch", Routes::batch);
    put("GET status", (node, call) -> status(node));
    put("GET replica", (node, call) -> Reply.json(ReplicaResource.json(node.state())));
    put("(GET|POST) log/feed", LogRoutes::feed);
    put("(GET|POST) log/lag", LogRoutes::lag);
    put("GET log/latest", LogRoutes::latest);
    put("GET log/entries/*/*", LogRoutes::entry);
    put("GET log/entries", LogRoutes::list);
    put("GET streams", LogRoutes::streams);
    put("GET streams/*", LogRoutes::stream);
    put("POST streams/*/events", CloudEventRoutes::append);
    put("GET sources/*", LogRoutes::source);
    put("PATCH streams/*", RetentionRoutes::policy);
    put("GET counter-expiries", RetentionRoutes::counterExpiries);
    put("PUT counter-expiries/*", RetentionRoutes::expireCounters);
    put("DELETE counter-expiries/*", RetentionRoutes::keepCounters);
    for (DataType<?> type : List.of(DataTypes.COUNTER, DataTypes.MAXIMUM, DataTypes.REGISTER)) {
      put("GET " + type.plural(), (node, call) -> NameRoutes.list(type, node, call));
      put("GET " + type.plural() + "/*", (node, call) -> NameRoutes.one(type, node, call));
    }
    // A register responds with its bytes instead.
    put("GET registers/*", NameRoutes::register);
    for (ElementType type : List.of(DataTypes.SET, DataTypes.MAP)) {
      put("GET " + type.plural(), (node, call) -> NameRoutes.collections(type, node, call));
      put("GET " + type.plural() + "/*", (node, call) -> NameRoutes.elements(type, node, call));
      put("GET " + type.plural() + "/*/size", (node, call) -> NameRoutes.size(type, node, call));
    }
    put("GET sets/*/members/*", (node, call) -> NameRoutes.element(DataTypes.SET, node, call));
    put(
        "GET maps/*/entries/*/values",
        (node, call) -> NameRoutes.element(DataTypes.MAP, node, call));
    put("POST reads", NameRoutes::reads);
    put("GET watch", NameRoutes::watch);
    put("POST checkpoints", CheckpointRoutes::open);
    put("GET checkpoints", CheckpointRoutes::list);
    put("GET checkpoints/*", CheckpointRoutes::find);
    put("DELETE checkpoints/*", CheckpointRoutes::end);
    put("PUT checkpoints/*/nodes/*", CheckpointRoutes::submit);
    put("GET checkpoints/*/nodes/*/state", CheckpointRoutes::state);
    put("POST groups/*/members/*/poll", PollRoutes::poll);
    GroupRoutes.addTo(this);
    StateRoutes.addTo(this);
    TlogRoutes.addTo(this);
  }

  /**
   * Adds a route such as {@code GET counters/*}. It is a regular expression, except that a star
   * stands for one segment of the path.
   */
  public void put(String route, BiFunction<? super N, Call, Reply> serve) {
    routes.put(route, new Route<>(pattern(route), serve));
  }

  static Pattern pattern(String route) {
    return Pattern.compile(route.replace("*", "[^/]*"));
  }

  public Reply serve(N node, Call call) {
    String line = call.line();
    for (Route<N> route : routes.values()) {
      if (route.pattern().matcher(line).matches()) {
        return route.serve().apply(node, call);
      }
    }
    return unknown.apply(node, call);
  }

  public static boolean isBatch(Call call) {
    return call.line().equals("POST batch");
  }

  /** Commits a write, at most once for the request's key or lane, and responds with its JSON. */
  public static Reply commit(RouteNode node, Call call, DataWrite<?> write) {
    return Reply.json(
        write.commit(call.idempotencyKey(), node.data()).toCompletableFuture().join().get());
  }

  private static Reply batch(RouteNode node, Call call) {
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

  private static Reply status(RouteNode node) {
    Origin self = node.state().current();
    return Reply.json(
        DiscoveryJson.of(node)
            .add("node", self.node())
            .add("origin", self.toString())
            .add("ready", node.ready()));
  }
}
