package io.parley.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/** The log that all nodes share: entries are appended at any node, and never changed. */
public final class EventLog {
  private static final int MAX_PAGE = 1000;

  private final Nodes nodes;
  private final boolean atLeastOnce;

  EventLog(Nodes nodes) {
    this(nodes, false);
  }

  private EventLog(Nodes nodes, boolean atLeastOnce) {
    this.nodes = nodes;
    this.atLeastOnce = atLeastOnce;
  }

  /**
   * The same log, for callers who prefer a duplicate to waiting for a node that is away. An append
   * that stays unconfirmed for a few seconds goes to the next node. Only the first node knows its
   * key, so the entry may then be in the log more than once.
   */
  public EventLog atLeastOnce() {
    return new EventLog(nodes, true);
  }

  /** The same log, with another replication level for writes. */
  public EventLog withLevel(ReplicationLevel level) {
    return new EventLog(nodes.withLevel(level), atLeastOnce);
  }

  /** Appends a value exactly once, even if it takes retries. */
  public <T> Appended append(T value, Codec<? super T> codec) {
    return Outcome.of(appendAsync(value, codec));
  }

  /** Appends a value with an idempotency key, another level or other options. */
  public <T> Appended append(T value, Codec<? super T> codec, AppendOptions options) {
    return Outcome.of(appendAsync(value, codec, options));
  }

  /** As {@link #append(Object, Codec)}, without waiting. */
  public <T> CompletableFuture<Appended> appendAsync(T value, Codec<? super T> codec) {
    return appendAsync(value, codec, AppendOptions.DEFAULT);
  }

  /** Short for an append with {@link AppendOptions#withIdempotencyKey}. */
  public <T> CompletableFuture<Appended> appendAsync(T value, Codec<? super T> codec, String key) {
    return appendAsync(value, codec, AppendOptions.DEFAULT.withIdempotencyKey(key));
  }

  /** As {@link #append(Object, Codec, AppendOptions)}, without waiting. */
  public <T> CompletableFuture<Appended> appendAsync(
      T value, Codec<? super T> codec, AppendOptions options) {
    String line = appending(value, codec, options);
    Line.Repetition repetition =
        options.idempotencyKey().isPresent() ? Line.Repetition.OWN_KEY : Line.Repetition.SHARED_KEY;
    Nodes to = options.level().map(nodes::withLevel).orElse(nodes);
    return (atLeastOnce || options.isAtLeastOnce()
            ? to.writeAtLeastOnce(line, repetition)
            : to.write(line, repetition))
        .thenApply(response -> Appended.of(Json.members(response)));
  }

  static <T> String appending(T value, Codec<? super T> codec, AppendOptions options) {
    return "{\"op\":\"append\","
        + payload(codec.encode(value), codec.mediaType())
        + ",\"mediaType\":"
        + Json.quoted(codec.mediaType())
        + options.idempotencyKey().map(key -> ",\"key\":" + Json.quoted(key)).orElse("")
        + "}";
  }

  /** Encodes the payload as text if possible, because text is shorter than Base64. */
  private static String payload(byte[] bytes, String mediaType) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    // The node writes text in the charset that the media type names.
    return JsonObject.charset(mediaType).equals(StandardCharsets.UTF_8.name())
            && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
        ? "\"text\":" + Json.quoted(text)
        : "\"base64\":\"" + Base64.getEncoder().encodeToString(bytes) + "\"";
  }

  /**
   * Reads a page of one node's feed. Each entry comes once, after all entries that its writer had
   * seen.
   *
   * @param cursor {@link Page#next} of the page before, from any node; empty: the beginning
   * @param max entries, 1 to 1,000
   */
  public Page read(String cursor, int max) {
    return Outcome.of(readAsync(cursor, max));
  }

  /** As {@link #read}, without waiting. */
  public CompletableFuture<Page> readAsync(String cursor, int max) {
    return nodes
        .readAfter("log/feed?limit=" + limit(max), cursor)
        .thenApply(Calls::object)
        .thenApply(EventLog::page);
  }

  private static int limit(int max) {
    if (max < 1 || max > MAX_PAGE) {
      throw new IllegalArgumentException("max: got " + max + ", want 1 to " + MAX_PAGE);
    }
    return max;
  }

  /** One entry; empty if the responding node does not have it. */
  public Optional<Entry> entry(Appended id) {
    return Outcome.of(entryAsync(id));
  }

  /** As {@link #entry(Appended)}, by the two parts that identify an entry. */
  public Optional<Entry> entry(String origin, long sequence) {
    return Outcome.of(entryAsync(origin, sequence));
  }

  /** As {@link #entry(Appended)}, without waiting. */
  public CompletableFuture<Optional<Entry>> entryAsync(Appended id) {
    return entryAsync(id.origin(), id.sequence());
  }

  /** As {@link #entry(String, long)}, without waiting. */
  public CompletableFuture<Optional<Entry>> entryAsync(String origin, long sequence) {
    return nodes
        .find("log/entries/" + Nodes.segment(origin) + "/" + sequence)
        .thenApply(found -> found.map(response -> Entry.of(origin, sequence, response)));
  }

  /** The latest 1 to 1,000 entries, newest first, and the cursor at the end of the log. */
  public Page latest(int max) {
    return Outcome.of(latestAsync(max));
  }

  /** As {@link #latest}, without waiting. */
  public CompletableFuture<Page> latestAsync(int max) {
    return nodes
        .read("log/latest?limit=" + limit(max))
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

    return nodes.readAfter("log/lag", cursor).thenApply(Calls::object).thenApply(Lag::of);
  }

  private static List<Entry> entries(JsonObject page) {
    return Json.items(page.json("items")).stream().map(Entry::of).toList();
  }

  private static Page page(JsonObject page) {
    return new Page(entries(page), page.text("next"), Boolean.parseBoolean(page.json("more")));
  }

  /**
   * A page of entries and the cursor to continue from.
   *
   * @param next the cursor after them
   * @param more whether the node has more already
   */
  public record Page(List<Entry> entries, String next, boolean more) {}

  /** Whether the application has closed its {@link Parley}. */
  boolean isClosed() {
    return nodes.isClosed();
  }

  /** An outbox for appends within the application's transactions. Run it in its own thread. */
  public Outbox outbox(DataSource database) {
    return new Outbox(database, nodes);
  }

  /** A consumer of all entries. Run it in an application thread. */
  public LogConsumer consumer(CursorStore cursors, LogConsumer.Handler handler) {
    return new LogConsumer(this, cursors, handler);
  }
}
