package io.parley.node.admin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.error.LimitReachedException;
import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupsTest {
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path folder;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private Instant now = Instant.parse("2026-03-01T10:00:00Z");
  private FakeDatabase database = new FakeDatabase();
  private long free = Long.MAX_VALUE;
  private Runnable halfway = () -> {};

  private Backups open(String node, Duration interval) {
    return new Backups(
        new Backups.Options(
            Optional.of(new BackupFolder(folder, node, () -> free)),
            Optional.ofNullable(interval),
            2),
        Optional.of(database),
        () -> now,
        tasks::add);
  }

  private final class FakeDatabase implements Backups.Source {
    Instant first = Instant.MAX;
    boolean damaged;
    boolean abandoned;
    String memory = "";

    @Override
    public String remembered() {
      return memory;
    }

    @Override
    public void remember(String text) {
      memory = text;
    }

    @Override
    public void abandon() {
      abandoned = true;
    }

    @Override
    public Instant first(Instant taken) {
      first = taken.isBefore(first) ? taken : first;
      return first;
    }

    @Override
    public boolean hasDamagedRows() {
      return damaged;
    }

    @Override
    public void write(Path file, Instant taken, IntConsumer progress) {
      assertDoesNotThrow(() -> Files.writeString(file, "rows"));
      progress.accept(50);
      halfway.run();
      progress.accept(100);
    }
  }

  private void pass(Backups backups, Duration time) {
    now = now.plus(time);
    backups.tick();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private String take(Backups backups) {
    String name = backups.start().name();
    pass(backups, Duration.ofSeconds(1));
    return name;
  }

  private Set<String> files() {
    return Set.of(folder.toFile().list());
  }

  private static void assertHas(String part, Object text) {
    assertTrue(text.toString().contains(part), text.toString());
  }

  @Test
  void oneRunsAtATimeAndItsPrivateFileAppearsWhenComplete() throws IOException {
    Backups backups = open("a", null);
    Backup begun = backups.start();
    halfway =
        () -> {
          assertEquals(
              Optional.of(begun.name()),
              assertThrows(BackupRefusedException.class, backups::start).running());
          assertEquals(List.of(begun.progressed(4, 50)), backups.list().items());
          assertFalse(files().contains(begun.name()));
        };
    pass(backups, DAY);
    assertEquals(Set.of("a-20260301T100000.000Z.mv.db"), files());
    assertEquals(Backup.State.COMPLETE, backups.list().items().get(0).state());
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(begun.name()))));
  }

  @Test
  void aNodeDeletesOnlyItsOwnOldAndUnfinishedFiles() throws IOException {
    Set<String> expected =
        new HashSet<>(
            Set.of(
                "a-1-20260101T000000.000Z.partial",
                "a-20269901T000000.000Z.mv.db",
                "a-20260101T000000.000Z.mv.db.gz"));
    for (String name : expected) {
      Files.createFile(folder.resolve(name));
    }
    Files.createFile(folder.resolve("a-20260101T000000.000Z.partial"));
    expected.add(take(open("a-2", null)));
    Backups backups = open("a", null);
    take(backups);
    expected.addAll(List.of(take(backups), take(backups)));
    assertEquals(expected, files());
  }

  @Test
  void theScheduleSurvivesARestart() {
    Backups first = open("a", DAY);
    pass(first, Duration.ofSeconds(1));
    assertEquals(Set.of(), files());
    pass(first, Duration.ofMinutes(1));
    now = now.plus(Duration.ofHours(20));
    Backups second = open("a", DAY);
    pass(second, Duration.ofHours(3));
    assertEquals(1, files().size());
    pass(second, Duration.ofHours(1));
    assertEquals(2, files().size());
  }

  @Test
  void filesFromTheFutureNeitherStopTheScheduleNorDisplaceTheNewBackup() {
    Backups backups = open("a", DAY);
    take(backups);
    take(backups);
    now = now.minus(Duration.ofDays(365));
    pass(backups, DAY);
    assertHas("a-20250302", files());
    pass(backups, DAY);
    assertEquals(2, files().stream().filter(name -> name.startsWith("a-2025")).count());
  }

  @Test
  void aFullFolderKeepsTheOldBackupsAndWarnsUntilARetrySucceeds() {
    Backups backups = open("a", DAY);
    take(backups);
    take(backups);
    Set<String> old = files();
    halfway = () -> free = 1 << 20;
    pass(backups, DAY);
    assertEquals(old, files());
    assertHas("is full: 1 MiB", backups.list().items().get(0).error());
    assertThrows(LimitReachedException.class, backups::start);
    assertTrue(backups.isFailing());
    assertFalse(backups.isOverdue());
    pass(backups, DAY);
    assertHas("backup: overdue", backups.warnings());

    halfway = () -> {};
    free = Long.MAX_VALUE;
    pass(backups, Duration.ofMinutes(9));
    assertEquals(old, files());
    pass(backups, Duration.ofMinutes(1));
    assertNotEquals(old, files());
    assertEquals(List.of(), backups.warnings());
  }

  @Test
  void aMissingFolderIsNamedAtTheStartAndNotCreated() throws IOException {
    folder = folder.resolve("unmounted");
    Backups backups = open("a", null);
    pass(backups, DAY);
    assertHas("parley.backup.folder: " + folder + " does not exist", backups.warnings());
    Files.createFile(folder);
    assertHas("is not a folder", assertThrows(BackupRefusedException.class, backups::start));
  }

  private void review(Backups backups) {
    IntStream.range(0, 5).forEach(second -> pass(backups, Duration.ofSeconds(1)));
  }

  @Test
  void deletedCopiesAreMissedAlsoAfterARestartButPrunedOnesAreNot() throws IOException {
    Backups backups = open("a", null);
    take(backups);
    String older = take(backups);
    String newer = take(backups);
    review(backups);
    assertEquals(List.of(), backups.warnings());

    Files.delete(folder.resolve(newer));
    review(backups);
    assertEquals(older, backups.newest().orElseThrow().name());
    assertHas("the backup of 2026-03-01T10:00:02Z are gone", backups.warnings());
    Files.delete(folder.resolve(older));
    Backups restarted = open("a", null);
    review(restarted);
    assertEquals(Optional.empty(), restarted.newest());
    take(restarted);
    assertHas("files of 2 backups", open("a", null).warnings());
    restarted.acceptLoss();
    review(restarted);
    assertEquals(List.of(), restarted.warnings());
    assertEquals(List.of(), open("a", null).warnings());
  }

  @Test
  void disksThatTakeTurnsLoseNothing() throws IOException {
    Path shelf = folder;
    folder = Files.createDirectory(shelf.resolve("mount"));
    Backups backups = open("a", null);
    take(backups);
    Files.move(folder, shelf.resolve("monday"));
    review(backups);
    assertEquals(Optional.empty(), backups.newest());
    assertHas("does not exist", backups.warnings());
    Files.createDirectory(folder);
    take(backups);
    assertHas("are gone", backups.warnings());

    for (String[] turn : new String[][] {{"tuesday", "monday"}, {"monday", "tuesday"}}) {
      Files.move(folder, shelf.resolve(turn[0]));
      // Between two disks, the mount point is an empty folder.
      Files.createDirectory(folder);
      review(backups);
      Files.delete(folder);
      Files.move(shelf.resolve(turn[1]), folder);
      review(backups);
      assertEquals(List.of(), backups.warnings());
    }
  }

  @Test
  void postgresAndAnUnsetFolderAreNamed() {
    Backups.Options options = new Backups.Options(Optional.empty(), Optional.of(DAY), 1);
    Backups postgres = new Backups(options, Optional.empty(), () -> now, tasks::add);
    assertHas("pg_dump", assertThrows(BackupRefusedException.class, postgres::start));
    Backups unset = new Backups(options, Optional.of(database), () -> now, tasks::add);
    pass(unset, Duration.ZERO);
    assertEquals(List.of("backup: parley.backup.folder is not set"), unset.warnings());
  }

  @Test
  void aStopCancelsTheBackup() {
    Backups backups = open("a", null);
    halfway = () -> backups.stop(Duration.ZERO);
    take(backups);
    assertEquals(Set.of(), files());
  }

  @Test
  void anEmptyOrDamagedDatabaseDoesNotDisplaceTheLastGoodBackup() {
    take(open("a", null));
    String lost = take(open("a", null));
    database = new FakeDatabase();
    Backups backups = open("a", null);
    take(backups);
    String older = take(backups);
    assertEquals(Set.of(lost, older, take(backups)), files());
    database.damaged = true;
    take(backups);
    assertEquals(4, files().size());
    assertHas("has damaged rows", backups.warnings());
  }

  @Test
  void aStalledCopyIsReportedAndAbandoned() {
    Backups backups = open("a", null);
    halfway =
        () -> {
          IntStream.range(0, 299).forEach(second -> backups.tick());
          assertFalse(database.abandoned);
          backups.tick();
          assertHas("no progress", backups.warnings());
        };
    take(backups);
    assertTrue(database.abandoned);
  }
}
