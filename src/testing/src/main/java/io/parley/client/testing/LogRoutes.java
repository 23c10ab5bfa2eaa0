package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.log.EntryAccess;
import io.parley.api.log.EntryJson;
import io.parley.api.log.FeedPages;
import io.parley.api.log.PayloadHeaders;
import io.parley.api.log.StreamJson;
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
import io.parley.replica.Feed;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Serves the routes that read the log in the in-memory cluster. It scans all entries where a real
 * node would query its database.
 */
final class LogRoutes {
  private LogRoutes() {}

  static Reply feed(MemoryNode node, Call call) {
    int max = Paging.limit(call.parameter("limit"));
    boolean changes = QueryFlag.of("changes", call.parameter("changes"));
    String corrections = call.parameter("corrections");
    ConsumerChoices choices = FeedPages.choices(corrections, changes, call.parameter("partial"));
    if (changes) {
      return Reply.json(
          FeedPages.changes(
              node.data().feed(), node.corrections(), position(call), filter(call), choices, max));
    }
    FeedService feed = FeedPages.forConsumer(node.data().feed(), corrections);
    return Reply.json(
        FeedPages.json(feed, FeedPages.consume(feed, position(call), filter(call), choices, max)));
  }

  private static FeedService feedService(MemoryNode node, Call call) {
    return node.data()
        .feed()
        .withCorrections(FilterQuery.wantsCorrections(call.parameter("corrections")));
  }

  static Reply lag(MemoryNode node, Call call) {
    VersionVector cursor = position(call).cursor();
    EntryFilter filter = filter(call);
    return Reply.json(
        FeedPages.lag(
            node.data().wholeLog(),
            feedService(node, call),
            cursor,
            filter,
            () -> stored(node, cursor, filter).count(),
            node.time()));
  }

  static Reply latest(MemoryNode node, Call call) {
    return Reply.json(EntryJson.latest(page(node, call, true), node.state().version(), false));
  }

  static Reply list(MemoryNode node, Call call) {
    return Reply.json(
        EntryJson.list(page(node, call, Paging.isDescending(call.parameter("order"))), false));
  }

  private static LogPage page(MemoryNode node, Call call, boolean descending) {
    int max = Paging.limit(call.parameter("limit"));
    Optional<LogPosition> after =
        Optional.ofNullable(call.parameter("after")).map(EntryJson::position);
    return LogSieve.page(
        source(node, filter(call), descending),
        after,
        max,
        Long.MAX_VALUE,
        FilterQuery.listed(call.parameter("corrections")));
  }

  static LogSieve.Source source(MemoryNode node, EntryFilter filter, boolean descending) {
    return (after, max) -> page(node, filter, descending, after, max);
  }

  private static LogPage page(
      MemoryNode node,
      EntryFilter filter,
      boolean descending,
      Optional<LogPosition> after,
      int max) {
    Comparator<LogPosition> order =
        descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
    List<Entry> rest =
        stored(node, VersionVector.EMPTY, filter)
            .filter(
                entry -> after.isEmpty() || order.compare(LogPosition.of(entry), after.get()) > 0)
            .sorted(Comparator.comparing(LogPosition::of, order))
            .toList();
    return new LogPage(rest.subList(0, Math.min(max, rest.size())), rest.size() > max);
  }

  /** The latest selected entries, newest first. */
  static List<Entry> newest(MemoryNode node, EntryFilter filter, int max) {
    return stored(node, VersionVector.EMPTY, filter)
        .sorted(Comparator.comparing(LogPosition::of, Comparator.reverseOrder()))
        .limit(max)
        .toList();
  }

  static Reply entry(MemoryNode node, Call call) {
    Origin origin = Origin.parse(call.segment(2));
    long sequence = EntryAccess.sequence(call.segment(3));
    return node.entries(origin, sequence, sequence + 1).stream()
        .findFirst()
        .map(entry -> payload(EntryAccess.withBody(node.state(), entry)))
        .orElseThrow(
            () ->
                EntryAccess.unknown(
                    node.state().of(origin),
                    node.data().wholeLog().firstSequence(origin),
                    sequence));
  }

  static Reply streams(MemoryNode node, Call call) {
    return Reply.json(
        StreamJson.list(
            node.data(),
            node.local().cleanerStatus(),
            Rights.ALL,
            FilterQuery.of(call.query()).streams(),
            call.parameter("limit"),
            call.parameter("after")));
  }

  static Reply stream(MemoryNode node, Call call) {
    return Reply.json(
        StreamJson.one(node.data(), node.local().cleanerStatus(), Rights.ALL, call.segment(1)));
  }

  static Reply source(MemoryNode node, Call call) {
    return Reply.json(StreamJson.source(node.data().streams(), Rights.ALL, call.segment(1)));
  }

  private static Reply payload(Entry entry) {
    Reply reply = Reply.stored(entry, entry.mediaType(), entry.payload());
    for (Map.Entry<String, String> header : PayloadHeaders.of(entry).entrySet()) {
      reply = reply.with(header.getKey(), header.getValue());
    }
    return reply;
  }

  /** The selected entries after a cursor, with every copy of an identity. */
  private static Stream<Entry> stored(MemoryNode node, VersionVector cursor, EntryFilter filter) {
    return Feed.read(node.store(), node.state(), cursor, Integer.MAX_VALUE - 1, Long.MAX_VALUE)
        .entries()
        .stream()
        .filter(filter::matches);
  }

  private static EntryFilter filter(Call call) {
    return FilterQuery.of(call.query()).parse();
  }

  private static FeedPosition position(Call call) {
    String text = call.body().length > 0 ? new String(call.body(), UTF_8) : call.parameter("after");
    return FeedPosition.parse(text);
  }
}
