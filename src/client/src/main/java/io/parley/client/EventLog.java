package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.view.ViewPages;
import io.parley.client.internal.write.Write;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The log that all nodes share, or one of its streams. Entries are appended at any node, and never
 * changed, but their payloads can expire or be erased. The whole log reads all streams, and appends
 * to {@code default}.
 *
 * @since 1.0.0
 */
public final class EventLog extends LogView {
  private final String stream;
  private final boolean atLeastOnce;

  EventLog(Nodes nodes) {
    this(nodes, LogFilter.ALL, Append.DEFAULT_STREAM, false);
  }

  EventLog(Nodes nodes, String stream) {
    this(nodes, LogFilter.of(Arguments.stream(stream)), stream, false);
  }

  private EventLog(Nodes nodes, LogFilter filter, String stream, boolean atLeastOnce) {
    super(nodes, filter);
    this.stream = stream;
    this.atLeastOnce = atLeastOnce;
  }

  /** The stream that it appends to. */
  String stream() {
    return stream;
  }

  /**
   * The same log, for callers who prefer a duplicate to an unknown outcome. It matters only for
   * appends with an idempotency key, because all others have an identity. If one stays unconfirmed
   * for about two seconds, it goes to the next node, and consumers may get it twice.
   */
  public EventLog atLeastOnce() {
    return new EventLog(nodes, filter, stream, true);
  }

  /** The same log, with another replication level for writes. */
  public EventLog withLevel(ReplicationLevel level) {
    return new EventLog(nodes.withLevel(level), filter, stream, atLeastOnce);
  }

  /** Appends a value. Each consumer gets it once, even if it takes retries. */
  public <T> Appended append(T value, Codec<? super T> codec) {
    return Outcome.of(appendAsync(value, codec));
  }

  /** Appends a value with a key, an identity or other options. */
  public <T> Appended append(T value, Codec<? super T> codec, AppendOptions options) {
    return Outcome.of(appendAsync(value, codec, options));
  }

  /** As {@link #append(Object, Codec)}, without waiting. */
  public <T> CompletableFuture<Appended> appendAsync(T value, Codec<? super T> codec) {
    return appendAsync(value, codec, AppendOptions.DEFAULT);
  }

  /** Short for an append with {@link AppendOptions#withIdempotencyKey}. */
  public <T> CompletableFuture<Appended> appendAsync(
      T value, Codec<? super T> codec, String idempotencyKey) {
    return appendAsync(value, codec, AppendOptions.DEFAULT.withIdempotencyKey(idempotencyKey));
  }

  /** As {@link #append(Object, Codec, AppendOptions)}, without waiting. */
  public <T> CompletableFuture<Appended> appendAsync(
      T value, Codec<? super T> codec, AppendOptions options) {
    Write write = Write.of(options.append(stream, codec.mediaType(), codec.encode(value)));
    Nodes to = options.level().map(nodes::withLevel).orElse(nodes);
    return to.write(atLeastOnce || options.isAtLeastOnce() ? write.atLeastOnce() : write)
        .thenApply(result -> ((Result.EntryAppended) result).shown(options.identity().isPresent()));
  }

  /**
   * Appends a CloudEvent. It fails over like any append with an identity, and each consumer gets it
   * once.
   *
   * @throws RefusedException if it is invalid, or the node has other content for its source and id
   */
  public Appended appendEvent(OutgoingEvent event) {
    return Outcome.of(appendEventAsync(event));
  }

  /** As {@link #appendEvent}, without waiting. Each call takes a request of its own. */
  public CompletableFuture<Appended> appendEventAsync(OutgoingEvent event) {
    return post("application/cloudevents+json", event.toString())
        .thenApply(entry -> Appended.of(entry, true));
  }

  /** As {@link #appendEvent}, for all of these events or none. The results are in their order. */
  public List<Appended> appendEvents(List<OutgoingEvent> events) {
    return Outcome.of(appendEventsAsync(events));
  }

  /** As {@link #appendEvents}, without waiting. */
  public CompletableFuture<List<Appended>> appendEventsAsync(List<OutgoingEvent> events) {
    return post("application/cloudevents-batch+json", Json.array(events, OutgoingEvent::toString))
        .thenApply(batch -> batch.objects("items", entry -> Appended.of(entry, true)));
  }

  private CompletableFuture<JsonObject> post(String mediaType, String events) {
    return RepeatableCall.appendEvents(
        nodes,
        new Request(
            "POST", "streams/" + stream + "/events", mediaType, BodyPublishers.ofString(events)));
  }

  /**
   * One entry, of any stream; empty if the responding node does not have it, or has cut it. It may
   * have an {@link Entry#absence}.
   */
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
        .thenApply(found -> found.map(response -> Entry.of(origin, sequence, response)))
        .exceptionally(
            failure -> {
              if (Calls.cause(failure) instanceof EntryGoneException gone) {
                return gone.entry();
              }
              throw new CompletionException(Calls.cause(failure));
            });
  }

  /**
   * The event with this id in the stream that it appends to, in order to correct it. This call
   * contacts no node.
   */
  public LoggedEvent eventWithId(String id) {
    return event(Map.of("id", quoted("id", id)));
  }

  /** As {@link #eventWithId(String)}, for a CloudEvent. */
  public LoggedEvent eventWithId(String source, String id) {
    return event(Map.of("source", quoted("source", source), "id", quoted("id", id)));
  }

  /** As {@link #eventWithId(String)}, by its source and that source's number for it. */
  public LoggedEvent eventOfSource(String source, long sequence) {
    return event(
        Map.of("source", quoted("source", source), "sourceSequence", Long.toString(sequence)));
  }

  /** As {@link #eventWithId(String)}, by its entry or that of one of its corrections. */
  public LoggedEvent eventAt(Appended id) {
    return eventAt(id.origin(), id.sequence());
  }

  /** As {@link #eventAt(Appended)}, by the two parts that identify an entry. */
  public LoggedEvent eventAt(String origin, long sequence) {
    return event(Map.of("origin", Json.quoted(origin), "sequence", Long.toString(sequence)));
  }

  private LoggedEvent event(Map<String, String> name) {
    return new LoggedEvent(nodes, stream, name);
  }

  private static String quoted(String field, String text) {
    return Json.quoted(Arguments.attribute(field, text));
  }

  /**
   * Its corrections, newest first, which other reads leave out. It reads further pages as they are
   * consumed.
   */
  public Stream<Correction> corrections() {
    String streams = filter.patterns().isEmpty() ? "**" : stream;
    return new ViewPages(nodes, "streams/" + streams + "/corrections").items(Correction::new);
  }

  /**
   * A page of entries and the cursor to continue from.
   *
   * @param next the cursor after them
   * @param more whether the node has more already
   * @since 1.0.0
   */
  public record Page(List<Entry> entries, String next, boolean more) {}

  /** An outbox for appends within the application's transactions. Run it in its own thread. */
  public Outbox outbox(DataSource database) {
    return new Outbox(database, nodes, stream, false);
  }
}
