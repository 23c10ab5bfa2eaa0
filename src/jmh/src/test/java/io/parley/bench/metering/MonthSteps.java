package io.parley.bench.metering;

import static io.parley.bench.metering.MeteredCluster.VIEW;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.parley.bench.Benchmarks;
import io.parley.bench.Deadline;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.UsageEvents.Total;
import jakarta.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;

/** The work of an {@link OrdinaryMonth}. No step changes the totals that the reader asks for. */
final class MonthSteps {
  static final List<String> NAMES =
      List.of(
          "idle,close,close-rest,price-next,price-now,rebuild,fill,recompute,file,erase,thresholds,undo,expire,join"
              .split(",", -1));

  private static final String CUSTOMER = "customer-0010";

  private final MeteredCluster cluster;
  final ServerNode server;
  private final List<UsageEvents> months;
  private final UsageEvents first;
  private final YearMonth present;
  private final String readerPath;
  private final Total expected;

  /** Gives each run on a folder its own prices, names and ids. */
  private final long run = Instant.now().getEpochSecond();

  MonthSteps(MeteredCluster cluster, List<UsageEvents> months) {
    this.cluster = cluster;
    this.server = cluster.server();
    this.months = months;
    this.first = months.get(0);
    this.present = months.get(months.size() - 1).month();
    this.readerPath = totals(months.get(2).month()) + "&key=" + CUSTOMER;
    this.expected = Objects.requireNonNull(months.get(2).totals().get(CUSTOMER));
  }

  static String view(long price) {
    return UsageEvents.VIEW.replace(
        "\"values\": {",
        """
        "computed": {"cost": "data.tokens * %d"}, "values": {"amount": {"sum": "cost"},
        """
            .formatted(price));
  }

  /** Without this, the idle step would be the slowest. */
  void warmUp() throws Exception {
    awaitView("usage");
    for (int i = 0; i < 100; i++) {
      write();
      cluster.get(0, readerPath);
    }
  }

  Total read(ServerNode node) throws Exception {
    JsonObject page = ServerNode.json(node.send(node.request(0, readerPath)));
    return check(MeteredCluster.total(page.getJsonArray("items").getJsonObject(0)), expected);
  }

  String write() throws Exception {
    String event =
        """
        {"specversion":"1.0","id":"%s","source":"/writer","type":"com.example.api.call",
         "time":"%s-01T00:00:00Z","partitionkey":"writer",
         "data":{"model":"m0","region":"r0","user":"u00000","tokens":1000}}
        """
            .formatted(UUID.randomUUID(), present);
    return server.send(
        server
            .request(0, "/streams/usage/events")
            .header("Content-Type", "application/cloudevents+json")
            .POST(BodyPublishers.ofString(event)));
  }

  /** Returns the part of a step that is timed, which says what it has done. */
  Callable<String> prepare(String name) throws Exception {
    return switch (name) {
      case "idle" ->
          () -> {
            Thread.sleep(15_000);
            return "no work";
          };
      case "close" -> close(months.subList(0, 1));
      case "close-rest" -> close(months.subList(1, months.size() - 1));
      case "price-next" -> () -> redefine(present.plusMonths(1), view(2 + run % 1000));
      case "price-now" -> () -> reprice(1002 + run % 1000);
      case "rebuild" -> this::rebuild;
      case "fill" -> this::fill;
      case "recompute" -> recompute();
      case "file" -> this::file;
      case "erase" -> this::erase;
      case "thresholds" -> thresholds();
      case "undo" -> undo();
      case "expire" -> this::expire;
      case "join" -> this::join;
      default -> throw new IllegalArgumentException(name);
    };
  }

  private Callable<String> close(List<UsageEvents> closed) throws Exception {
    Map<YearMonth, Long> counts = new TreeMap<>();
    for (UsageEvents events : closed) {
      // An erasure may have taken some of the generator's events.
      JsonObject total = items(totals(events.month()) + "&values=calls").get(0);
      counts.put(events.month(), MeteredCluster.value(total, "calls"));
    }
    return () -> {
      for (var month : counts.entrySet()) {
        cluster.closeMonth(month.getKey(), month.getValue());
      }
      return counts.values().stream().mapToLong(count -> count).sum() + " events";
    };
  }

  private String redefine(YearMonth from, String definition) throws Exception {
    cluster.defineView("usage?from=" + from, definition);
    awaitView("usage");
    return "from " + from;
  }

  private String reprice(long price) throws Exception {
    String result = redefine(present, view(price));
    JsonObject total = items(totals(present) + "&values=amount,tokens").get(0);
    check(MeteredCluster.value(total, "amount"), price * MeteredCluster.value(total, "tokens"));
    return result;
  }

  /**
   * A new condition on a computed value makes the view read the whole log again, as an upgrade may.
   */
  private String rebuild() throws Exception {
    String condition =
        """
        "where": {"kind": ["com.example.api.call", "t%d"]}, "computed": {"kind": "type",
        """
            .formatted(run);
    return redefine(present.plusMonths(2), view(1).replace("\"computed\": {", condition));
  }

  private String fill() throws Exception {
    cluster.defineView("second", view(1));
    try {
      awaitView("second");
      return cluster.counted("second") + " events";
    } finally {
      server.sendUntilDone(server.request(0, "/views/second").DELETE());
    }
  }

  private Callable<String> recompute() throws Exception {
    Files.deleteIfExists(cluster.folder().resolve("policy"));
    cluster.command("policy -o policy");
    String command =
        "recompute %s usage %s --policy policy --partial".formatted(cluster.url(), first.month());
    return () -> {
      String output = cluster.command(command);
      return output
          .lines()
          .filter(line -> line.startsWith("ok statement"))
          .findFirst()
          .orElseThrow(() -> new AssertionError(output));
    };
  }

  private String file() throws Exception {
    String name = run + ".json.gz";
    cluster.command(
        "statement usage %s 1 --key customer-0000 --entries --receipt %s"
            .formatted(first.month(), name));
    return Files.size(cluster.folder().resolve(name)) + " B";
  }

  private String erase() throws Exception {
    String key = "customer-" + (UsageEvents.KEYS - 1 - run % 500);
    cluster.command("erase --reason benchmark --yes --key " + key);
    // On PostgreSQL, the last step is an administrator's script, which locks the log.
    await(
        () -> {
          JsonObject erasures = cluster.get(0, "/status").getJsonObject("erasures");
          return erasures.getBoolean("finished")
              || erasures
                  .getJsonArray("heldBy")
                  .getValuesAs((JsonObject hold) -> hold.getString("kind"))
                  .equals(Collections.nCopies(cluster.nodes(), "postgresql"));
        });
    check(items(VIEW + "/entries?key=" + key), List.of());
    return key;
  }

  private Callable<String> thresholds() throws Exception {
    int keys = items(totals(present) + "&by=key&values=calls&limit=10000").size();
    long before = entries("_thresholds.usage");
    return () -> {
      cluster.command("thresholds set usage t" + run + " --value tokens --at 1000");
      await(() -> entries("_thresholds.usage") >= before + keys);
      return keys + " notices";
    };
  }

  private Callable<String> undo() throws Exception {
    UsageEvents load =
        new UsageEvents(Math.max(1, first.batches() / 5) * UsageEvents.BATCH, present, run << 30);
    String name = run + ".jsonl";
    try (var out = Files.newBufferedWriter(cluster.folder().resolve(name))) {
      for (int i = 0; i < load.batches(); i++) {
        String array = new String(load.batch(i), US_ASCII);
        out.write(array.substring(1, array.length() - 1).replace("},{", "}\n{") + "\n");
      }
    }
    cluster.command("append usage --cloudevents " + name);
    int before = cluster.view(0).getInt("voided", 0);
    return () -> {
      cluster.command("append usage --reason benchmark --undo " + name);
      await(() -> cluster.view(0).getInt("voided", 0) >= before + load.count());
      return load.count() + " events";
    };
  }

  private String expire() throws Exception {
    String oldest = VIEW + "/entries?limit=1&to=" + first.month().plusMonths(1) + "-01";
    // A second expiry would go on towards the reader's month.
    check(items(oldest).size(), 1);
    cluster.command(
        "streams set usage --yes --retention " + (entries("usage") - first.count()) + "entries");
    try {
      await(() -> items(oldest).isEmpty());
    } finally {
      cluster.command("streams set usage --retention none");
    }
    return first.count() + " events";
  }

  private String join() throws Exception {
    String id = "n" + run;
    long start = System.nanoTime();
    long events = cluster.counted();
    try (MeteredCluster second = cluster.join(id)) {
      second.server().awaitReady();
      double ready = Load.secondsSince(start);
      await(
          () ->
              !second.get(0, "/views").getJsonArray("items").isEmpty()
                  && second.counted() >= events);
      second.calls();
      read(second.server());
      return "ready after %.0f s, caught up after %.0f s"
          .formatted(ready, Load.secondsSince(start));
    } finally {
      Benchmarks.delete(cluster.folder().resolve(id));
      cluster.command("peers remove --yes " + id);
    }
  }

  private static String totals(YearMonth month) {
    return VIEW + "/totals?from=" + month + "-01&to=" + month.plusMonths(1) + "-01";
  }

  private List<JsonObject> items(String path) throws Exception {
    return cluster.get(0, path).getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private long entries(String stream) throws Exception {
    return items("/streams").stream()
        .filter(item -> item.getString("name").equals(stream))
        .mapToLong(item -> item.getInt("entries"))
        .sum();
  }

  private void awaitView(String name) throws Exception {
    await(
        () -> {
          JsonObject view = cluster.get(0, "/views/" + name);
          return view.getString("state").equals("ready") && !view.containsKey("rebuilding");
        });
  }

  private static void await(Callable<Boolean> done) throws Exception {
    Deadline deadline = new Deadline("the end of the step", Duration.ofHours(6));
    while (!done.call()) {
      deadline.pause(Duration.ofMillis(500));
    }
  }

  private static <T> T check(T got, T want) {
    if (!got.equals(want)) {
      throw new AssertionError("got %s, want %s".formatted(got, want));
    }
    return got;
  }
}
