package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.State;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.LogEntry;
import io.parley.it.support.NodeClient;
import io.parley.released.Released;
import io.parley.replica.GroupCell;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writers for each node, over plain HTTP and through the Java client, that outlast restarts. If the
 * release has groups, the writers use streams, keys and ids, and a processor counts their entries.
 */
@NullMarked
final class UpgradeLoad implements AutoCloseable {
  private static final int INTERVAL_MILLIS = 50;
  private static final int INTERVALS_WHEN_THROTTLED = 40;

  private static final int WRITES_PER_PHASE = 20;

  private static final String GROUP = "load";
  private static final State<Long> COUNTS = State.of("counts", Codec.longs());

  private final Cluster cluster;
  private final boolean streams;
  private final List<Parley> clients = new ArrayList<>();
  private final List<Writer> writers = new ArrayList<>();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final FeedConsumer consumer = new FeedConsumer("");
  private ScheduledExecutorService threads = Executors.newScheduledThreadPool(0);
  private @Nullable Processor processor;
  private volatile boolean throttled;

  private record Writer(String name, Consumer<String> append, AtomicInteger writes) {}

  UpgradeLoad(Cluster cluster, Released release) {
    this.cluster = cluster;
    this.streams = release.has(GroupCell.KIND);
    for (Server server : cluster.servers()) {
      URI[] others =
          cluster.without(server).stream().map(peer -> URI.create(peer.url())).toArray(URI[]::new);
      Parley client =
          Parley.at(URI.create(server.url()), others)
              .login(Admin.NAME, Admin.password())
              .timeout(Eventually.DEADLINE)
              .connect();
      clients.add(client);
      add("client-" + server, id -> append(client, id));
      add("http-" + server, id -> appendWithRetries(server.client(), id));
    }
  }

  private void add(String name, Consumer<String> append) {
    writers.add(new Writer(name, append, new AtomicInteger()));
  }

  private void append(Parley client, String id) {
    Map<String, String> value = Map.of("load", id);
    if (streams) {
      client.stream("load.client")
          .append(value, Codec.json(Map.class), AppendOptions.DEFAULT.withKey(id).withId(id));
    } else {
      client.log().append(value, Codec.json(Map.class));
    }
  }

  /** The upgraded node has to recognise an id or idempotency key that the released one stored. */
  private void appendWithRetries(NodeClient node, String id) {
    String json = "{\"load\":\"" + id + "\"}";
    if (streams) {
      String[] headers = {"Parley-Key", id, "Parley-Id", id};
      eventually(
          id,
          () -> node.call("POST", "/streams/load.http/entries", NodeClient.JSON, json, headers),
          response -> response.status() == 200 || response.status() == 201);
    } else {
      eventually(id, () -> node.append(json, id), appended -> true);
    }
  }

  /** Returns once all writers are under way. */
  void start() {
    if (streams) {
      processor =
          clients
              .get(0)
              .processor(GROUP)
              .streams("load.*")
              .partitions(4)
              .states(COUNTS)
              .checkpointInterval(Duration.ofSeconds(1))
              .start(
                  (entry, partition) ->
                      partition.state(COUNTS).merge(entry.key().orElseThrow(), 1L, Long::sum));
    }
    threads = Executors.newScheduledThreadPool(writers.size());
    for (Writer writer : writers) {
      AtomicInteger intervals = new AtomicInteger();
      Runnable turn =
          () -> {
            if (!throttled || intervals.getAndIncrement() % INTERVALS_WHEN_THROTTLED == 0) {
              write(writer);
            }
          };
      var unused = threads.scheduleWithFixedDelay(turn, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
    awaitProgress();
  }

  /** Leaves processor time for a node that is starting, until {@link #finish}. */
  void throttle() {
    throttled = true;
  }

  private void write(Writer writer) {
    String id = writer.name() + "-" + writer.writes().get();
    try {
      writer.append().accept(id);
      acknowledged.add(id);
    } catch (RuntimeException | AssertionError e) {
      failures.add(e);
    }
    writer.writes().incrementAndGet();
  }

  private void awaitProgress() {
    // The writers run at the same time, so all goals are set before the first wait.
    Map<Writer, Integer> goals = new HashMap<>();
    writers.forEach(writer -> goals.put(writer, writer.writes().get() + WRITES_PER_PHASE));
    goals.forEach(
        (writer, goal) ->
            eventually(writer.name(), writer.writes()::get, writes -> writes >= goal));
    if (!failures.isEmpty()) {
      throw new AssertionError(failures.size() + " appends failed", failures.peek());
    }
  }

  /** Lets each writer append some more, then stops them so that the nodes can be compared. */
  void finish() throws InterruptedException {
    throttled = false;
    awaitProgress();
    threads.shutdown();
    assertTrue(threads.awaitTermination(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
    assertEquals(List.of(), List.copyOf(failures));
  }

  /** Each append is stored once, and reaches a consumer that moves between the releases once. */
  void check() {
    if (processor != null) {
      checkCounts(processor);
    }
    // The client retries an append with an id at another node, which may store a second copy.
    // Once all nodes are upgraded, it gives plain appends an id too.
    Set<String> seen = new HashSet<>();
    assertEachOnce(
        "stored",
        cluster.client(0).entries().stream()
            .filter(
                entry ->
                    entry.id().isEmpty()
                        || !entry.text("load").startsWith("client-")
                        || seen.add(entry.id()))
            .toList());
    consumer.drain(cluster.client(0), cluster.client(2), cluster.client(1));
    assertEachOnce("consumed", consumer.items().stream().map(LogEntry::of).toList());
  }

  private void checkCounts(Processor running) {
    running.awaitCaughtUp(Eventually.DEADLINE);
    running.close();
    cluster.awaitEqual();
    assertEquals(
        acknowledged.stream().collect(Collectors.toMap(id -> id, id -> 1L)),
        clients.get(0).group(GROUP).read(COUNTS, Long::sum));
  }

  private void assertEachOnce(String what, List<LogEntry> entries) {
    Set<String> missing = new HashSet<>(acknowledged);
    for (LogEntry entry : entries) {
      String id = entry.text("load");
      assertTrue(id.isEmpty() || missing.remove(id), id + " is " + what + " twice");
    }
    assertEquals(Set.of(), missing, "acknowledged, but not " + what);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    clients.forEach(Parley::close);
  }
}
