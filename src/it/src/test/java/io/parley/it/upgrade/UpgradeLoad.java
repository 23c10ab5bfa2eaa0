package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.State;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.NodeClient;
import io.parley.released.ReleasedClient;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writers for each node that outlast restarts. Some use plain HTTP, and wait for their node. Others
 * use the released client, which fails over. A processor counts the entries of the former.
 */
@NullMarked
final class UpgradeLoad implements AutoCloseable {
  private static final int INTERVAL_MILLIS = 200;
  private static final int INTERVALS_WHEN_THROTTLED = 10;
  private static final int WRITES_PER_PHASE = 20;

  /** Names the group, the stream, the counter, the set and the map. */
  private static final String LOAD = "load";

  private static final String HTTP = "http-";
  private static final String CLIENT = "client-";
  private static final State<Long> COUNTS = State.of("counts", Codec.longs());

  private final Cluster cluster;
  private final List<ReleasedClient> clients = new ArrayList<>();
  private final List<Writer> writers = new ArrayList<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final FeedConsumer consumer = new FeedConsumer("");
  private final ScheduledExecutorService threads;
  private @Nullable Parley parley;
  private @Nullable Processor processor;
  private volatile boolean throttled;

  /** Each turn makes several writes under a new id, and adds 1 to a counter. */
  private record Writer(String name, Consumer<String> turn, AtomicInteger turns) {
    String id(int turn) {
      return name + "-" + turn;
    }
  }

  UpgradeLoad(Cluster cluster) throws Exception {
    this.cluster = cluster;
    for (Server server : cluster.servers()) {
      List<URI> nodes =
          Stream.concat(Stream.of(server), cluster.without(server).stream())
              .map(node -> URI.create(node.url()))
              .toList();
      ReleasedClient client =
          new ReleasedClient(nodes, Admin.NAME, Admin.password(), Eventually.DEADLINE);
      clients.add(client);
      add(CLIENT + server, id -> write(client, id));
      add(HTTP + server, id -> write(server, id));
    }
    threads = Executors.newScheduledThreadPool(writers.size());
  }

  private void add(String name, Consumer<String> turn) {
    writers.add(new Writer(name, turn, new AtomicInteger()));
  }

  /**
   * A node that is upgraded before its peers begins a new incarnation, so it cannot confirm a write
   * from before its restart. The writer then reads before it repeats, as the manual says. For that,
   * each turn has its own counter.
   */
  private void write(ReleasedClient client, String id) {
    client.append(id);
    try {
      client.increment(id);
    } catch (RuntimeException e) {
      if (!e.getClass().getSimpleName().equals("UnconfirmedException")) {
        throw e;
      }
      Server taker =
          cluster.servers().stream()
              .filter(one -> e.getMessage().contains(one.url() + ","))
              .findFirst()
              .orElseThrow(() -> e);
      if (eventually("the counter " + id, () -> taker.client().counter(id), _ -> true) == 0) {
        client.increment(id);
      }
    }
  }

  /** The upgraded node has to recognise an id or idempotency key that the released one stored. */
  private static void write(Server server, String id) {
    NodeClient node = server.client();
    String[] identity = {"Parley-Key", id, "Parley-Id", id};
    String[] key = {"Idempotency-Key", id};
    repeat(id, () -> node.call("POST", "/streams/load/entries", "text/plain", id, identity));
    repeat(id, () -> Calls.send(node, "POST", "/counters/load/increments", "{'by':1}", key));
    repeat(id, () -> node.call("PUT", "/sets/load/members/" + id, null, null));
    repeat(id, () -> node.call("PUT", "/maps/load/entries/" + id, "text/plain", id));
    repeat(id, () -> node.call("PUT", "/registers/" + HTTP + server, "text/plain", id));
  }

  private static void repeat(String id, Callable<NodeClient.Answer> request) {
    eventually(id, request, response -> response.status() == 200 || response.status() == 201);
  }

  /** Returns once all writers are under way. They run until {@link #finish}. */
  void start() {
    for (Writer writer : writers) {
      AtomicInteger intervals = new AtomicInteger();
      Runnable interval =
          () -> {
            if (!throttled || intervals.getAndIncrement() % INTERVALS_WHEN_THROTTLED == 0) {
              takeTurn(writer);
            }
          };
      var _ = threads.scheduleWithFixedDelay(interval, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
    awaitProgress();
    consumer.drain(cluster.client(2));
  }

  /** It runs today's client at the first node, which must have been upgraded. */
  void startProcessor() {
    parley =
        Parley.at(URI.create(cluster.server(0).url()))
            .login(Admin.NAME, Admin.password())
            .timeout(Eventually.DEADLINE)
            .connect();
    processor =
        parley
            .processor(LOAD)
            .streams(LOAD)
            .partitions(4)
            .states(COUNTS)
            .checkpointInterval(Duration.ofSeconds(1))
            .start(
                (entry, partition) ->
                    partition.state(COUNTS).merge(entry.key().orElseThrow(), 1L, Long::sum));
  }

  /** Leaves processor time for a node that is starting, until {@link #resume}. */
  void throttle() {
    throttled = true;
  }

  void resume() {
    throttled = false;
  }

  private void takeTurn(Writer writer) {
    try {
      writer.turn().accept(writer.id(writer.turns().get()));
    } catch (RuntimeException | AssertionError e) {
      failures.add(e);
    }
    writer.turns().incrementAndGet();
  }

  /** Waits until each writer has had some more turns, and fails if a write has ever failed. */
  void awaitProgress() {
    // The writers run at the same time, so all goals are set before the first wait.
    Map<Writer, Integer> goals = new HashMap<>();
    writers.forEach(writer -> goals.put(writer, writer.turns().get() + WRITES_PER_PHASE));
    goals.forEach(
        (writer, goal) -> eventually(writer.name(), writer.turns()::get, turns -> turns >= goal));
    if (!failures.isEmpty()) {
      throw new AssertionError(failures.size() + " writes failed", failures.peek());
    }
  }

  /** Lets each writer write some more, then stops them so that the nodes can be compared. */
  void finish() throws InterruptedException {
    awaitProgress();
    threads.shutdown();
    assertTrue(threads.awaitTermination(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
    assertEquals(List.of(), List.copyOf(failures));
  }

  /** Each write counts once at every node, and each append reaches the consumers once. */
  void check() {
    requireNonNull(processor).awaitCaughtUp(Eventually.DEADLINE);
    processor.close();
    cluster.awaitEqual();
    assertEquals(
        ids(HTTP).stream().collect(Collectors.toMap(id -> id, id -> 1L)),
        requireNonNull(parley).group(LOAD).read(COUNTS, Long::sum));
    cluster.servers().forEach(server -> check(server.client()));
    consumer.drain(cluster.client(0), cluster.client(2), cluster.client(1));
    assertEquals(ids(""), idsAmong(consumer.items()), "consumed");
  }

  private void check(NodeClient node) {
    assertEquals(ids(HTTP).size(), node.counter(LOAD), "the counter");
    assertEquals(
        ids(CLIENT).stream().collect(Collectors.toMap(id -> id, _ -> "1")),
        items(node, "/counters").stream()
            .filter(one -> one.getString("name").startsWith(CLIENT))
            .collect(Collectors.toMap(one -> one.getString("name"), one -> one.getString("value"))),
        "the clients' counters");
    assertEquals(ids(HTTP), sorted(items(node, "/sets/load"), "member"), "the set");
    List<JsonObject> map = items(node, "/maps/load");
    assertEquals(ids(HTTP), sorted(map, "key"), "the map's keys");
    map.forEach(entry -> assertEquals(entry.getString("key"), entry.getString("text")));
    for (Writer writer : writers) {
      if (writer.name().startsWith(HTTP)) {
        assertEquals(
            Optional.of(writer.id(writer.turns().get() - 1)), node.register(writer.name()));
      }
    }
    // The client retries an append at another node, which may store a second copy.
    List<String> stored = idsAmong(items(node, "/log/entries"));
    assertEquals(ids(HTTP), stored.stream().filter(id -> id.startsWith(HTTP)).toList(), "stored");
    assertEquals(ids(""), stored.stream().distinct().toList(), "stored");
  }

  /** The sorted ids of all turns of the writers whose names have this prefix. */
  private List<String> ids(String prefix) {
    return writers.stream()
        .filter(writer -> writer.name().startsWith(prefix))
        .flatMap(writer -> IntStream.range(0, writer.turns().get()).mapToObj(writer::id))
        .sorted()
        .toList();
  }

  private static List<String> idsAmong(List<JsonObject> entries) {
    return sorted(entries, "text").stream()
        .filter(text -> text.startsWith(HTTP) || text.startsWith(CLIENT))
        .toList();
  }

  private static List<String> sorted(List<JsonObject> items, String field) {
    return items.stream().map(item -> item.getString(field, "")).sorted().toList();
  }

  /** Reads all pages of a list. */
  private static List<JsonObject> items(NodeClient node, String path) {
    JsonObject page = Calls.get(node, path + "?limit=1000");
    List<JsonObject> items = new ArrayList<>(Calls.items(page));
    while (page.containsKey("next")) {
      page = Calls.get(node, path + "?limit=1000&after=" + page.getString("next"));
      items.addAll(Calls.items(page));
    }
    return items;
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    if (parley != null) {
      parley.close();
    }
    for (ReleasedClient client : clients) {
      client.close();
    }
  }
}
