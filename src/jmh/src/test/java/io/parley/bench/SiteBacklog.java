package io.parley.bench;

import io.parley.identity.PrivateFile;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** Sends a shop's backlog to its headquarters, beside batch appends there. Both are on WildFly. */
final class SiteBacklog {
  private static final int BACKLOG = 100_000;
  private static final int LINES = 1000;
  private static final int CONNECTIONS = 2;
  private static final int HEAP_SAMPLES = 4;
  private static final Duration ROUND_TRIP = Duration.ofMillis(200);
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String SITE = "/sites/berlin";
  private static final String STREAM = "sales.berlin";
  private static final String RULES =
      """
      {"up":{"streams":["sales.{site}"]},"quota":{"bytesPerDay":1073741824}}""";

  /** Entries a second, and the bytes of both directions for each entry. */
  private record Upload(double rate, double bytes) {}

  private final ServerNode hq;
  private final ServerNode shop;
  private final Relay relay;
  private final Random random = new Random(1);
  private long sold;

  private SiteBacklog(ServerNode hq, ServerNode shop, Relay relay) {
    this.hq = hq;
    this.shop = shop;
    this.relay = relay;
  }

  static List<Row> measure(Path folder) throws Exception {
    List<Row> rows = new ArrayList<>();
    try (ServerNode hq = ServerNode.start(folder.resolve("hq"), Map.of());
        Relay relay = new Relay(hq.port())) {
      Path token = folder.resolve("token").toAbsolutePath();
      new PrivateFile("token", token, 200).create(hq.put(SITE, RULES).getString("token"));
      Map<String, String> link =
          Map.of(
              "parley.link.url",
              ServerNode.url(relay.port()),
              "parley.link.token-file",
              token.toString());
      try (ServerNode shop = ServerNode.start(folder.resolve("shop"), link)) {
        rows.addAll(new SiteBacklog(hq, shop, relay).run());
      }
    }
    rows.addAll(SiteProofBytes.measure());
    return rows;
  }

  private List<Row> run() throws Exception {
    append(hq, "own", BACKLOG / 2);
    upload(BACKLOG / 10);
    // Its collections would spoil a rate, so it serves to warm up.
    Row heap = heap();
    // Half before and half after, because the database grows and the machine's speed drifts.
    double seconds = append(hq, "own", BACKLOG / 2);
    Upload near = upload(BACKLOG);
    seconds += append(hq, "own", BACKLOG / 2);
    relay.delay(ROUND_TRIP);
    Upload far = upload(BACKLOG);
    double appends = BACKLOG / seconds;
    return List.of(
        Row.atLeast(
            "A backlog of %s entries goes up, beside appends of %s lines at headquarters"
                .formatted(Row.number(BACKLOG), Row.number(LINES)),
            Row.number(near.rate()) + "/s",
            Row.number(appends) + "/s",
            near.rate() / appends,
            0.5),
        Row.atLeast(
            "The same with round trips of %d ms, beside 1,000 entries a second"
                .formatted(ROUND_TRIP.toMillis()),
            Row.number(far.rate()) + "/s",
            "1,000/s",
            far.rate() / 1000,
            2),
        Row.toCompare(
            "Bytes on the link for each entry, in both directions, beside its payload",
            Row.number(far.bytes()) + " B",
            SalesLog.SALE_BYTES + " B",
            Row.number(far.bytes() / SalesLog.SALE_BYTES)),
        heap);
  }

  /** Returns the seconds that it takes, without those for making the requests. */
  private double append(ServerNode node, String stream, int count) throws Exception {
    List<Callable<Object>> requests = new ArrayList<>();
    for (int first = 0; first < count; first += LINES) {
      ByteArrayOutputStream lines = new ByteArrayOutputStream();
      for (int i = first; i < first + LINES; i++) {
        lines.writeBytes(SalesLog.sale(i, random));
        lines.write('\n');
      }
      byte[] body = lines.toByteArray();
      requests.add(
          () -> {
            node.append(stream, "application/x-ndjson", body);
            return null;
          });
    }
    ExecutorService connections = Executors.newFixedThreadPool(CONNECTIONS);
    try {
      long began = System.nanoTime();
      for (Future<Object> request : connections.invokeAll(requests)) {
        request.get();
      }
      return (System.nanoTime() - began) / 1e9;
    } finally {
      connections.shutdownNow();
    }
  }

  private void sellWhilePaused(int count) throws Exception {
    awaitState("connected");
    shop.post("/link/pause");
    awaitState("paused");
    append(shop, STREAM, count);
    sold += count;
    // A real backlog has long been signed.
    Thread.sleep(2000);
  }

  private void awaitState(String state) throws IOException, InterruptedException {
    Deadline deadline = new Deadline("a site that is " + state, PATIENCE);
    while (!hq.get(SITE).getString("state").equals(state)) {
      pause(deadline);
    }
  }

  private void awaitReceived(long count) throws IOException, InterruptedException {
    Deadline deadline = new Deadline(count + " entries at headquarters", PATIENCE);
    while (received() < count) {
      pause(deadline);
    }
  }

  private void pause(Deadline deadline) throws IOException, InterruptedException {
    try {
      deadline.pause(Duration.ofMillis(100));
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; the shop says " + shop.get("/link"), e);
    }
  }

  private long received() throws IOException, InterruptedException {
    JsonObject received = hq.get(SITE).getJsonObject("received");
    return received == null ? 0 : received.getInt("entries", 0);
  }

  private Upload upload(int count) throws Exception {
    sellWhilePaused(count);
    long sent = relay.sent();
    long returned = relay.returned();
    shop.post("/link/resume");
    // The link resumes at its next tick, so the time counts from its first byte.
    Deadline deadline = new Deadline("a request of the shop", PATIENCE);
    while (relay.sent() == sent) {
      deadline.pause(Duration.ofMillis(2));
    }
    long began = System.nanoTime();
    awaitReceived(sold);
    double seconds = (System.nanoTime() - began) / 1e9;
    double bytes = (double) (relay.sent() - sent + relay.returned() - returned);
    int stored = hq.get("/streams/" + STREAM).getInt("entries");
    if (stored != sold) {
      throw new AssertionError("entries at headquarters: got %d, want %d".formatted(stored, sold));
    }
    return new Upload(count / seconds, bytes / count);
  }

  private Row heap() throws Exception {
    sellWhilePaused(BACKLOG);
    long before = shop.liveHeap();
    shop.post("/link/resume");
    List<Long> during = new ArrayList<>();
    for (int left = HEAP_SAMPLES; left > 0; left--) {
      awaitReceived(sold - (long) BACKLOG * left / (HEAP_SAMPLES + 1));
      during.add(shop.liveHeap());
    }
    awaitReceived(sold);
    return Row.toCompare(
        "The shop's live heap after each fifth of the upload, beside that before it",
        during.stream().map(SiteBacklog::mebibytes).collect(Collectors.joining(", ", "", " MiB")),
        mebibytes(before) + " MiB",
        Row.number(during.stream().mapToDouble(bytes -> bytes).max().orElseThrow() / before));
  }

  private static String mebibytes(long bytes) {
    return Row.number(bytes / 1024.0 / 1024);
  }
}
