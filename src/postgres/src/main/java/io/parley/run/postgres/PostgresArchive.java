package io.parley.run.postgres;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/** PostgreSQL's packed programs for one platform. The POM puts this machine's on the class path. */
final class PostgresArchive {
  private final URL location;

  private PostgresArchive(URL location) {
    this.location = location;
  }

  /**
   * Finds the archive for this machine.
   *
   * @throws UnsupportedOperationException if there is none
   */
  static PostgresArchive find() {
    return named(
        name(
            System.getProperty("os.name"),
            System.getProperty("os.arch"),
            Files.exists(Path.of("/etc/alpine-release"))));
  }

  static String name(String system, String processor, boolean alpine) {
    String platform = (alpine ? "Alpine" : system) + " on " + processor;
    return switch (platform) {
      case "Linux on amd64" -> "postgres-linux-x86_64.txz";
      case "Linux on aarch64" -> "postgres-linux-arm_64.txz";
      case "Alpine on amd64" -> "postgres-linux-x86_64-alpine_linux.txz";
      // Despite its name, this archive has universal binaries, which need no Rosetta.
      case "Mac OS X on x86_64", "Mac OS X on aarch64" -> "postgres-darwin-x86_64.txz";
      default ->
          throw new UnsupportedOperationException(
              "A local PostgreSQL is not available for "
                  + platform
                  + ". It needs macOS, Linux on x86-64, or Linux with glibc on ARM64."
                  + " On Windows, use WSL 2");
    };
  }

  static PostgresArchive named(String name) {
    URL location = PostgresArchive.class.getResource("/" + name);
    if (location == null) {
      throw new UnsupportedOperationException(
          name + " is not on the class path; see postgresql.platform in pom.xml");
    }
    return new PostgresArchive(location);
  }

  void unpack(Path folder) throws IOException {
    Path to = folder.toRealPath();
    try (InputStream packed = location.openStream()) {
      var tar = new TarArchiveInputStream(new XZInputStream(new BufferedInputStream(packed)));
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path path = to.resolve(entry.getName()).normalize();
        if (!path.startsWith(to)) {
          throw new IOException("entry: got " + entry.getName() + ", want one inside the archive");
        }
        if (entry.isDirectory()) {
          Files.createDirectories(path);
          continue;
        }
        Files.createDirectories(path.getParent());
        if (entry.isSymbolicLink()) {
          Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
        } else {
          Files.copy(tar, path);
          if ((entry.getMode() & 0100) != 0 && !path.toFile().setExecutable(true)) {
            throw new IOException("not made executable: " + path);
          }
        }
      }
    }
  }
}
