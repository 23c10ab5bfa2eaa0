package io.parley.client.testing;

import io.parley.api.http.QueryFlag;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.local.Routes;
import io.parley.api.text.Json;
import io.parley.app.correction.http.CorrectionList;
import io.parley.app.correction.http.CorrectionWrites;
import io.parley.node.config.LimitSettings;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObject;

/** Serves the routes that correct events and list the corrections in the in-memory cluster. */
final class CorrectionRoutes {
  private CorrectionRoutes() {}

  static Reply list(MemoryNode node, Call call) {
    EntryFilter filter =
        CorrectionList.filter(
            Routes.CALLER,
            call.segment(1),
            call.parameter("key"),
            call.parameter("from"),
            call.parameter("to"));
    return Reply.json(
        CorrectionList.page(
            node.data().wholeLog(),
            filter,
            node.list(filter, true),
            call.parameter("limit"),
            call.parameter("after")));
  }

  static Reply correct(MemoryNode node, Call call) {
    CorrectionWrites writes =
        new CorrectionWrites(
            node.data(),
            node.corrections(),
            Routes.CALLER,
            call.segment(1),
            call.header("Content-Type"),
            QueryFlag.of("dryRun", call.parameter("dryRun")));
    byte[] body = call.bodyWithin(node.data().settings(), LimitSettings.MAX_LINES_BYTES);
    JsonObject json =
        writes.write(body, call.idempotencyKey()).toCompletableFuture().join().get().build();
    return Reply.json(Json.PROVIDER.createObjectBuilder(json)).withStatus(writes.status(json));
  }
}
