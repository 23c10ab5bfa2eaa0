package io.parley.api.local;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupReads;
import io.parley.api.group.GroupRequest;
import io.parley.api.group.GroupResponse;
import io.parley.api.group.GroupWrites;
import io.parley.api.group.MemberWrites;
import io.parley.api.text.Json;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the routes for consumer groups, their members and their administration. */
final class GroupRoutes {
  private GroupRoutes() {}

  static void addTo(Routes<?> routes) {
    routes.put(
        "GET groups",
        read((reads, call) -> reads.list(call.parameter("limit"), call.parameter("after"))));
    routes.put("GET groups/*", read((reads, call) -> reads.one(call.segment(1))));
    routes.put("GET groups/*/parked", read(GroupRoutes::parked));
    routes.put("GET groups/*/rebalance", read(GroupRoutes::rebalance));
    routes.put("GET groups/*/moves", read((reads, call) -> reads.moves(call.segment(1))));
    routes.put("PUT groups/*", write(GroupWrites::put));
    routes.put("DELETE groups/*", write(GroupWrites::delete));
    routes.put("POST groups/*/rewind", write(GroupWrites::rewind));
    routes.put("POST groups/*/checkpoints", write(GroupWrites::requestCheckpoint));
    routes.put("POST groups/*/parked/replay", write(GroupWrites::replay));
    routes.put("POST groups/*/parked/discard", write(GroupWrites::discard));
    routes.put("PUT groups/*/partitions/*/owner", writePart(GroupWrites::assign));
    routes.put("DELETE groups/*/partitions/*/owner", writePart(GroupWrites::unassign));
    routes.put("PUT groups/*/members/*", writePart(MemberWrites::renew));
    routes.put("DELETE groups/*/members/*", writePart(MemberWrites::leave));
    routes.put("POST groups/*/members/*/acks", writePart(MemberWrites::acknowledge));
    routes.put("POST groups/*/members/*/failures", writePart(MemberWrites::fail));
  }

  private static JsonObjectBuilder parked(GroupReads reads, Call call) {
    return reads.parked(call.segment(1), call.parameter("limit"), call.parameter("after"));
  }

  private static JsonObjectBuilder rebalance(GroupReads reads, Call call) {
    Map<String, List<String>> query = call.query();
    return reads.rebalance(
        call.segment(1),
        query.getOrDefault("join", List.of()),
        query.getOrDefault("leave", List.of()),
        query.getOrDefault("assign", List.of()));
  }

  private static BiFunction<RouteNode, Call, Reply> read(
      BiFunction<GroupReads, Call, JsonObjectBuilder> read) {
    return (node, call) -> Reply.json(read.apply(new GroupReads(node.data(), Rights.ALL), call));
  }

  private static BiFunction<RouteNode, Call, Reply> write(
      Function<GroupRequest, CompletionStage<GroupResponse>> write) {
    return (node, call) -> reply(write.apply(request(node, call)));
  }

  /** For a path that also names a member or a partition. */
  private static BiFunction<RouteNode, Call, Reply> writePart(
      BiFunction<GroupRequest, String, CompletionStage<GroupResponse>> write) {
    return (node, call) -> reply(write.apply(request(node, call), call.segment(3)));
  }

  private static GroupRequest request(RouteNode node, Call call) {
    return new GroupRequest(
        node.data(),
        Rights.ALL,
        call.segment(1),
        GroupFields.body(call.body()),
        call.idempotencyKey());
  }

  private static Reply reply(CompletionStage<GroupResponse> committed) {
    GroupResponse response = committed.toCompletableFuture().join();
    Supplier<JsonObjectBuilder> body = response.body();
    return Reply.json(body == null ? new byte[0] : Json.bytes(body.get()))
        .withStatus(response.status());
  }
}
