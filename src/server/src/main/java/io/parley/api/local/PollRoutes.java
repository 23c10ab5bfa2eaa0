package io.parley.api.local;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.PollPages;
import io.parley.api.http.QueryFlag;
import io.parley.node.group.Poll;

/** Serves the long poll of a consumer group's member. The node does the waiting. */
public final class PollRoutes {
  private PollRoutes() {}

  static Reply poll(RouteNode node, Call call) {
    Poll poll =
        PollPages.open(
            node.data(),
            QueryFlag.of("changes", call.parameter("changes")) ? node.eventChanges() : null,
            node::time,
            Rights.ALL,
            call.segment(1),
            call.segment(3),
            new PollPages.Query(
                call.parameter("limit"),
                call.parameter("wait"),
                call.parameter("corrections"),
                call.parameter("partial")),
            GroupFields.body(call.body()));
    Reply first = page(poll);
    return poll.shouldWait() ? first.waitingFor(poll) : first;
  }

  public static Reply page(Poll poll) {
    return Reply.json(PollPages.read(poll));
  }
}
