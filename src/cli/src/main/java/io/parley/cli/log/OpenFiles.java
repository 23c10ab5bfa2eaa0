package io.parley.cli.log;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds who has a file open, as {@code lsof} does. It sees only what Linux shows to this user. */
final class OpenFiles {
  private OpenFiles() {}

  /**
   * A descriptor, as {@code /proc/PID/fd/N}.
   *
   * @param target a real path, or a name such as {@code pipe:[7]}
   * @param mode {@code OWNER_READ} or {@code OWNER_WRITE}
   */
  static Optional<Path> find(Path target, PosixFilePermission mode) {
    return list(Path.of("/proc"), "[0-9]*")
        .flatMap(process -> list(process.resolve("fd"), "*"))
        .filter(descriptor -> holds(descriptor, target, mode))
        .findFirst();
  }

  private static Stream<Path> list(Path folder, String glob) {
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder, glob)) {
      return StreamSupport.stream(paths.spliterator(), false).toList().stream();
    } catch (IOException | DirectoryIteratorException e) {
      // The process has ended, or is another user's.
      return Stream.empty();
    }
  }

  /**
   * Whether a descriptor leads to the target, and is open in this mode. Linux shows the mode as the
   * permissions of the descriptor's link.
   */
  static boolean holds(Path descriptor, Path target, PosixFilePermission mode) {
    try {
      return Files.readSymbolicLink(descriptor).equals(target)
          && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS).contains(mode);
    } catch (IOException e) {
      return false;
    }
  }
}
