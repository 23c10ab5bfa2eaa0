package io.parley.bench.metering;

import static io.parley.bench.Row.number;

import io.parley.bench.Deadline;
import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.run.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Loads a node without and with a continuous backup, and restores that backup. */
record BackupCost(Path folder, Database database, UsageEvents events) {
  List<Row> measure() throws Exception {
    String backups = Files.createDirectories(folder.resolve("backups")).toAbsolutePath().toString();
    double without = load("without", Map.of());
    double with =
        load(
            "with",
            Map.of(
                "parley.backup.folder",
                backups,
                "parley.backup.continuous",
                "true",
                "parley.backup.unencrypted",
                "true"));
    long start = System.nanoTime();
    try (MeteredCluster node =
        launch(
            "restored",
            Map.of(
                "parley.restore.folder",
                backups,
                "parley.restore.partial",
                "true",
                "parley.run.deadline",
                "1h"))) {
      node.server().awaitReady();
      double ready = Load.secondsSince(start);
      Deadline deadline = new Deadline("the restored view", Duration.ofHours(1));
      while (node.counted() < events.count()) {
        deadline.pause(Duration.ofSeconds(1));
      }
      double counted = Load.secondsSince(start);
      node.timeTotals(events.totals());
      String name = MeteredCluster.label(database) + ": ";
      return List.of(
          Row.atLeast(
              name + "events counted with a backup, beside none",
              number(with) + "/s",
              number(without) + "/s",
              with / without,
              0.9),
          Row.toCompare(name + "restore until the node is ready", number(ready) + " s", "", ""),
          Row.toCompare(name + "restore until the view answers", number(counted) + " s", "", ""));
    }
  }

  private double load(String name, Map<String, String> settings) throws Exception {
    try (MeteredCluster node = launch(name, settings)) {
      node.server().awaitReady();
      node.defineView();
      return Load.run(events, node, () -> 0).rate();
    }
  }

  private MeteredCluster launch(String name, Map<String, String> settings) throws IOException {
    return MeteredCluster.launch(folder.resolve(name), ServerNode.WAR, database, 1, settings);
  }
}
