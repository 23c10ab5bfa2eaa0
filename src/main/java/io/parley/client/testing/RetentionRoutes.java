package io.parley.client.testing;

import io.parley.api.http.JsonFields;
import io.parley.api.log.RetentionWrites;
import io.parley.api.response.DataWrite;
import io.parley.app.erasure.http.ErasureWrites;

/** Policies and erasures. */
final class RetentionRoutes {
  private RetentionRoutes() {}

  static Reply policy(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), RetentionWrites.POLICY_FIELDS);
    return commit(
        node,
        call,
        RetentionWrites.warning(
            RetentionWrites.policy(
                node.data(),
                node.local().cleanerStatus(),
                call.segment(1),
                fields,
                call.parameter("confirm")),
            node.hardLimits().ifLimited(call.segment(1))));
  }

  static Reply eraseEntry(MemoryNode node, Call call) {
    return commit(
        node,
        call,
        erasures(node)
            .eraseEntry(call.segment(2), call.segment(3), call.parameter("reason"), null));
  }

  static Reply eraseKey(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), ErasureWrites.KEY_FIELDS);
    return commit(node, call, erasures(node).eraseKey(fields, null));
  }

  private static ErasureWrites erasures(MemoryNode node) {
    return new ErasureWrites(node.data(), node.views(), node.statements());
  }

  private static Reply commit(MemoryNode node, Call call, DataWrite<?> write) {
    return Reply.json(
        write.commit(call.idempotencyKey(), node.data()).toCompletableFuture().join().get());
  }
}
