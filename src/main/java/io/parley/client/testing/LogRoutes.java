package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.data.NamedList;
import io.parley.api.http.Paging;
import io.parley.api.log.EntryJson;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads of the log. */
final class LogRoutes {
  private LogRoutes() {}

  static Reply feed(MemoryNode node, Call call) {
    Feed feed = node.data().log().feed(cursor(call), Paging.limit(call.parameter("limit")));
    return Reply.json(
        EntryJson.page(
            feed.entries(),
            Json.object().add("next", FeedCursor.encode(feed.next())).add("more", feed.more())));
  }

  static Reply lag(MemoryNode node, Call call) {
    List<Entry> unread = after(node, cursor(call));
    long age = unread.isEmpty() ? 0 : node.time() - unread.get(0).timestamp();
    return Reply.json(Json.object().add("entries", unread.size()).add("age", Times.duration(age)));
  }

  static Reply latest(MemoryNode node, Call call) {
    List<Entry> all = new ArrayList<>(after(node, VersionVector.EMPTY));
    Collections.reverse(all);
    int count = Math.min(all.size(), Paging.limit(call.parameter("limit")));
    return Reply.json(
        EntryJson.page(
            all.subList(0, count),
            Json.object().add("feed", FeedCursor.encode(node.state().version()))));
  }

  static Reply entry(MemoryNode node, Call call) {
    Origin origin = Origin.parse(call.segment(2));
    long sequence = Call.unsigned(call.segment(3));
    return node
        .store()
        .entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)
        .stream()
        .skip(sequence)
        .findFirst()
        .map(entry -> Reply.stored(entry, entry.mediaType(), entry.payload()))
        .orElseThrow(() -> NamedList.unknown("entry", origin + "/" + sequence));
  }

  private static List<Entry> after(MemoryNode node, VersionVector cursor) {
    return Feed.read(node.store(), node.state(), cursor, Integer.MAX_VALUE - 1, Long.MAX_VALUE)
        .entries();
  }

  private static VersionVector cursor(Call call) {
    String text = call.body().length > 0 ? new String(call.body(), UTF_8) : call.parameter("after");
    return text == null ? VersionVector.EMPTY : FeedCursor.decode(text);
  }
}
