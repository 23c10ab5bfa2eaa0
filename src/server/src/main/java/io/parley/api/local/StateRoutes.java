package io.parley.api.local;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupJson;
import io.parley.api.group.SavepointRequest;
import io.parley.api.group.state.StateRequest;
import io.parley.api.http.MediaTypes;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.config.LimitSettings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.IntFunction;

/** Serves the routes for the states and checkpoints of partitions, and the savepoints of groups. */
final class StateRoutes {
  private StateRoutes() {}

  static void addTo(Routes<?> routes) {
    routes.put("POST groups/*/partitions/*/states", StateRoutes::upload);
    routes.put("GET groups/*/partitions/*/states/*", StateRoutes::download);
    routes.put("POST groups/*/partitions/*/checkpoints", StateRoutes::checkpoint);
    routes.put(
        "GET groups/*/partitions/*/checkpoints",
        (node, call) -> Reply.json(request(node, call).checkpoints()));
    routes.put(
        "GET groups/*/partitions/*/restore",
        (node, call) -> Reply.json(request(node, call).restore()));
    routes.put("GET groups/*/savepoint", StateRoutes::save);
    routes.put("POST groups/*/savepoint", StateRoutes::load);
  }

  private static Reply save(RouteNode node, Call call) {
    try (var file = savepoint(node, call).save()) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      file.copy(bytes);
      return Reply.of(MediaTypes.BYTES, bytes.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reply load(RouteNode node, Call call) {
    InputStream body = new ByteArrayInputStream(call.body());
    try {
      var loaded =
          savepoint(node, call).load(body, call.parameter("discardExpired"), call.idempotencyKey());
      var done = loaded.toCompletableFuture().join();
      return Reply.json(done.json().get()).storing(done.states());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SavepointRequest savepoint(RouteNode node, Call call) {
    return new SavepointRequest(
        node.data(), node.partitionStates(), "", Rights.ALL, call.segment(1));
  }

  private static Reply upload(RouteNode node, Call call) {
    IntFunction<InputStream> body =
        max ->
            new ByteArrayInputStream(
                call.bodyWithin(node.data().settings(), LimitSettings.MAX_GROUP_STATE));
    try {
      return Reply.json(
          request(node, call)
              .upload(
                  call.parameter("base"), call.parameter("size"), call.parameter("chunks"), body));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reply download(RouteNode node, Call call) {
    try (var state = request(node, call).download(call.segment(5), call.parameter("root"))) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      state.copy(bytes);
      return Reply.of(MediaTypes.BYTES, bytes.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reply checkpoint(RouteNode node, Call call) {
    var stored =
        request(node, call).checkpoint(GroupFields.body(call.body())).toCompletableFuture().join();
    return Reply.json(GroupJson.checkpoint(stored)).storing(KeptStates.heads(stored.states()));
  }

  private static StateRequest request(RouteNode node, Call call) {
    return new StateRequest(
        node.data(), node.partitionStates(), "", Rights.ALL, call.segment(1), call.segment(3));
  }
}
