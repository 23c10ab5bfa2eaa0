package io.parley.api.log;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.node.state.CursorExpiredException;
import io.parley.node.state.FeedService;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import jakarta.json.JsonObject;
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
      throw new RequestException(
          ProblemKind.BEHIND,
          "after: this node has not received all writes that the cursor covers, so it cannot tell whether the next entry is a duplicate, or it still lacks that entry's body; retry, or ask another node");
    }
    return page;
  }

  /**
   * A consumer's lag.
   *
   * @param oldest its next entry
   * @param count counts the selected entries after its cursor
   */
  public static byte[] lag(Optional<Entry> oldest, LongSupplier count, long now) {
    long age = oldest.map(entry -> Math.max(0, now - entry.timestamp())).orElse(0L);
    return Json.bytes(
        Json.object()
            .add("entries", oldest.isEmpty() ? 0 : count.getAsLong())
            .add("age", Times.duration(age)));
  }

  /**
   * Fails with {@link ProblemKind#CURSOR_EXPIRED} if selected entries after the cursor were cut.
   */
  public static void requireUncut(FeedService feed, VersionVector after, EntryFilter filter) {
    try {
      feed.requireUncut(after, filter);
    } catch (CursorExpiredException e) {
      throw expired(e);
    }
  }

  private static RequestException expired(CursorExpiredException e) {
    return new RequestException(
        ProblemKind.CURSOR_EXPIRED,
        e.getMessage() + ". To skip them, continue with the cursor in \"first\".",
        first(e));
  }

  static JsonObject first(CursorExpiredException e) {
    return Json.object().add("first", FeedCursor.encode(e.first())).build();
  }
}
