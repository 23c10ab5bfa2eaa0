package io.parley.client.testing;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupJson;
import io.parley.api.group.SavepointRequest;
import io.parley.api.group.state.StateRequest;
import io.parley.api.http.MediaTypes;
import io.parley.node.config.LimitSettings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * Serves the routes for the states and checkpoints of partitions, and the savepoints of groups, in
 * the in-memory cluster.
 */
record StateRoutes(MemoryStates states) {

  void addTo(Map<String, BiFunction<MemoryNode, Call, Reply>> routes) {
    routes.put("POST groups/*/partitions/*/states", this::upload);
    routes.put("GET groups/*/partitions/*/states/*", this::download);
    routes.put("POST groups/*/partitions/*/checkpoints", this::checkpoint);
    routes.put(
        "GET groups/*/partitions/*/checkpoints",
        (node, call) -> Reply.json(request(node, call).checkpoints()));
    routes.put(
        "GET groups/*/partitions/*/restore",
        (node, call) -> Reply.json(request(node, call).restore()));
    routes.put("GET groups/*/savepoint", this::save);
    routes.put("POST groups/*/savepoint", this::load);
  }

  private Reply save(MemoryNode node, Call call) {
    try (var file = savepoint(node, call).save()) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      file.copy(bytes);
      return Reply.of(MediaTypes.BYTES, bytes.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Reply load(MemoryNode node, Call call) {
    InputStream body = new ByteArrayInputStream(call.body());
    try {
      var loaded =
          savepoint(node, call).load(body, call.parameter("discardExpired"), call.idempotencyKey());
      return Reply.json(loaded.toCompletableFuture().join().json().get());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private SavepointRequest savepoint(MemoryNode node, Call call) {
    return new SavepointRequest(node.data(), states.of(node), "", Rights.ALL, call.segment(1));
  }

  private Reply upload(MemoryNode node, Call call) {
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

  private Reply download(MemoryNode node, Call call) {
    try (var state = request(node, call).download(call.segment(5), call.parameter("root"))) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      state.copy(bytes);
      return Reply.of(MediaTypes.BYTES, bytes.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Reply checkpoint(MemoryNode node, Call call) {
    var stored = request(node, call).checkpoint(GroupFields.body(call.body()));
    return Reply.json(GroupJson.checkpoint(stored.toCompletableFuture().join()));
  }

  private StateRequest request(MemoryNode node, Call call) {
    return new StateRequest(
        node.data(), states.of(node), "", Rights.ALL, call.segment(1), call.segment(3));
  }
}
