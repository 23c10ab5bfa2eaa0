package io.parley.run.dist;

import io.parley.node.backup.NodeFiles;
import io.parley.run.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Moves aside what a restore replaces in a data folder, and puts it back if the restore fails.
 * Whatever is not Parley's stays, such as the user's applications and their databases, because no
 * backup has it.
 */
final class ReplacedFiles {
  private static final String DATABASE = "/(postgresql|data/parley\\.[^/]+)";
  private static final Pattern OF_A_DATABASE = Pattern.compile("n1" + DATABASE);
  private static final Pattern OF_A_BACKUP =
      Pattern.compile(
          "n\\d+"
              + DATABASE
              + "|archive|parley\\.properties|n\\d+\\.key|secret|link\\.token"
              + "|(admin|database)-password|backup-passphrase"
              + "|tls/(secret|https\\.p12|ca\\.pem|link\\.pem)");

  /** The folders that hold both Parley's files and the user's. */
  private static final Pattern MIXED = Pattern.compile("tls|sink-secrets|n\\d+(/data)?");

  private final Path folder;
  private final Path aside;
  private final List<Path> moved = new ArrayList<>();
  private final List<Path> before;

  /** Notes what is there, before the restore writes anything. */
  ReplacedFiles(Path folder) {
    this.folder = folder;
    this.before = contents(folder);
    this.aside = folder.resolve(NodeFiles.REPLACED + Instant.now().getEpochSecond());
  }

  /**
   * @param all whether the backup has the keys, settings and archive too
   * @param needed what the restore reads
   */
  void moveAside(boolean all, Predicate<Path> needed) throws IOException {
    for (Path one : contents(folder)) {
      if ((all ? OF_A_BACKUP : OF_A_DATABASE).matcher(name(one)).matches() && !needed.test(one)) {
        Path target = aside.resolve(name(one));
        Files.createDirectories(target.resolveSibling(""));
        Files.move(one, target);
        moved.add(one);
      }
    }
  }

  void undo() throws IOException {
    for (Path made : contents(folder)) {
      if (!made.equals(aside) && (moved.contains(made) || !before.contains(made))) {
        Directories.delete(made);
      }
    }
    for (Path one : moved) {
      Files.move(aside.resolve(name(one)), one);
    }
    if (!moved.isEmpty()) {
      Directories.delete(aside);
    }
  }

  /** Where the former files are, if there were any. */
  Optional<Path> aside() {
    return Optional.of(aside).filter(any -> !moved.isEmpty());
  }

  private String name(Path file) {
    return folder.relativize(file).toString();
  }

  private List<Path> contents(Path parent) {
    return Stream.ofNullable(parent.toFile().list())
        .flatMap(Stream::of)
        .map(parent::resolve)
        .flatMap(
            one ->
                Stream.concat(
                    Stream.of(one),
                    MIXED.matcher(name(one)).matches() ? contents(one).stream() : Stream.empty()))
        .toList();
  }
}
