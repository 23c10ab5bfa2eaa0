package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.TestFiles;
import io.parley.Trials;
import io.parley.node.admin.Backup;
import io.parley.persistence.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages, deletes, fills, unmounts and swaps a backup while its node takes writes. After each
 * step, a restore reaches the time that the status shows, or the status warns within its stated
 * time. Once the disk is back, the backup must mend itself.
 */
class BackupSimulationTest {
  private static final int STEPS = 12;

  private enum Fault {
    NONE,
    RESTART,
    FULL_BACKUP,
    OVERWRITE,
    /** A byte changes, and the file's size and time do not. */
    ROT,
    ROT_WHILE_STOPPED,
    TRUNCATE,
    DELETE_FILE,
    DELETE_INCREMENTS,
    FILL,
    FILL_DURING_A_WRITE,
    UNMOUNT,
    CLONE_THE_DISK,
    SWAP
  }

  private static final List<Fault> FAULTS = List.of(Fault.values());

  @TempDir Path home;

  @Test
  void aRestoreReachesTheTimeInTheStatusUnlessThatWarns(TestInfo test) throws IOException {
    try (Database own = Database.h2(Files.createDirectory(home.resolve("own")));
        Database spare = Database.h2(Files.createDirectory(home.resolve("spare")))) {
      Seeds.of(test, Trials.of(100))
          .run(
              seed -> {
                try (Shop shop = new Shop(seed, home.resolve("seed " + seed), own, spare)) {
                  shop.run();
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
    }
  }

  private static final class Shop implements AutoCloseable {
    private final Random random;
    private final Site.World world;
    private final Path root;
    private final Path folder;
    private final Database spare;
    private final BackedUpNode node;
    private final List<String> steps = new ArrayList<>();
    private final List<Path> shelf = new ArrayList<>();

    /** When each key was sold, and when some were erased. */
    private final Map<String, Instant> sold = new HashMap<>();

    private final Map<String, Instant> erased = new HashMap<>();
    private final Instant opened;

    Shop(long seed, Path root, Database own, Database spare) throws IOException {
      this.random = new Random(seed * 0x9E3779B97F4A7C15L);
      this.world = new Site.World(seed);
      this.root = root;
      this.folder = Files.createDirectories(root.resolve("mount"));
      this.spare = spare;
      this.node = new BackedUpNode(world, own, folder).start();
      this.opened = node.now();
      shelf.add(Files.createDirectory(root.resolve("new disk")));
    }

    void run() throws IOException {
      for (int step = 0; step < STEPS; step++) {
        trade(1 + random.nextInt(4));
        Duration stated = node.backup.checkedWithin().orElse(Duration.ZERO);
        apply(FAULTS.get(random.nextInt(FAULTS.size())));
        assertRestoresOrWarnsWithin(stated.toSeconds());
        if (random.nextInt(3) > 0) {
          mend();
          assertAnEarlierTimeRestores();
        }
      }
    }

    /** Sells and erases for some periods of five seconds. */
    private void trade(int periods) {
      for (int i = 0; i < periods; i++) {
        if (random.nextInt(4) > 0) {
          String key = "customer " + sold.size();
          sold.put(key, node.now());
          node.site.append(1, key);
        }
        String leaver = "customer " + random.nextInt(sold.size() + 1);
        if (random.nextInt(6) == 0 && sold.containsKey(leaver) && !erased.containsKey(leaver)) {
          erased.put(leaver, node.now());
          node.site.erase(leaver);
        }
        node.pass(5);
      }
    }

    private void apply(Fault fault) throws IOException {
      steps.add(fault.toString());
      switch (fault) {
        case NONE -> {}
        case RESTART -> node.start();
        case FULL_BACKUP -> takeFullBackup();
        case OVERWRITE, ROT, TRUNCATE, DELETE_FILE -> damage(fault);
        case ROT_WHILE_STOPPED -> {
          damage(Fault.ROT);
          node.start();
        }
        case DELETE_INCREMENTS -> {
          for (Path increments : files().stream().filter(Files::isDirectory).toList()) {
            TestFiles.delete(increments);
          }
        }
        case FILL -> node.freeBytes = 0;
        case FILL_DURING_A_WRITE ->
            node.site.beforeStep =
                () -> {
                  if (files().stream().anyMatch(one -> one.toString().endsWith(".partial"))) {
                    throw new UncheckedIOException(new IOException("No space left on device"));
                  }
                };
        case UNMOUNT -> {
          unmount();
          node.pass(5);
          assertEquals(Optional.empty(), node.backup.upTo(), steps::toString);
        }
        case CLONE_THE_DISK -> {
          Path clone = Files.createDirectory(root.resolve("clone " + steps.size()));
          for (Path file : files()) {
            Files.copy(
                file, clone.resolve(folder.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
          }
          shelf.add(clone);
        }
        case SWAP -> {
          Path next = shelf.remove(random.nextInt(shelf.size()));
          unmount();
          trade(random.nextInt(2));
          Files.move(next, folder);
          if (shelf.isEmpty()) {
            shelf.add(Files.createDirectory(root.resolve("new disk " + steps.size())));
          }
        }
      }
    }

    private void unmount() throws IOException {
      if (Files.exists(folder)) {
        shelf.add(Files.move(folder, root.resolve("disk " + steps.size())));
      }
    }

    private void takeFullBackup() {
      if (node.full.list().obstacle().isEmpty() && node.freeBytes > 0) {
        var _ = node.full.start();
        node.pass(1);
      }
    }

    private List<Path> files() {
      try (Stream<Path> all = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
        // The series' random id is the same in all names, so it does not change their order.
        return all.skip(1).sorted().toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private void damage(Fault how) throws IOException {
      List<Path> all = files().stream().filter(Files::isRegularFile).toList();
      if (all.isEmpty()) {
        return;
      }
      // The latest files matter most.
      Path file = all.get(all.size() - 1 - random.nextInt(Math.min(all.size(), 8)));
      steps.add("(" + folder.relativize(file) + ")");
      FileTime modified = Files.getLastModifiedTime(file);
      byte[] bytes = Files.readAllBytes(file);
      int at = (int) (random.nextDouble() * bytes.length);
      if (how == Fault.DELETE_FILE || bytes.length == 0) {
        Files.delete(file);
      } else if (how == Fault.TRUNCATE) {
        Files.write(file, Arrays.copyOf(bytes, at));
      } else {
        bytes[at]++;
        Files.write(file, bytes);
        Files.setLastModifiedTime(
            file, how == Fault.ROT ? modified : FileTime.fromMillis(modified.toMillis() + 2000));
      }
    }

    /** Mended damage, lost older backups and a check that is late excuse nothing. */
    private boolean warns() {
      return node.full.warnings().stream()
          .anyMatch(one -> !one.matches(".*(has mended|been read back|are gone from).*"));
    }

    private void assertRestoresOrWarnsWithin(long seconds) {
      boolean good = warns() || reachesTheStatus();
      for (long waited = 0; !good && waited < seconds; waited += 5) {
        var newest = node.full.newest();
        trade(1);
        // Only a full backup or the first increment on another disk can have changed the answer.
        good =
            warns() || ((waited == 0 || !newest.equals(node.full.newest())) && reachesTheStatus());
      }
      assertTrue(good, () -> "no restore and no warning after " + steps);
    }

    private boolean reachesTheStatus() {
      Optional<Instant> shown = node.backup.upTo();
      if (shown.isEmpty()) {
        // A status without a time promises nothing, but must not stay silent.
        return false;
      }
      try (BackedUpNode restored = new BackedUpNode(world, spare, folder)) {
        List<String> keys = restored.restore("partial", "copy=" + random.nextBoolean()).keys();
        return sold.keySet().stream()
            .allMatch(
                key ->
                    isBefore(erased.get(key), shown.get())
                        ? !keys.contains(key)
                        : keys.contains(key)
                            || erased.containsKey(key)
                            || !isBefore(sold.get(key), shown.get()));
      } catch (IllegalStateException e) {
        assertRefusal(e);
        return false;
      }
    }

    private static boolean isBefore(Instant time, Instant limit) {
      return time != null && time.isBefore(limit);
    }

    private void assertRefusal(IllegalStateException e) {
      String causes = "nothing can be restored|does not exist|no continuous backup|not everything";
      assertTrue(
          e.getMessage().matches("cannot restore: .*(" + causes + ").*"),
          () -> e + " after " + steps);
    }

    /** Gives the node a disk with room, which is all that an operator should have to do. */
    private void mend() throws IOException {
      steps.add("mend");
      node.freeBytes = Long.MAX_VALUE;
      node.site.beforeStep = () -> {};
      if (Files.notExists(folder)) {
        Files.move(shelf.remove(shelf.size() - 1), folder);
      }
      trade(3);
      // After a requested backup has failed, the warning stays until the next.
      if (node.full.list().items().get(0).state() == Backup.State.FAILED) {
        takeFullBackup();
      }
      assertFalse(warns(), () -> node.full.warnings() + " after " + steps);
      assertRestoresOrWarnsWithin(node.backup.checkedWithin().orElseThrow().toSeconds());
    }

    /** A restore has all that it was asked for, nothing later, and nobody who was erased. */
    private void assertAnEarlierTimeRestores() {
      long seconds = Duration.between(opened, node.now()).toSeconds();
      Instant until = node.now().minusSeconds(random.nextLong(Math.min(seconds, 400)));
      Instant known = node.backup.upTo().orElse(Instant.EPOCH);
      try (BackedUpNode restored = new BackedUpNode(world, spare, folder)) {
        List<String> keys =
            restored.restore("until=" + until, "copy=" + random.nextBoolean()).keys();
        sold.forEach(
            (key, time) -> {
              boolean gone = time.isAfter(until) || isBefore(erased.get(key), known);
              if (gone || (!erased.containsKey(key) && time.plusSeconds(65).isBefore(until))) {
                assertEquals(!gone, keys.contains(key), () -> key + " at " + until + ", " + steps);
              }
            });
      } catch (IllegalStateException e) {
        assertRefusal(e);
      }
    }

    @Override
    public void close() throws IOException {
      node.close();
      TestFiles.delete(root);
    }
  }
}
