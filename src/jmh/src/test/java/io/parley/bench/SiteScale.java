package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;

import io.parley.app.site.Secret;
import io.parley.bench.metering.Options;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/** One node of headquarters on WildFly, and its sites, which this process simulates. */
final class SiteScale {
  private static final int SITES = 1000;
  private static final int BACKLOG = 100;

  /** As long as the pause between an idle site's calls, which spreads those evenly. */
  private static final Duration CONNECTING = Duration.ofSeconds(15);

  /** The interval at which headquarters stores when it has heard its sites. */
  private static final Duration IDLE = Duration.ofSeconds(30);

  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration SELLING = Duration.ofSeconds(30);
  private static final Duration QUIET = Duration.ofSeconds(5);
  private static final Duration WRITER_PAUSE = Duration.ofMillis(10);
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String TEMPLATE =
      """
      {"up":{"streams":["sales.{site}"]},"down":{"streams":["catalog"],"registers":["price/"]}}""";

  private static final String VIEW =
      """
      {"streams":["sales.*"],"period":"month","values":{"cents":{"sum":"/cents"}}}""";

  private final ServerNode hq;
  private final SiteFleet fleet;
  private final List<Row> rows = new ArrayList<>();

  private SiteScale(ServerNode hq, SiteFleet fleet) {
    this.hq = hq;
    this.fleet = fleet;
  }

  static List<Row> measure(Path folder) throws Exception {
    String other = System.getProperty("parley.bench.other", "");
    Path war = other.isEmpty() ? ServerNode.WAR : Options.war(other);
    try (ServerNode hq = ServerNode.launch(folder, war, Map.of()).awaitReady();
        SiteFleet fleet = new SiteFleet(hq.port(), invite(hq))) {
      return new SiteScale(hq, fleet).run();
    }
  }

  private static List<Secret> invite(ServerNode hq) throws IOException, InterruptedException {
    hq.put("/site-templates/shop", TEMPLATE);
    hq.put("/views/sales", VIEW);
    List<Secret> tokens = new ArrayList<>();
    for (int i = 0; i < SITES; i++) {
      JsonObject site = hq.put("/sites/shop" + i, "{\"template\":\"shop\"}");
      tokens.add(Secret.parse(site.getString("token")).orElseThrow());
    }
    return tokens;
  }

  private List<Row> run() throws Exception {
    try {
      writeFor(QUIET);
      idle();
      sell();
      comeBack();
      closeMonth();
      rows.add(Row.toCompare("Entries that headquarters has exactly once", checkLog(), "", ""));
    } catch (IOException | ExecutionException | AssertionError e) {
      // The figures so far help to find the cause.
      rows.add(Row.failed("sites-scale", e));
    }
    rows.add(Row.toCompare("Requests of sites that failed", fleet.failures(), "", ""));
    return rows;
  }

  private void idle() throws IOException, InterruptedException {
    Thread.sleep(2000);
    double alone = writesPerSecond(QUIET);
    long before = hq.threads();
    fleet.connect(CONNECTING);
    await("the polls of all sites", () -> fleet.polls() == SITES && fleet.reported(1) == SITES);
    // The first contacts are stored within two seconds.
    Thread.sleep(4000);
    double writes = writesPerSecond(IDLE);
    long threads = hq.threads();
    long connected =
        hq.get("/sites").getJsonArray("items").getValuesAs(JsonObject.class).stream()
            .filter(site -> site.getString("state").equals("connected"))
            .count();
    if (connected != SITES) {
      throw new AssertionError("connected sites: got %d, want %d".formatted(connected, SITES));
    }
    rows.add(
        Row.toCompare(
            "Threads of headquarters with %s waiting polls, beside those before"
                .formatted(Row.number(SITES)),
            Long.toString(threads),
            Long.toString(before),
            Row.number((double) threads / before)));
    rows.add(
        Row.toCompare(
            "Its writes while all sites are idle, beside those before they connect",
            Row.number(writes) + "/s",
            Row.number(alone) + "/s",
            ""));
  }

  private double writesPerSecond(Duration time) throws IOException, InterruptedException {
    long before = hq.writes();
    Thread.sleep(time.toMillis());
    return (double) (hq.writes() - before) / time.toSeconds();
  }

  private void sell() throws IOException, InterruptedException {
    fleet.selling(true);
    Thread.sleep(WARM_UP.toMillis());
    fleet.takeLags();
    long began = System.nanoTime();
    Duration theirs = hq.processorTime();
    Duration ours = ownProcessorTime();
    Thread.sleep(SELLING.toMillis());
    Histogram lags = fleet.takeLags();
    double seconds = (System.nanoTime() - began) / 1e9;
    double rate = lags.getTotalCount() / seconds;
    rows.add(
        Row.toCompare(
            "Entries delivered while each site sends one a second, beside those offered",
            Row.number(rate) + "/s",
            Row.number(SITES) + "/s",
            Row.number(rate / SITES)));
    rows.add(
        Row.toCompare(
            "From such an entry to its confirmation: median, 99th percentile, maximum",
            percentiles(lags),
            "",
            ""));
    rows.add(
        Row.toCompare(
            "Processors that headquarters uses meanwhile, beside the simulation",
            Row.number(hq.processorTime().minus(theirs).toNanos() / 1e9 / seconds),
            Row.number(ownProcessorTime().minus(ours).toNanos() / 1e9 / seconds),
            ""));
    fleet.selling(false);
    await("the last entries", () -> fleet.waiting() == 0);
  }

  private static Duration ownProcessorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private void comeBack() throws Exception {
    fleet.disconnect();
    fleet.sell(BACKLOG);
    writeFor(QUIET);
    Histogram quiet = writeFor(QUIET);
    long began = System.nanoTime();
    fleet.connect(Duration.ZERO);
    // The writer has this thread, and must not wait for that of the sites.
    FutureTask<Double> draining =
        new FutureTask<>(
            () -> {
              await("the backlogs", () -> fleet.waiting() == 0);
              return (System.nanoTime() - began) / 1e9;
            });
    new Thread(draining, "draining").start();
    Histogram busy = writeUntil(draining);
    double seconds = draining.get();
    rows.add(
        Row.toCompare(
            "All sites return at once with %d entries each: the time to drain".formatted(BACKLOG),
            "%s s (%s/s)".formatted(Row.number(seconds), Row.number(SITES * BACKLOG / seconds)),
            "",
            ""));
    rows.add(
        Row.toCompare(
            "An append at headquarters meanwhile, beside a quiet one: median, 99th percentile, maximum",
            "%s (%d appends)".formatted(percentiles(busy), busy.getTotalCount()),
            percentiles(quiet),
            Row.number((double) busy.getValueAtPercentile(50) / quiet.getValueAtPercentile(50))));
  }

  /** The month has not ended, so it needs force. The closing still asks and waits for the sites. */
  private void closeMonth() throws IOException, InterruptedException {
    // This waits until the view has read the backlogs.
    hq.sendUntilDone(hq.request(0, "/views/sales/totals"));
    String path = "/views/sales/periods/%s/statements?force=true".formatted(YearMonth.now(UTC));
    long began = System.currentTimeMillis();
    hq.sendUntilDone(hq.request(0, path).POST(BodyPublishers.noBody()));
    long closed = System.currentTimeMillis() - began;
    await("the reports of all sites", () -> fleet.reported(began * 1000) == SITES);
    long reported = System.currentTimeMillis() - began;

    String result = "%d ms, %d ms".formatted(closed, reported);
    rows.add(
        Row.toCompare("A closing, and until all reports and manifests are in", result, "", ""));
  }

  private Histogram writeFor(Duration time) throws IOException, InterruptedException {
    return writeUntil(
        new CompletableFuture<>().completeOnTimeout(time, time.toMillis(), TimeUnit.MILLISECONDS));
  }

  /** Appends one entry after the other, and returns their latencies in microseconds. */
  private Histogram writeUntil(Future<?> end) throws IOException, InterruptedException {
    Histogram latencies = new Histogram(3);
    Random random = new Random(1);
    do {
      byte[] sale = SalesLog.sale(latencies.getTotalCount(), random);
      long began = System.nanoTime();
      hq.append("own", "application/json", sale);
      latencies.recordValue((System.nanoTime() - began) / 1000);
      Thread.sleep(WRITER_PAUSE.toMillis());
    } while (!end.isDone());
    return latencies;
  }

  private static String percentiles(Histogram micros) {
    return "%s, %s, %s ms"
        .formatted(
            Row.number(micros.getValueAtPercentile(50) / 1e3),
            Row.number(micros.getValueAtPercentile(99) / 1e3),
            Row.number(micros.getMaxValue() / 1e3));
  }

  private void await(String what, BooleanSupplier done) throws InterruptedException {
    Deadline deadline = new Deadline(what, PATIENCE);
    while (!done.getAsBoolean()) {
      deadline.pause(Duration.ofMillis(100));
    }
  }

  /** Reads the log itself, because the feed would hide a duplicate. */
  private String checkLog() throws IOException, InterruptedException {
    Map<String, Integer> sold = fleet.sold();
    Map<String, BitSet> found = new HashMap<>();
    sold.keySet().forEach(stream -> found.put(stream, new BitSet()));
    JsonObject page = hq.get("/log/entries?limit=1000");
    while (true) {
      for (JsonObject entry : page.getJsonArray("items").getValuesAs(JsonObject.class)) {
        BitSet numbers = found.get(entry.getString("stream", ""));
        if (numbers != null) {
          int number = entry.getJsonObject("json").getInt("number");
          if (numbers.get(number)) {
            throw new AssertionError("Headquarters has this entry twice: " + entry);
          }
          numbers.set(number);
        }
      }
      if (!page.containsKey("next")) {
        break;
      }
      page =
          hq.get(
              "/log/entries?limit=1000&after=" + URLEncoder.encode(page.getString("next"), UTF_8));
    }
    sold.forEach(
        (stream, count) -> {
          BitSet numbers = found.get(stream);
          if (numbers.cardinality() != count || numbers.length() != count) {
            throw new AssertionError(
                "entries of %s: got %d, want its %d"
                    .formatted(stream, numbers.cardinality(), count));
          }
        });
    return "all " + Row.number(sold.values().stream().mapToInt(Integer::intValue).sum());
  }
}
