package io.parley.api.log;

import io.parley.api.http.Paging;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PollService;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.CursorExpiredException;
import io.parley.node.state.FeedService;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The responses of the feed and the lag, on a server or in the in-memory cluster. */
public final class FeedPages {
  private FeedPages() {}

  /** Reads a page. Fails with {@link ProblemKind#BEHIND} if this node can deliver nothing yet. */
  public static Feed read(FeedService feed, VersionVector after, EntryFilter filter, int max) {
    Feed page;
    try {
      page = feed.read(after, filter, max);
    } catch (CursorExpiredException e) {
      throw expired(e);
    }
    if (page.behind() && page.entries().isEmpty()) {
      throw behind(feed, after);
    }
    return page;
  }

  private static RequestException behind(FeedService feed, VersionVector after) {
    return new RequestException(
        ProblemKind.BEHIND,
        feed.awaitsResolution(after)
            ? "after: a fork is reported, and the cursor may be of its other side; retry once an administrator has resolved the fork"
            : "after: this node has not received all writes that the cursor covers, so it cannot tell whether the next entry is a duplicate, or it still lacks that entry's body; retry, or ask another node");
  }

  /** A page as JSON, with the effects of corrections. */
  public static byte[] changes(
      FeedService feed, EventChanges changes, VersionVector after, EntryFilter filter, int max) {
    // Read the entries of all keys, because a correction under another key can take an event away
    // from the selected one. EventChanges applies the key afterwards.
    Feed page = read(feed.forChanges(), after, filter.withKey(null), max);
    // EventChanges works on a consumer group's partitions. Treat the feed as the only one, number
    // 0.
    EventChanges.Page changed =
        changes.of(
            page.entries().stream()
                .map(entry -> new PollService.Item(entry, 0, page.isConflict(entry), false))
                .toList(),
            Map.of(0, feed.corrected(after)),
            1,
            filter);
    // Only the first entries were converted. Read a page of just that many, so that its cursor does
    // not pass the others.
    if (changed.taken() < page.entries().size()) {
      if (changed.taken() == 0) {
        throw behind(feed, after);
      }
      return changes(feed, changes, after, filter, changed.taken());
    }
    return Paging.bytes(
        changed.items(),
        item -> ChangeJson.of(item, Json.object()),
        addLoss(EntryJson.continuation(page), feed, page.next()));
  }

  /** A page as JSON. */
  public static byte[] json(FeedService feed, Feed page) {
    JsonObjectBuilder fields = addLoss(Json.object(), feed, page.next());
    return EntryJson.feed(
        page, feed.hasSkippedCorrections() ? fields.add("skippedCorrections", true) : fields);
  }

  private static JsonObjectBuilder addLoss(
      JsonObjectBuilder json, FeedService feed, VersionVector cursor) {
    return loss(feed, cursor).map(lost -> json.add("lost", lost)).orElse(json);
  }

  /**
   * Reports the writes that a cursor covers but no node has any more, as after a restore; empty if
   * there are none. The feed does not take them out of the cursor by itself, because an import may
   * bring them back, and the consumer would then get them twice.
   */
  static Optional<JsonObject> loss(FeedService feed, VersionVector cursor) {
    VersionVector surviving = feed.surviving(cursor);
    return surviving.covers(cursor)
        ? Optional.empty()
        : Optional.of(
            Json.object()
                .add("writes", surviving.lacks(cursor))
                .add("next", FeedCursor.encode(surviving))
                .build());
  }

  /**
   * A consumer's lag. It does not read the archive.
   *
   * @param count counts the selected local entries after its corrected cursor
   */
  public static byte[] lag(
      WholeLog log,
      FeedService feed,
      VersionVector cursor,
      EntryFilter filter,
      LongSupplier count,
      long now) {
    requireUncut(feed, cursor, filter);
    VersionVector after = feed.corrected(cursor);
    Optional<Entry> next = feed.oldest(after, filter);
    long local = next.isEmpty() ? 0 : count.getAsLong();
    ArchivedCounts.Estimate archived = log.counts().after(after, filter);
    long oldest = Math.min(archived.oldest(), next.map(Entry::timestamp).orElse(now));
    JsonObjectBuilder json =
        Json.object()
            .add("entries", local + archived.entries())
            .add("age", Times.duration(Math.max(0, now - oldest)));
    addLoss(json, feed, after);
    return Json.bytes(archived.entries() > 0 ? json.add("estimated", true) : json);
  }

  /**
   * Fails with {@link ProblemKind#CURSOR_EXPIRED} if selected entries after the cursor were cut,
   * and with {@link ProblemKind#CURSOR_FORKED} if it may be of a fork's given-up side.
   */
  public static void requireUncut(FeedService feed, VersionVector after, EntryFilter filter) {
    try {
      feed.requireUncut(after, filter);
    } catch (CursorExpiredException e) {
      throw expired(e);
    }
  }

  private static RequestException expired(CursorExpiredException e) {
    if (e.isForked()) {
      // Clients show only the detail of a type that they do not know.
      return new RequestException(
          ProblemKind.CURSOR_FORKED,
          e.getMessage()
              + ". The cursor in \"first\" skips nothing, but repeats entries that were read since the fork: "
              + FeedCursor.encode(e.first()),
          first(e));
    }
    return new RequestException(
        ProblemKind.CURSOR_EXPIRED,
        e.getMessage() + ". To skip them, continue with the cursor in \"first\".",
        first(e));
  }

  static JsonObject first(CursorExpiredException e) {
    return Json.object().add("first", FeedCursor.encode(e.first())).build();
  }
}
