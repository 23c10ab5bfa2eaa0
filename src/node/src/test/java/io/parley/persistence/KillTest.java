package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import io.parley.merkle.SetHash;
import io.parley.persistence.admin.StoredSettings;
import io.parley.replica.Absence;
import io.parley.replica.Changes;
import io.parley.replica.CounterCell;
import io.parley.replica.Entry;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Durable before visible: acknowledged writes survive a kill of the process. */
class KillTest {
  private static final Duration AHEAD = Duration.ofSeconds(60);

  private static final int KILLS = Integer.getInteger("kills", 2);

  /** The commits in between have only an entry. */
  private static final int COUNT_EVERY = 4;

  @TempDir Path folder;

  /** A new, empty database. */
  Address address() throws SQLException {
    return Address.h2(folder);
  }

  /**
   * Appends forever and prints each version after its commit returns. Other writers also keep the
   * database writing its file, so the kill interrupts a write.
   */
  static final class Appender {
    public static void main(String[] arguments) {
      Address address = new Address(arguments[0], arguments[1], arguments[2]);
      try (Database database = Database.at(address)) {
        JpaStore store = database.store();
        Replica replica = Replica.open("a", store, 1, AHEAD, new SplittableRandom(1));
        keepStoring(database, store);
        while (true) {
          WriteBatch batch = replica.begin(0);
          batch.append("text/plain", new byte[200]);
          if (replica.state().entries() % COUNT_EVERY == 0) {
            batch.increment("c", 1);
          }
          if (replica.state().entries() % (3 * COUNT_EVERY) == 0) {
            // H2 gets the rows of such a commit at once, and those of the others later.
            batch.attach(new LocalRecord("k", "v"));
          }
          replica.store().write(batch.changes());
          replica.install(batch);
          System.out.println(replica.state().version(replica.state().current()));
        }
      }
    }
  }

  private static void keepStoring(Database database, JpaStore store) {
    StoredSettings settings = database.settings();
    Thread others =
        new Thread(
            () -> {
              for (int i = 0; true; i++) {
                settings.put(Map.of("s", Integer.toString(i)));
                store.relieve();
                store.lookupKeeper().step();
              }
            });
    others.setDaemon(true);
    others.start();
  }

  /** As {@link Appender}, but each commit also erases bodies and cuts a block. */
  static final class Cutter {
    static final Origin ORIGIN = new Origin("a", 1);

    public static void main(String[] arguments) {
      try (Database database = Database.at(new Address(arguments[0], arguments[1], arguments[2]))) {
        JpaStore store = database.store();
        store.load();
        store.lookupKeeper().batch(100);
        keepStoring(database, store);
        ModelledStore commits = new ModelledStore();
        for (int blocks = 1; true; blocks++) {
          store.write(commit(commits, blocks));
          System.out.println(blocks);
        }
      }
    }

    static Changes commit(ModelledStore commits, int blocks) {
      commits.stored(ORIGIN).stream()
          .filter(entry -> "k0".equals(entry.attributes().key()))
          .forEach(
              entry ->
                  commits.change(
                      entry.without(new Absence(Absence.Cause.ERASED, blocks, "asked"))));
      return commits
          .cut(ORIGIN, blocks * LogStart.BLOCK)
          .append(ORIGIN, (blocks == 1 ? 2 : 1) * LogStart.BLOCK)
          .take();
    }
  }

  @Test
  @Tag(Tier.FULL)
  @Timeout(
      value = Eventually.DEADLINE_MINUTES,
      unit = TimeUnit.MINUTES,
      threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aKillDuringCutsAndErasuresLeavesWholeCommits() throws Exception {
    Address address = address();
    long acknowledged = runAndKill(Cutter.class, address, 12);
    try (Database database = Database.at(address)) {
      ModelledStore both = new ModelledStore();
      both.store = database.store();
      List<OriginState> loaded = both.store.load().origins();
      int blocks = (int) (both.store.firstSequence(Cutter.ORIGIN) / LogStart.BLOCK);
      assertTrue(blocks >= acknowledged, blocks + " of " + acknowledged);
      IntStream.rangeClosed(1, blocks).forEach(block -> Cutter.commit(both, block));
      assertEquals(both.model.load().origins(), loaded);
      both.check();
      both.store.write(Cutter.commit(both, blocks + 1));
      both.check();
    }
  }

  @Test
  @Timeout(
      value = Eventually.DEADLINE_MINUTES,
      unit = TimeUnit.MINUTES,
      threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Tag(Tier.FULL)
  void everythingAcknowledgedIsThereAfterAKill() throws Exception {
    Address address = address();
    long acknowledged = 0;
    for (int kills = 1; kills <= KILLS; kills++) {
      acknowledged = runAndKill(Appender.class, address, acknowledged + 200);
      try (Database database = Database.at(address)) {
        JpaStore store = database.store();
        Replica replica = Replica.open("a", store, 99, AHEAD, new SplittableRandom(1));
        Origin origin = new Origin("a", 1);
        assertEquals(origin, replica.state().current());
        long version = replica.state().version(origin);
        assertTrue(version >= acknowledged, version + " of " + acknowledged);
        List<Entry> entries = store.entries(origin, 0, version, 1_000_000, Long.MAX_VALUE);
        assertEquals(replica.state().entries(), entries.size());
        long counted = (entries.size() + COUNT_EVERY - 1L) / COUNT_EVERY;
        assertEquals(entries.size() + counted, version, "half of a commit");
        assertEquals(
            counted,
            store.named(CounterCell.KIND, "c", origin).stream()
                .findFirst()
                .orElseThrow()
                .share()
                .increments());
        CounterCell share = store.only(CounterCell.KIND, "c").orElseThrow();
        assertEquals(SetHash.empty().add(share.canonical()), replica.state().of(origin).cells());
      }
    }
  }

  /** Returns the last version that the process printed. */
  private static long runAndKill(Class<?> main, Address address, long version)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                address.url(),
                address.user(),
                address.password())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    long last = 0;
    try (BufferedReader lines =
        new BufferedReader(
            new java.io.InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      String line = "";
      while (line != null && last < version) {
        line = lines.readLine();
        last = line == null ? last : Long.parseLong(line);
      }
      // Kill through the handle, which keeps the output readable.
      process.toHandle().destroyForcibly();
      while ((line = lines.readLine()) != null) {
        if (!line.isEmpty() && Long.parseLong(line) > last) {
          last = Long.parseLong(line);
        }
      }
    } finally {
      process.destroyForcibly();
      process.waitFor();
    }
    assertTrue(last >= version, "the process ended by itself at " + last);
    return last;
  }
}
