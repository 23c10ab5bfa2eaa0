package io.parley.api.local;

import io.parley.api.data.CounterExpiries;
import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.log.RetentionWrites;

/** Serves the routes for streams' policies and the expiry of counters. */
final class RetentionRoutes {
  private RetentionRoutes() {}

  static Reply policy(RouteNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), RetentionWrites.POLICY_FIELDS);
    return Routes.commit(
        node,
        call,
        RetentionWrites.policy(
            node.data(), node.cleanerStatus(), call.segment(1), fields, call.parameter("confirm")));
  }

  static Reply counterExpiries(RouteNode node, Call call) {
    return Reply.json(node.counterExpiries().list(Routes.CALLER.rights()));
  }

  static Reply expireCounters(RouteNode node, Call call) {
    JsonFields fields = JsonFields.parse(call.body(), CounterExpiries.FIELDS);
    return Routes.commit(
        node,
        call,
        node.counterExpiries()
            .put(call.segment(1), fields, QueryFlag.confirmation(call.parameter("confirm"))));
  }

  static Reply keepCounters(RouteNode node, Call call) {
    return Routes.commit(
        node,
        call,
        node.counterExpiries()
            .delete(call.segment(1), QueryFlag.confirmation(call.parameter("confirm"))));
  }
}
