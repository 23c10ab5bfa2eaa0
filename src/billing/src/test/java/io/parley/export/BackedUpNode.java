package io.parley.export;

import static io.parley.export.ContinuousBackupTest.heads;
import static io.parley.export.ContinuousBackupTest.rows;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.parley.local.MemoryStore;
import io.parley.node.admin.Backups;
import io.parley.node.backup.ContinuousBackup;
import io.parley.node.backup.RestoreWarning;
import io.parley.node.backup.RestoredApplications;
import io.parley.node.backup.Restorer;
import io.parley.node.config.Settings;
import io.parley.persistence.Database;
import io.parley.replica.Replica;
import io.parley.replica.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A node with the real continuous backup and restore. Its log is in memory, and its other rows are
 * in a database that it empties first, which is much faster than making one.
 */
final class BackedUpNode implements AutoCloseable {
  final Map<String, String> settings = new HashMap<>();
  final Database database;
  final Store store = new MemoryStore();
  long freeBytes = Long.MAX_VALUE;
  RestoredApplications applications = (batch, restored) -> {};
  Site site;
  ContinuousBackup backup;
  Backups full;

  private final Site.World world;
  private final Path folder;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  BackedUpNode(Site.World world, Database database, Path folder) {
    this.world = world;
    this.database = database;
    this.folder = folder;
    for (String table : List.of("setting", "user", "signing", "audit")) {
      database.execute("delete from parley_" + table);
    }
    settings.put("parley.backup.folder", folder.toString());
    settings.put("parley.backup.continuous", "true");
    settings.put("parley.backup.unencrypted", "true");
  }

  private Settings settings() {
    return Settings.read(name -> Optional.ofNullable(settings.get(name)), "a");
  }

  Instant now() {
    return Instant.EPOCH.plus(world.now(), ChronoUnit.MICROS);
  }

  /** Fills the node from its backup folder. The options are settings after "parley.restore.". */
  BackedUpNode restore(String... options) {
    settings.put("parley.restore.folder", folder.toString());
    for (String option : options) {
      String[] parts = option.split("=", 2);
      settings.put("parley.restore." + parts[0], parts.length == 2 ? parts[1] : "true");
    }
    var _ =
        Restorer.run(
            new Restorer.Parts(
                settings(),
                store,
                heads(database),
                null,
                rows(database),
                () -> {},
                applications,
                world::now));
    return this;
  }

  String restoreWarning() {
    return new RestoreWarning(rows(database)).get().orElse("");
  }

  /** Also restarts it. */
  BackedUpNode start() {
    if (site == null) {
      site = world.site("a", store);
    } else {
      site.restart();
    }
    var parts =
        new ContinuousBackup.Parts(
            settings(),
            site,
            () -> site.replica().state(),
            rows(database),
            () -> 0,
            () -> {},
            this::now);
    backup = new ContinuousBackup(parts, thread, () -> freeBytes);
    full = new Backups(backup.options(), Optional.of(backup), this::now, Runnable::run);
    pass(5);
    return this;
  }

  void pass(long seconds) {
    for (long i = 0; i < seconds; i++) {
      world.elapsed += 1_000_000;
      backup.tick();
      assertDoesNotThrow(() -> thread.submit(() -> {}).get());
      full.tick();
    }
  }

  /** Appends an entry with this key, and returns the time of the increment that has it. */
  Instant sell(String key) {
    site.append(1, key);
    pass(5);
    return backup.upTo().orElseThrow();
  }

  /** The keys of the entries that have a body. Those of a restore can be read without a start. */
  List<String> keys() {
    return Replica.open("a", store, 1, Duration.ZERO, new Random(1))
        .state()
        .origins()
        .values()
        .stream()
        .flatMap(log -> store.entries(log.origin(), 0, log.version(), 1 << 20, 1 << 30).stream())
        .filter(entry -> entry.hasBody())
        .map(entry -> entry.attributes().key())
        .sorted()
        .toList();
  }

  @Override
  public void close() {
    thread.shutdown();
    world.sites.remove(site);
  }
}
