package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Listing;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.Pending;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.write.Endpoint;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/**
 * A client for a group of Parley nodes. It uses the first node listed, and the next while that one
 * is down. Thread-safe; an application needs only one.
 *
 * <pre>{@code
 * Parley parley = Parley.at(URI.create("https://n1:8443"), URI.create("https://n2:8443"))
 *     .login("shop", password)
 *     .connect();
 * parley.stream("orders").append(order, Codec.json(Order.class));
 * parley.counter("visits").add(1);
 * }</pre>
 *
 * <p>Each method that waits for a node's response has a non-blocking form whose name ends in {@code
 * Async}. Only lazy streams and files, the {@code java.util} views, the outbox and running
 * processors have none. Both forms fail with a {@link ParleyException} no later than {@link
 * Connection#timeout} or {@link #withTimeout}:
 *
 * <ul>
 *   <li>{@link RefusedException}: the node refused the call; nothing has changed.
 *   <li>{@link UnavailableException}: no node took the call; nothing has changed.
 *   <li>{@link UnconfirmedException}: a node got the write but did not confirm it.
 *   <li>{@link NotReplicatedException}: the write is stored, but at too few nodes so far.
 * </ul>
 *
 * <p>An interrupt ends a blocking call at once, and the thread stays interrupted. The call fails
 * with {@link UnconfirmedException} if a write may have taken effect or still may, and otherwise
 * with {@link UnavailableException}.
 *
 * <p>If a node dies or freezes, its open calls move to a healthy one within seconds, and each write
 * takes effect once. Only the first node can apply a floor or a condition, so such a write may then
 * end with {@link UnconfirmedException}.
 *
 * @since 1.0.0
 */
public final class Parley implements AutoCloseable {
  private final Nodes nodes;

  /** Whether it belongs to another client, which alone can close it. */
  private final boolean isView;

  Parley(Nodes nodes) {
    this(nodes, false);
  }

  private Parley(Nodes nodes, boolean isView) {
    this.nodes = nodes;
    this.isView = isView;
  }

  /**
   * Starts building a client from node addresses such as {@code https://n1:8443}. List the nearest
   * node first. The others are for failover, as are the addresses that nodes advertise. An address
   * may be a load balancer's, and may have a path, which is put before {@code /parley}.
   */
  public static Connection at(URI nearest, URI... others) {
    return new Connection(nearest, List.of(others));
  }

  /**
   * A cursor for {@link #after}, with which another client sees what this one has written and read
   * so far. It has at most 200 characters, which need no escaping in a cookie or a URL. This makes
   * no request.
   *
   * <p>A write stands for all that its node had seen, so the cursor names only the latest writes of
   * a few nodes: first those that this client has called last. It has room for about nine nodes
   * with short ids, and always for two.
   *
   * @since 2.0.0
   */
  public String cursor() {
    return nodes.cursor();
  }

  /**
   * A view of this client whose reads also see what a {@link #cursor} covers. Its own cursor covers
   * that too. Writes, watches, live maps and processors do not wait for the cursor.
   *
   * <p>A view is cheap enough for each web request: it shares the client's connections, queues and
   * threads, and needs no {@link #close}.
   *
   * <p>A read never returns less than the cursor covers. It fails with {@link UnavailableException}
   * if no reachable node catches up in time, and with {@link RefusedException} once a node knows
   * that those writes are lost or never existed. Other views and the client are not affected.
   *
   * @param cursor may come from an untrusted source, such as a cookie
   * @throws IllegalArgumentException if it is malformed
   * @since 2.0.0
   */
  public Parley after(String cursor) {
    return new Parley(nodes.after(Versions.parse(cursor)), true);
  }

  /**
   * A view of this client whose calls have another timeout, 1 ms to 1 h. Like the view of {@link
   * #after}, it is cheap, and needs no {@link #close}. A short timeout does not make other calls
   * give up a node or a replication level sooner.
   *
   * @since 2.0.0
   */
  public Parley withTimeout(Duration timeout) {
    return new Parley(nodes.withTimeout(Arguments.timeout(timeout)), true);
  }

  /** The log that all nodes share: it reads all streams, and appends to {@code default}. */
  public EventLog log() {
    return new EventLog(nodes);
  }

  /** One stream of the log, such as {@code orders.berlin}. Its first append creates it. */
  public EventLog stream(String name) {
    return new EventLog(nodes, name);
  }

  /**
   * A stream whose entries all hold one type.
   *
   * @since 1.1.0
   */
  public <T> TypedStream<T> stream(String name, Codec<T> codec) {
    return new TypedStream<>(stream(name), codec);
  }

  /**
   * A stream of objects that are stored as JSON; see {@link Codec#json(Class)}.
   *
   * @since 1.1.0
   */
  public <T> TypedStream<T> stream(String name, Class<T> type) {
    return stream(name, Codec.json(type));
  }

  /**
   * The entries of the streams that match any pattern; of all streams if there is none. {@code *}
   * matches one token between dots, and a final {@code **} one or more.
   */
  public LogView streams(String... patterns) {
    return new LogView(nodes, LogFilter.of(patterns));
  }

  /** The streams that match as in {@link #streams}, ordered by name. */
  public List<StreamSummary> listStreams(String... patterns) {
    return Outcome.of(listStreamsAsync(patterns));
  }

  /** As {@link #listStreams}, without waiting. */
  public CompletableFuture<List<StreamSummary>> listStreamsAsync(String... patterns) {
    return new Listing(nodes, LogFilter.of(patterns).addTo("streams"))
        .read(StreamSummary::of)
        .thenApply(byName -> List.copyOf(byName.values()));
  }

  /** Totals and searches over some streams. It need not be defined yet. */
  public View view(String name) {
    return new View(nodes, name);
  }

  /**
   * Revokes a link or an API token, and all that it has issued. It is safe to repeat.
   *
   * @param id as in {@link CustomerLink#id}
   * @throws RefusedException unless the caller has issued it, or is an administrator
   */
  public void revokeToken(String id) {
    Outcome.of(revokeTokenAsync(id));
  }

  /** As {@link #revokeToken}, without waiting. */
  public CompletableFuture<Void> revokeTokenAsync(String id) {
    // A caller may pass the secret token by mistake, so a wrong id is neither sent nor quoted.
    if (!id.matches("[a-z0-9]+")) {
      throw new IllegalArgumentException("id: want a token's id, and not the token or its URL");
    }
    return nodes
        .call(Request.json("DELETE", "tokens/" + id, ""))
        .thenApply(Calls::json)
        .thenAccept(body -> {});
  }

  /** All views, ordered by name. */
  public List<ViewStatus> listViews() {
    return Outcome.of(listViewsAsync());
  }

  /** As {@link #listViews}, without waiting. */
  public CompletableFuture<List<ViewStatus>> listViewsAsync() {
    return RepeatableCall.read(nodes, "views")
        .thenApply(list -> list.objects("items", ViewStatus::of));
  }

  /**
   * How much a stream keeps, and whether it allows erasure. The policy of a pattern, as in {@link
   * #streams}, applies to all matching streams without one of their own, also to future ones.
   */
  public StreamRetention retention(String stream) {
    return new StreamRetention(nodes, stream, false);
  }

  /** Erases the payloads of entries. */
  public Erasures erasures() {
    return new Erasures(nodes);
  }

  /** Where a producer that uses {@link AppendOptions#withSource} can resume. */
  public SourceStatus source(String source) {
    return Outcome.of(sourceAsync(source));
  }

  /** As {@link #source(String)}, without waiting. */
  public CompletableFuture<SourceStatus> sourceAsync(String source) {
    return nodes
        .read("sources/" + Nodes.segment(Arguments.attribute("source", source)))
        .thenApply(Calls::object)
        .thenApply(SourceStatus::of);
  }

  /**
   * As {@link #source(String)}, for the stream that the producer appends to. Use it if you can read
   * other users' streams, because they may use the same source.
   */
  public SourceStatus source(String source, String stream) {
    return Outcome.of(sourceAsync(source, stream));
  }

  /** As {@link #source(String, String)}, without waiting. */
  public CompletableFuture<SourceStatus> sourceAsync(String source, String stream) {
    String path = "sources/" + Nodes.segment(Arguments.attribute("source", source));
    return nodes
        .read(Nodes.withParameter(path, "stream", Arguments.stream(stream)))
        .thenApply(Calls::object)
        .thenApply(SourceStatus::of);
  }

  /** Starts building a {@link Processor}: a member of this consumer group. */
  public ProcessorBuilder processor(String group) {
    return new ProcessorBuilder(nodes, group);
  }

  /** A consumer group's stored state, status and parked entries. */
  public ConsumerGroup group(String name) {
    return new ConsumerGroup(nodes, name);
  }

  /** A counter. Its first change creates it. */
  public Counter counter(String name) {
    return new Counter(nodes, name);
  }

  /** A named value. */
  public <T> Register<T> register(String name, Codec<T> codec) {
    return new Register<>(nodes, name, codec);
  }

  /** A named value that is stored as JSON; see {@link Codec#json(Class)}. */
  public <T> Register<T> register(String name, Class<T> type) {
    return register(name, Codec.json(type));
  }

  /**
   * A set of texts. Its first add creates it.
   *
   * @since 1.2.0
   */
  public ParleySet set(String name) {
    return new ParleySet(nodes, Arguments.element("name", name));
  }

  /**
   * A map that keeps all values of concurrent writes. Its first write creates it.
   *
   * @since 1.2.0
   */
  public <V> ParleyMap<V> map(String name, Codec<V> codec) {
    return new ParleyMap<>(nodes, Arguments.element("name", name), codec);
  }

  /**
   * A map whose values are stored as JSON; see {@link Codec#json(Class)}.
   *
   * @since 1.2.0
   */
  public <V> ParleyMap<V> map(String name, Class<V> type) {
    return map(name, Codec.json(type));
  }

  /**
   * The names of the sets that begin with a prefix and have a member, in order.
   *
   * @since 1.2.0
   */
  public List<String> listSets(String prefix) {
    return Outcome.of(listSetsAsync(prefix));
  }

  /**
   * As {@link #listSets}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> listSetsAsync(String prefix) {
    return collections("sets", prefix);
  }

  /**
   * As {@link #listSets}, for maps.
   *
   * @since 1.2.0
   */
  public List<String> listMaps(String prefix) {
    return Outcome.of(listMapsAsync(prefix));
  }

  /**
   * As {@link #listMaps}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> listMapsAsync(String prefix) {
    return collections("maps", prefix);
  }

  private CompletableFuture<List<String>> collections(String path, String prefix) {
    return new Listing(nodes, path, prefix)
        .read(json -> json)
        .thenApply(all -> List.copyOf(all.keySet()));
  }

  /** A number that only rises. */
  public Maximum maximum(String name) {
    return new Maximum(nodes, name);
  }

  /** The counters whose names begin with a prefix; all if it is empty. */
  public Counters counters(String prefix) {
    return new Counters(nodes, prefix);
  }

  /** The registers whose names begin with a prefix; all if it is empty. */
  public <T> Registers<T> registers(String prefix, Codec<T> codec) {
    return new Registers<>(nodes, prefix, codec);
  }

  /**
   * The registers of a prefix, whose values are stored as JSON; see {@link Codec#json(Class)}.
   *
   * @since 1.2.0
   */
  public <T> Registers<T> registers(String prefix, Class<T> type) {
    return registers(prefix, Codec.json(type));
  }

  /** The maxima whose names begin with a prefix; all if it is empty. */
  public Maxima maxima(String prefix) {
    return new Maxima(nodes, prefix);
  }

  /** Starts a batch of writes that take effect together or not at all. */
  public AtomicBatch batch() {
    return new AtomicBatch(nodes);
  }

  /**
   * A {@linkplain Outbox#strict strict} outbox for writes within the application's transactions.
   * Run it in its own thread.
   *
   * @since 1.1.0
   */
  public Outbox outbox(DataSource database) {
    return new Outbox(database, nodes, Append.DEFAULT_STREAM, true).strict();
  }

  /**
   * Asks the nodes in turn whether they are ready, and returns whether one is within the timeout.
   * An interrupt makes it return false at once.
   *
   * @throws RefusedException if none is, and one has refused the credentials
   * @since 1.1.0
   */
  public boolean isReady() {
    RefusedException refusal = null;
    long end = System.nanoTime() + nodes.timeout().toNanos();
    List<Endpoint> endpoints = nodes.endpoints();
    for (int i = 0; i < endpoints.size(); i++) {
      Duration turn = Duration.ofNanos((end - System.nanoTime()) / (endpoints.size() - i));
      try {
        if (Outcome.of(
            Pending.read(nodes, endpoints.get(i).watch(endpoints.get(i).route().probe(turn))))) {
          return true;
        }
      } catch (RefusedException e) {
        refusal = Calls.isTemporary(e) ? refusal : e;
      } catch (RuntimeException e) {
        if (Thread.currentThread().isInterrupted()) {
          return false;
        }
      }
    }
    if (refusal != null) {
      throw refusal.copy();
    }
    return false;
  }

  /**
   * As {@link #isReady}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Boolean> isReadyAsync() {
    return Threads.inBackground(this::isReady);
  }

  /**
   * The checkpoints without a series. All applications that use them share one latest checkpoint
   * and one retention, so prefer {@link #checkpoints(String)}.
   */
  public Checkpoints checkpoints() {
    return new Checkpoints(nodes, null, null);
  }

  /**
   * The checkpoints of one application's own state.
   *
   * @param series up to 128 letters, digits and {@code . _ : / -}. The rights to this name apply
   * @since 1.2.0
   */
  public Checkpoints checkpoints(String series) {
    return new Checkpoints(nodes, Arguments.series(series), null);
  }

  /** Proofs that entries are in the log, which anyone can verify offline. */
  public Receipts receipts() {
    return new Receipts(nodes);
  }

  /** What the node that answers holds. */
  public ReplicaSummary replica() {
    return Outcome.of(replicaAsync());
  }

  /** As {@link #replica}, without waiting. */
  public CompletableFuture<ReplicaSummary> replicaAsync() {
    return nodes.read("replica").thenApply(Calls::object).thenApply(ReplicaSummary::of);
  }

  /**
   * Stops accepting writes, and waits until the open ones have ended, for at most the client's
   * timeout. Then its threads and connections end. Processors end without a checkpoint, so close
   * them first.
   *
   * <p>It does not wait on an interrupted thread or in one of the client's callbacks. The open
   * writes then go on in the background, for as long as the JVM runs.
   *
   * <p>Closing a client closes its views too. Closing a view does nothing.
   */
  @Override
  public void close() {
    if (!isView) {
      nodes.close();
      nodes.whenFinished(nodes.calls()::close);
      nodes.awaitWrites();
    }
  }
}
