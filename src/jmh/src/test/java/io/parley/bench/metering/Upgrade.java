package io.parley.bench.metering;

import static io.parley.bench.Row.number;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.parley.bench.Deadline;
import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.UsageEvents.Total;
import io.parley.released.Released;
import io.parley.run.Database;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Fills a released node with events, and starts today's WAR on its database. The totals must be
 * equal, and every event that is sent again must be a duplicate.
 */
public final class Upgrade {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Duration POLL = Duration.ofMillis(50);

  /** Flyway logs this before each script. */
  private static final String MIGRATING = "Migrating schema";

  private final UsageEvents events;
  private final Path folder;
  private final Database database;
  private final List<Row> rows = new ArrayList<>();

  private Upgrade(UsageEvents events, Path folder, Database database) {
    this.events = events;
    this.folder = folder;
    this.database = database;
  }

  public static List<Row> measure(Path folder) throws Exception {
    Options options = Options.read();
    Path war =
        Options.war(options.other().isEmpty() ? Released.newest().commit() : options.other());
    List<Row> rows = new ArrayList<>();
    for (Database database : options.databases()) {
      UsageEvents events = new UsageEvents(options.events());
      rows.addAll(
          new Upgrade(events, folder.resolve(database.name()), database).run(war, options.kill()));
    }
    return rows;
  }

  private List<Row> run(Path released, boolean kill) throws Exception {
    Map<String, Total> expected = events.totals();
    try (MeteredCluster old = launch(released)) {
      old.server().awaitReady();
      old.defineView();
      add(
          "events counted before the upgrade",
          number(Load.run(events, old, () -> 0).rate()) + "/s");
      old.timeTotals(expected);
      add("disk for an event before the upgrade", bytes(old));
    }
    if (kill) {
      killWhileMigrating();
      killWhileFilling(0);
      killWhileFilling(0.5);
    }
    long start = System.nanoTime();
    try (MeteredCluster node = launch(ServerNode.WAR)) {
      node.server().awaitReady();
      add("start until the node is ready", secondsSince(start));
      // An id must be known at once, and not only when the background work is done.
      resend(node, events.batches() - 1);
      add("start until a repeat is recognised", secondsSince(start));
      node.timeTotals(expected);
      add("start until the totals are equal", secondsSince(start));
      long resending = System.nanoTime();
      for (int batch = 0; batch < events.batches(); batch++) {
        resend(node, batch);
      }
      add(
          "all events again, as duplicates",
          number(events.count() / Load.secondsSince(resending)) + "/s");
      node.timeTotals(expected);
      add("disk for an event after the upgrade", bytes(node));
    }
    return rows;
  }

  private MeteredCluster launch(Path war) throws IOException {
    return MeteredCluster.launch(folder, war, database, 1);
  }

  private void killWhileMigrating() throws Exception {
    int earlier = log().length();
    try (MeteredCluster node = launch(ServerNode.WAR)) {
      Deadline deadline = new Deadline("the migration", TIMEOUT);
      while (log().indexOf(MIGRATING, earlier) < 0 && !node.server().isReady()) {
        deadline.pause(POLL);
      }
      String state = node.server().isReady() ? "ready" : "migrating";
      node.server().kill();
      add("killed", state);
    }
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("n1/log/server.log"), ISO_8859_1);
  }

  /** Kills the node once its view has got this far, or is ready. */
  private void killWhileFilling(double progress) throws Exception {
    try (MeteredCluster node = launch(ServerNode.WAR)) {
      node.server().awaitReady();
      Deadline deadline = new Deadline("the view's progress", TIMEOUT);
      JsonObject view = node.view(0);
      while (view.getJsonNumber("progress").doubleValue() < progress) {
        deadline.pause(POLL.multipliedBy(4));
        view = node.view(0);
      }
      node.server().kill();
      add("killed", "view " + view.getString("state") + " at " + view.get("progress"));
    }
  }

  private void resend(MeteredCluster node, int batch) throws Exception {
    int added = node.send(0, events.batch(batch));
    if (added != 0) {
      throw new AssertionError(
          "batch %d again: got %d new events, want none".formatted(batch, added));
    }
  }

  private String bytes(MeteredCluster node) throws Exception {
    return number((double) node.bytes() / events.count()) + " B";
  }

  private static String secondsSince(long start) {
    return number(Load.secondsSince(start)) + " s";
  }

  private void add(String what, String result) {
    String line = MeteredCluster.label(database) + ": " + what;
    System.out.println(line + ": " + result);
    rows.add(Row.toCompare(line, result, "", ""));
  }
}
