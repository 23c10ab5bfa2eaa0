package io.parley.it.dist;

import static io.parley.it.dist.DistributionIT.assertHas;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The failing disk that has an {@link Office}'s continuous backup. */
@NullMarked
final class BackupDisk {
  private static final String DAMAGED = " is damaged or truncated";

  private final Office office;

  BackupDisk(Office office) {
    this.office = office;
  }

  /** Damages the latest increment. The running node must say so, and mend the backup. */
  void damageLatest() throws IOException {
    List<Path> increments = increments();
    String fault = damage(increments.get(increments.size() - 1));
    String status =
        eventually(
            "the mended backup of " + office.name,
            office::status,
            text -> text.contains("A new full backup has mended the backup"));
    assertHas(fault, status);
    assertHas(fault, office.run("! parley-server restore $1 --list", office.backup()));
  }

  void endWarning() {
    assertHas(DAMAGED, office.status());
    office.run("parley backup");
    String status = office.status();
    assertFalse(status.contains(DAMAGED), status);
  }

  /**
   * Loses the node's data, and the first increment after the present one. The node has no time to
   * notice that damage, so the restore must report it.
   *
   * @param writes makes the writes that the restore will lack
   */
  void loseDataAndIncrementOf(Runnable writes) throws Exception {
    List<Path> intact = increments();
    writes.run();
    List<Path> lost = increments().stream().filter(file -> !intact.contains(file)).toList();
    office.loseData();
    String fault = damage(lost.get(0));
    String refusal =
        office.run("parley-server restore $1 || echo \"exit code $?\"", office.backup());
    assertHas("not everything can be restored", refusal);
    assertHas(fault, refusal);
    assertHas("exit code 1", refusal);
    office.run("test ! -e $1", office.name);
    String report = office.restore("--partial");
    assertHas(fault, report);
    assertHas("skipped", report);
  }

  /** Waits until the backup has all writes so far, and returns its increments, oldest first. */
  private List<Path> increments() throws IOException {
    Instant now = Instant.now();
    eventually(
        "the backup of " + office.name,
        () -> office.run("parley backup --list --json"),
        json ->
            now.isBefore(Instant.parse(json.replaceFirst("(?s).*\"upTo\": ?\"([^\"]+).*", "$1"))));
    try (Stream<Path> files = Files.walk(office.backup())) {
      return files
          .filter(file -> file.toString().matches(".*\\.increments/\\d+"))
          .sorted()
          .toList();
    }
  }

  /** Flips one bit, and returns the words that must report it. */
  private String damage(Path increment) throws IOException {
    try (var file = new RandomAccessFile(increment.toFile(), "rw")) {
      long middle = file.length() / 2;
      file.seek(middle);
      int intact = file.read();
      file.seek(middle);
      file.write(intact ^ 1);
    }
    return office.backup().relativize(increment) + DAMAGED;
  }
}
