package io.parley.client.testing;

import io.parley.api.http.JsonFields;
import io.parley.api.log.RetentionWrites;
import io.parley.api.response.DataWrite;

/** Policies and erasures. */
final class RetentionRoutes {
  private RetentionRoutes() {}

  static Reply policy(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), RetentionWrites.POLICY_FIELDS);
    return commit(
        node,
        call,
        RetentionWrites.policy(
            node.data(),
            node.local().cleanerStatus(),
            call.segment(1),
            fields,
            call.parameter("confirm")));
  }

  static Reply eraseEntry(MemoryNode node, Call call) {
    return commit(
        node,
        call,
        RetentionWrites.eraseEntry(
            node.data(), call.segment(2), call.segment(3), call.parameter("reason"), null));
  }

  static Reply eraseKey(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), RetentionWrites.KEY_FIELDS);
    return commit(node, call, RetentionWrites.eraseKey(node.data(), fields, null));
  }

  private static Reply commit(MemoryNode node, Call call, DataWrite<?> write) {
    return Reply.json(
        write.commit(call.idempotencyKey(), node.data()).toCompletableFuture().join().get());
  }
}
