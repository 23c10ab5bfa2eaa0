package io.parley.api.log;

import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.FeedPosition;
import io.parley.api.stream.FilterQuery;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PollService;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.ConsumerChoices;
import io.parley.node.state.CursorExpiredException;
import io.parley.node.state.FeedService;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The responses of the feed and the lag, on a server or in the in-memory cluster. */
public final class FeedPages {
  /** A consumer's page, and its position after that. */
  public record Page(Feed feed, FeedPosition next) {}

  private FeedPages() {}

  /** Reads the parameters {@code corrections} and {@code partial} of a feed or a poll. */
  public static ConsumerChoices choices(
      @Nullable String corrections, boolean changes, @Nullable String partial) {
    return new ConsumerChoices(corrections == null && !changes, !QueryFlag.of("partial", partial));
  }

  /** The feed for a consumer with this value of {@code corrections}, which may have to stop. */
  public static FeedService forConsumer(FeedService feed, @Nullable String corrections) {
    return feed.withCorrections(corrections == null || FilterQuery.wantsCorrections(corrections));
  }

  /**
   * Reads a consumer's page, which ends before an entry that it has not said how to treat. If that
   * entry is the next, the read is refused.
   */
  public static Page consume(
      FeedService feed, FeedPosition after, EntryFilter filter, ConsumerChoices choices, int max) {
    try {
      return upToStop(
          size -> read(feed, after.cursor(), filter, size), feed, after, filter, choices, max);
    } catch (ConsumerChoices.Stopped e) {
      throw e.isGap() ? expired(e.getMessage(), after.cursor()) : unhandledCorrection(e);
    }
  }

  /** As {@link #consume}, but it throws {@link ConsumerChoices.Stopped}. */
  static Page upToStop(
      IntFunction<Feed> read,
      FeedService feed,
      FeedPosition after,
      EntryFilter filter,
      ConsumerChoices choices,
      int max) {
    Feed page = read.apply(max);
    // An expired entry has lost its key, so it is missing from the page of a key.
    if (choices.stopsAtGap()
        && filter.key() != null
        && feed.lastExpiry(feed.corrected(after.cursor()), filter) > after.began()) {
      throw ConsumerChoices.Stopped.atGap();
    }
    List<Entry> entries = page.entries();
    for (int i = 0; i < entries.size(); i++) {
      if (choices.stopsAt(entries.get(i), after.began())) {
        if (i == 0) {
          throw ConsumerChoices.Stopped.at(entries.get(0));
        }
        return upToStop(read, feed, after, filter, choices, i);
      }
    }
    return new Page(
        new Feed(
            entries.stream().filter(entry -> !choices.hides(entry)).toList(),
            page.next(),
            page.more(),
            page.behind(),
            page.conflicts()),
        new FeedPosition(page.next(), page.more() ? began(feed, after, filter, page) : 0));
  }

  /**
   * A reader begins with its first payload. Retention may move on while it passes the headers
   * before that, which must not stop it.
   */
  private static long began(FeedService feed, FeedPosition after, EntryFilter filter, Feed page) {
    if (after.began() != FeedPosition.NOT_YET) {
      return after.began();
    }
    long expiry = feed.lastExpiry(page.next(), filter);
    boolean hasBegun =
        page.entries().isEmpty() ? expiry == 0 : page.entries().stream().anyMatch(Entry::hasBody);
    return hasBegun ? expiry : FeedPosition.NOT_YET;
  }

  public static RequestException unhandledCorrection(ConsumerChoices.Stopped stop) {
    return new RequestException(
        ProblemKind.UNHANDLED_CORRECTION,
        stop.getMessage()
            + ". Send changes=true to get the old and the new value, corrections=true to get"
            + " corrections as entries, or corrections=false to leave them out.");
  }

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
      FeedService feed,
      EventChanges changes,
      FeedPosition position,
      EntryFilter filter,
      ConsumerChoices choices,
      int max) {
    VersionVector after = position.cursor();
    // Read the entries of all keys, because a correction under another key can take an event away
    // from the selected one. EventChanges applies the key afterwards.
    Page read = consume(feed.forChanges(), position, filter.withKey(null), choices, max);
    Feed page = read.feed();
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
      return changes(feed, changes, position, filter, choices, changed.taken());
    }
    return Paging.bytes(
        changed.items(), item -> ChangeJson.of(item, Json.object()), continuation(feed, read));
  }

  /** A page as JSON. */
  public static byte[] json(FeedService feed, Page page) {
    return EntryJson.feed(page.feed(), continuation(feed, page));
  }

  private static JsonObjectBuilder continuation(FeedService feed, Page page) {
    JsonObjectBuilder json =
        Json.object().add("next", page.next().text()).add("more", page.feed().more());
    return addLoss(json, feed, page.feed().next());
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
    return expired(e.getMessage(), e.first());
  }

  private static RequestException expired(@Nullable String problem, VersionVector first) {
    return new RequestException(
        ProblemKind.CURSOR_EXPIRED,
        problem + ". To skip them, continue with the cursor in \"first\".",
        skipping(first));
  }

  static JsonObject first(CursorExpiredException e) {
    return e.isForked()
        ? Json.object().add("first", FeedCursor.encode(e.first())).build()
        : skipping(e.first());
  }

  /** Has the cursor of a reader that begins anew here, and so passes what has expired. */
  static JsonObject skipping(VersionVector cursor) {
    return Json.object()
        .add("first", new FeedPosition(cursor, FeedPosition.NOT_YET).text())
        .build();
  }
}
