package io.parley.api.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.log.EntryAccess;
import io.parley.api.log.EntryJson;
import io.parley.api.log.FeedPages;
import io.parley.api.log.PayloadHeaders;
import io.parley.api.log.StreamJson;
import io.parley.api.response.PageBudget;
import io.parley.api.stream.FeedPosition;
import io.parley.api.stream.FilterQuery;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.state.ConsumerChoices;
import io.parley.node.state.FeedService;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogSieve;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import java.util.Map;
import java.util.Optional;

/** Serves the routes that read the log. */
final class LogRoutes {
  private LogRoutes() {}

  static Reply feed(RouteNode node, Call call) {
    int max = Paging.limit(call.parameter("limit"));
    boolean changes = QueryFlag.of("changes", call.parameter("changes"));
    String corrections = call.parameter("corrections");
    ConsumerChoices choices = FeedPages.choices(corrections, changes, call.parameter("partial"));
    if (changes) {
      return Reply.json(
          FeedPages.changes(
              node.data().feed(), node.eventChanges(), position(call), filter(call), choices, max));
    }
    FeedService feed = FeedPages.forConsumer(node.data().feed(), corrections);
    return Reply.json(
        FeedPages.json(feed, FeedPages.consume(feed, position(call), filter(call), choices, max)));
  }

  private static FeedService feedService(RouteNode node, Call call) {
    return node.data()
        .feed()
        .withCorrections(FilterQuery.wantsCorrections(call.parameter("corrections")));
  }

  static Reply lag(RouteNode node, Call call) {
    VersionVector cursor = position(call).cursor();
    EntryFilter filter = filter(call);
    return Reply.json(
        FeedPages.lag(
            node.data().wholeLog(),
            feedService(node, call),
            cursor,
            filter,
            () -> node.countAfter(node.data().feed().corrected(cursor), filter),
            node.time()));
  }

  static Reply latest(RouteNode node, Call call) {
    VersionVector version = node.state().version();
    return Reply.json(EntryJson.latest(page(node, call, true), version, omitsArchived(node, call)));
  }

  static Reply list(RouteNode node, Call call) {
    return Reply.json(
        EntryJson.list(
            page(node, call, Paging.isDescending(call.parameter("order"))),
            omitsArchived(node, call)));
  }

  private static boolean omitsArchived(RouteNode node, Call call) {
    return node.data().wholeLog().counts().after(VersionVector.EMPTY, filter(call)).entries() > 0;
  }

  private static LogPage page(RouteNode node, Call call, boolean descending) {
    int max = Paging.limit(call.parameter("limit"));
    Optional<LogPosition> after =
        Optional.ofNullable(call.parameter("after")).map(EntryJson::position);
    LogPage page =
        LogSieve.page(
            node.list(filter(call), descending),
            after,
            max,
            PageBudget.PAGE_BYTES,
            FilterQuery.listed(call.parameter("corrections")));
    return node.data().wholeLog().resolve(page, PageBudget.PAGE_BYTES);
  }

  static Reply entry(RouteNode node, Call call) {
    Origin origin = Origin.parse(call.segment(2));
    long sequence = EntryAccess.sequence(call.segment(3));
    return node.entries()
        .entry(origin, sequence)
        .map(entry -> payload(EntryAccess.withBody(node.state(), entry)))
        .orElseThrow(
            () ->
                EntryAccess.unknown(
                    node.state().of(origin),
                    node.data().wholeLog().firstSequence(origin),
                    sequence));
  }

  static Reply streams(RouteNode node, Call call) {
    return Reply.json(
        StreamJson.list(
            node.data(),
            node.cleanerStatus(),
            Rights.ALL,
            FilterQuery.of(call.query()).streams(),
            call.parameter("limit"),
            call.parameter("after")));
  }

  static Reply stream(RouteNode node, Call call) {
    return Reply.json(
        StreamJson.one(node.data(), node.cleanerStatus(), Rights.ALL, call.segment(1)));
  }

  static Reply source(RouteNode node, Call call) {
    return Reply.json(StreamJson.source(node.data().streams(), Rights.ALL, call.segment(1)));
  }

  private static Reply payload(Entry entry) {
    Reply reply = Reply.stored(entry, entry.mediaType(), entry.payload());
    for (Map.Entry<String, String> header : PayloadHeaders.of(entry).entrySet()) {
      reply = reply.with(header.getKey(), header.getValue());
    }
    return reply;
  }

  private static EntryFilter filter(Call call) {
    return FilterQuery.of(call.query()).parse();
  }

  private static FeedPosition position(Call call) {
    String text = call.body().length > 0 ? new String(call.body(), UTF_8) : call.parameter("after");
    return FeedPosition.parse(text);
  }
}
