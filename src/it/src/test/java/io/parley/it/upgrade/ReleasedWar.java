package io.parley.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.server.Server;
import io.parley.it.support.Eventually;
import io.parley.released.Folders;
import io.parley.released.LibraryJar;
import io.parley.released.Released;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/** Builds a released WAR or distribution from the Git history, unless it is in the user's cache. */
public final class ReleasedWar {
  private static final String WAR = "parley.war";
  private static final List<String> KEPT =
      List.of(WAR, "parley-cli.jar", "parley-client.jar", "parley-testing.jar");

  private ReleasedWar() {}

  public static Path of(Released release) throws IOException, InterruptedException {
    return file(release, WAR);
  }

  /** Returns a jar of the newest release. The testing jar is too large to be among its files. */
  public static Path jar(LibraryJar jar) throws IOException, InterruptedException {
    return jar == LibraryJar.TESTING
        ? file(Released.newest(), jar.fileName())
        : Released.newest().file(jar.fileName());
  }

  /** Returns the WAR, or one of the release's jars. */
  public static Path file(Released release, String name) throws IOException, InterruptedException {
    Path file = release.cache().resolve(name);
    if (Files.notExists(file)) {
      Path folder = buildFolder(release);
      // The bill of materials takes much time.
      Path built = build(release, folder, "-Dcyclonedx.skip");
      for (String kept : KEPT) {
        keep(built.resolve(kept), release.cache());
      }
      Server.delete(folder);
    }
    return file;
  }

  /**
   * Returns the distribution's archive. {@code it.released.distribution} can name the one of the
   * release that {@code parley.released} chooses.
   */
  public static Path distribution(Released release) throws IOException, InterruptedException {
    String given = System.getProperty("it.released.distribution");
    if (given != null) {
      assertEquals(
          release.commit(),
          System.getProperty("parley.released"),
          "-Dparley.released must name the release of " + given);
      return Path.of(given).toAbsolutePath();
    }
    Path file = release.cache().resolve("parley.tar.gz");
    if (Files.notExists(file)) {
      Path folder = buildFolder(release);
      try (var built =
          Files.newDirectoryStream(build(release, folder, "-Pdist"), "parley-*.tar.gz")) {
        keep(
            Files.move(built.iterator().next(), folder.resolve(file.getFileName())),
            release.cache());
      }
      Server.delete(folder);
    }
    return file;
  }

  private static Path buildFolder(Released release) throws IOException {
    Path builds = Files.createDirectories(Path.of("target", "released").toAbsolutePath());
    return Files.createTempDirectory(builds, release + "-");
  }

  /** Returns the build's target folder. */
  private static Path build(Released release, Path folder, String... options)
      throws IOException, InterruptedException {
    Path log = folder.resolve("build.log");
    Path archive = folder.resolve("sources.zip");
    int status =
        run(Path.of("."), log, "git", "archive", "-o", archive.toString(), release.commit());
    assertEquals(
        0, status, "this test needs a clone with commit " + release + ": " + Files.readString(log));
    Path sources = folder.resolve("sources");
    Folders.unpack(archive, sources);
    // Newer JDKs have warnings that the release did not know.
    Path pom = sources.resolve("pom.xml");
    Files.writeString(pom, Files.readString(pom).replace("<arg>-Werror</arg>", ""));
    String maven = OS.WINDOWS.isCurrentOs() ? "mvn.cmd" : "mvn";
    List<String> build = new ArrayList<>();
    build.add(Path.of(System.getProperty("it.maven.home"), "bin", maven).toString());
    // The linters change no class, and take much time.
    build.addAll(List.of("-B", "-Dmaven.test.skip", "-Dcompiler.checks=-proc:none", "package"));
    build.addAll(List.of(options));
    assertEquals(0, run(sources, log, build.toArray(String[]::new)), "see " + log);
    return sources.resolve("target");
  }

  /** A file gets its name only when it is complete, because other builds may be using the cache. */
  private static void keep(Path file, Path cache) throws IOException {
    Path part = Files.createTempFile(Files.createDirectories(cache), null, ".part");
    try {
      Files.write(part, Files.readAllBytes(file), StandardOpenOption.SYNC);
      Files.move(part, cache.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Returns the exit code of a program. */
  public static int run(Path directory, Path output, String... command)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      // A distribution's build can outlast the usual deadline on a busy machine.
      return process.waitFor(3L * Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES)
          ? process.exitValue()
          : -1;
    } finally {
      process.destroyForcibly();
    }
  }
}
