package io.parley.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Lets WildFly start on a full disk, by linking the folders that it fills to another file system.
 */
final class Scratch {
  /** WildFly copies and unpacks the WAR at each start, and the database needs a reserve. */
  static final long NEEDED_BYTES = 256 << 20;

  private Scratch() {}

  /**
   * Links the working folders of an empty server folder to another file system, if its disk is
   * full.
   */
  static void linkIfFull(Path server) throws IOException {
    for (Path other : List.of(Path.of(System.getProperty("java.io.tmpdir")), Path.of("/dev/shm"))) {
      if (lacks(server, NEEDED_BYTES) && !lacks(other, NEEDED_BYTES) && Files.isWritable(other)) {
        Path scratch = Files.createTempDirectory(other, "parley-server");
        Files.createSymbolicLink(server.resolve("scratch"), scratch);
        for (String name : List.of("configuration", "data", "tmp")) {
          Files.createSymbolicLink(
              server.resolve(name), Files.createDirectory(scratch.resolve(name)));
        }
        System.out.printf(
            "warning: the disk of %s is nearly full, so writes may fail. WildFly unpacks in %s%n",
            server, other);
        return;
      }
    }
  }

  static boolean lacks(Path folder, long bytes) {
    // A file system that does not report its space has a total of 0.
    return folder.toFile().getUsableSpace() < bytes && folder.toFile().getTotalSpace() > 0;
  }

  /** Frees what a server that has ended took on the other file system. */
  static void delete(Path server) {
    Path link = server.resolve("scratch");
    try {
      // After a reboot, another user may have taken the name.
      if (Files.exists(link) && Files.getOwner(link).equals(Files.getOwner(server))) {
        Directories.delete(Files.readSymbolicLink(link));
      }
    } catch (IOException e) {
      System.out.println("Cannot delete the files in " + link + ": " + e);
    }
  }
}
