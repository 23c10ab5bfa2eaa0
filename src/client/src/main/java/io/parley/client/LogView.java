package io.parley.client;

import io.parley.client.EventLog.Page;
import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.group.ConsumerStops;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Reads the entries of some streams, optionally of one key or period. The nodes do the filtering.
 * Immutable.
 *
 * @since 1.0.0
 */
public class LogView {
  private static final int MAX_PAGE = 1000;

  final Nodes nodes;
  final LogFilter filter;

  private final boolean skipsCorrections;

  LogView(Nodes nodes, LogFilter filter) {
    this(nodes, filter, false);
  }

  private LogView(Nodes nodes, LogFilter filter, boolean skipsCorrections) {
    this.nodes = nodes;
    this.filter = filter;
    this.skipsCorrections = skipsCorrections;
  }

  private LogView with(LogFilter narrower) {
    return new LogView(nodes, narrower, skipsCorrections);
  }

  /**
   * The same entries, for a reader that wants their original values. By default, {@link #read} and
   * a {@link #consumer} fail at a correction.
   *
   * @since 2.0.0
   */
  public LogView skipCorrections() {
    return new LogView(nodes, filter, true);
  }

  /** Only the entries with this key. */
  public LogView ofKey(String key) {
    return with(
        new LogFilter(
            filter.patterns(), Arguments.attribute("key", key), filter.from(), filter.to()));
  }

  /** Only the entries written at or after this time. */
  public LogView from(Instant time) {
    return with(
        new LogFilter(
            filter.patterns(), filter.key(), Objects.requireNonNull(time, "from"), filter.to()));
  }

  /** Only the entries written before this time. */
  public LogView to(Instant time) {
    return with(
        new LogFilter(
            filter.patterns(), filter.key(), filter.from(), Objects.requireNonNull(time, "to")));
  }

  /**
   * Lists a page in timestamp order, for browsing. Unlike {@link #read}, it shows each stored copy
   * of a duplicate, and paging misses entries that arrive late.
   *
   * @param cursor {@link Page#next} of the list's previous page, which is empty after the last;
   *     empty for the first page
   * @param max entries, 1 to 1,000
   */
  public Page list(String cursor, int max) {
    return Outcome.of(listAsync(cursor, max));
  }

  /** As {@link #list}, without waiting. */
  public CompletableFuture<Page> listAsync(String cursor, int max) {
    return listed("log/entries?limit=" + limit(max), cursor);
  }

  /** As {@link #list}, newest first. */
  public Page listBackwards(String cursor, int max) {
    return Outcome.of(listBackwardsAsync(cursor, max));
  }

  /** As {@link #listBackwards}, without waiting. */
  public CompletableFuture<Page> listBackwardsAsync(String cursor, int max) {
    return listed("log/entries?order=desc&limit=" + limit(max), cursor);
  }

  private CompletableFuture<Page> listed(String path, String cursor) {
    return nodes
        .read(Nodes.withParameter(filter.addTo(path), "after", cursor))
        .thenApply(Calls::object)
        .thenApply(page -> new Page(entries(page), page.find("next").orElse(""), page.has("next")));
  }

  /**
   * Reads a page of one node's feed. Each entry comes once, after all entries that its writer had
   * seen. A page may be empty although there is {@link Page#more}.
   *
   * @param cursor {@link Page#next} of the page before, from any node; empty: the beginning
   * @param max entries, 1 to 1,000
   * @throws CursorExpiredException if entries after the cursor have expired, or were lost
   * @throws RefusedException if the next entry is a correction; see {@link #skipCorrections}
   */
  public Page read(String cursor, int max) {
    return Outcome.of(readAsync(cursor, max));
  }

  /** As {@link #read}, without waiting. */
  public CompletableFuture<Page> readAsync(String cursor, int max) {
    return feed(cursor, max, false, false)
        .thenApply(LogView::page)
        .exceptionally(
            failure -> {
              throw new CompletionException(
                  Calls.cause(failure) instanceof RefusedException refusal
                          && !(refusal instanceof CursorExpiredException)
                      ? ConsumerStops.reworded(refusal)
                      : Calls.cause(failure));
            });
  }

  /** With {@code partial}, the page has the headers of unread entries that have expired. */
  CompletableFuture<JsonObject> feed(String cursor, int max, boolean changes, boolean partial) {
    String path =
        "log/feed?limit="
            + limit(max)
            + (changes ? "&changes=true" : skipsCorrections ? "&corrections=false" : "")
            + (partial ? "&partial=true" : "");
    return nodes
        .readAfter(filter.addTo(path), cursor)
        .thenApply(Calls::object)
        .thenApply(nodes.losses::check);
  }

  private static int limit(int max) {
    if (max < 1 || max > MAX_PAGE) {
      throw new IllegalArgumentException("max: got " + max + ", want 1 to " + MAX_PAGE);
    }
    return max;
  }

  /** The latest 1 to 1,000 entries, newest first, and the cursor at the end of the log. */
  public Page latest(int max) {
    return Outcome.of(latestAsync(max));
  }

  /** As {@link #latest}, without waiting. */
  public CompletableFuture<Page> latestAsync(int max) {
    return nodes
        .read(filter.addTo("log/latest?limit=" + limit(max)))
        .thenApply(Calls::object)
        .thenApply(page -> new Page(entries(page), page.text("feed"), false));
  }

  /** The cursor after all entries that the responding node has now. */
  public String end() {
    return Outcome.of(endAsync());
  }

  /** As {@link #end}, without waiting. */
  public CompletableFuture<String> endAsync() {
    return latestAsync(1).thenApply(Page::next);
  }

  /** How far a consumer with this cursor is behind. An empty cursor is the beginning. */
  public Lag lag(String cursor) {
    return Outcome.of(lagAsync(cursor));
  }

  /** As {@link #lag}, without waiting. */
  public CompletableFuture<Lag> lagAsync(String cursor) {
    return nodes
        .readAfter(filter.addTo("log/lag"), cursor)
        .thenApply(Calls::object)
        .thenApply(Lag::of);
  }

  private static List<Entry> entries(JsonObject page) {
    return Json.items(page.json("items")).stream().map(Entry::of).toList();
  }

  private static Page page(JsonObject page) {
    return new Page(entries(page), page.text("next"), Boolean.parseBoolean(page.json("more")));
  }

  /** Whether the application has closed its {@link Parley}. */
  boolean isClosed() {
    return nodes.isClosed();
  }

  /** A consumer of these entries. Run it in an application thread. */
  public LogConsumer consumer(CursorStore cursors, LogConsumer.Handler handler) {
    return new LogConsumer(this, cursors, handler, null);
  }

  /**
   * As {@link #consumer}, but it also follows corrections.
   *
   * @since 1.1.0
   */
  public LogConsumer changeConsumer(CursorStore cursors, Consumer<List<EventChange>> handler) {
    return new LogConsumer(this, cursors, null, Objects.requireNonNull(handler, "handler"));
  }
}
