package io.parley.client.testing;

import io.parley.api.data.CounterExpiries;
import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.log.RetentionWrites;
import io.parley.api.response.DataWrite;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.node.state.CounterExpiryService;
import io.parley.replica.CounterCell;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Serves the routes for streams' policies, erasures and the expiry of counters in the in-memory
 * cluster.
 */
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
        erasures(node)
            .eraseEntry(call.segment(2), call.segment(3), call.parameter("reason"), null));
  }

  static Reply eraseKey(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), ErasureWrites.KEY_FIELDS);
    return commit(node, call, erasures(node).eraseKey(fields, null));
  }

  static Reply counterExpiries(MemoryNode node, Call call) {
    return Reply.json(expiries(node).list(Routes.CALLER.rights()));
  }

  static Reply expireCounters(MemoryNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), CounterExpiries.FIELDS);
    return commit(
        node,
        call,
        expiries(node)
            .put(call.segment(1), fields, QueryFlag.confirmation(call.parameter("confirm"))));
  }

  static Reply keepCounters(MemoryNode node, Call call) {
    return commit(
        node,
        call,
        expiries(node).delete(call.segment(1), QueryFlag.confirmation(call.parameter("confirm"))));
  }

  private static CounterExpiries expiries(MemoryNode node) {
    return new CounterExpiries(
        new CounterExpiryService(node.views().definitions()),
        prefix ->
            node.store().all(CounterCell.KIND).stream()
                .filter(share -> share.name().startsWith(prefix))
                .collect(
                    Collectors.groupingBy(CounterCell::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream(),
        node.time());
  }

  private static ErasureWrites erasures(MemoryNode node) {
    return new ErasureWrites(node.data(), node.views(), node.statements());
  }

  private static Reply commit(MemoryNode node, Call call, ErasureWrites.Prepared erasure) {
    return QueryFlag.of("dryRun", call.parameter("dryRun"))
        ? Reply.json(erasure.preview())
        : commit(
            node,
            call,
            erasure.write(
                QueryFlag.confirmation(call.parameter("confirm")),
                QueryFlag.of("partial", call.parameter("partial")),
                call.idempotencyKey()));
  }

  private static Reply commit(MemoryNode node, Call call, DataWrite<?> write) {
    return Reply.json(
        write.commit(call.idempotencyKey(), node.data()).toCompletableFuture().join().get());
  }
}
