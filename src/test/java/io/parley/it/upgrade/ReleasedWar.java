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
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/** Builds the WAR of a released commit from the Git history, unless it is in the user's cache. */
public final class ReleasedWar {
  private static final String WAR = "parley.war";
  private static final List<String> JARS = List.of("parley-cli.jar", "parley-client.jar");

  private ReleasedWar() {}

  public static Path of(Released release) throws IOException, InterruptedException {
    return file(release, WAR);
  }

  /**
   * Returns a stored jar, or builds it if the release {@linkplain Released#withBuiltJars has none}.
   */
  public static Path jar(Released release, LibraryJar jar)
      throws IOException, InterruptedException {
    return Released.withBuiltJars().contains(release)
        ? file(release, jar.fileName())
        : release.file(jar.fileName());
  }

  /** Returns the WAR, or the jar of the release's command line or client. */
  public static Path file(Released release, String name) throws IOException, InterruptedException {
    Path file = release.cache().resolve(name);
    if (Files.notExists(file)) {
      Path builds = Files.createDirectories(Path.of("target", "released").toAbsolutePath());
      Path folder = Files.createTempDirectory(builds, release + "-");
      Path built = build(release, folder);
      keep(built.resolve(WAR), release.cache());
      if (Released.withCommandLine().contains(release)) {
        for (String jar : JARS) {
          keep(built.resolve(jar), release.cache());
        }
      }
      if (Released.withBuiltJars().contains(release)) {
        for (LibraryJar jar : List.of(LibraryJar.CORE, LibraryJar.TESTING)) {
          keep(built.resolve(jar.fileName()), release.cache());
        }
      }
      Server.delete(folder);
    }
    return file;
  }

  /** Returns the build's target folder. */
  private static Path build(Released release, Path folder)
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
    // The linters, the Javadoc and the bill of materials change no class, and take much time.
    String[] build = {
      Path.of(System.getProperty("it.maven.home"), "bin", maven).toString(),
      "-B",
      "-Dmaven.test.skip",
      "-Dcompiler.checks=-proc:none",
      "-Dcyclonedx.skip",
      // The testing jar is one of the extras.
      "-Dextras.skip=" + !Released.withBuiltJars().contains(release),
      "package"
    };
    assertEquals(0, run(sources, log, build), "see " + log);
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
      return process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES)
          ? process.exitValue()
          : -1;
    } finally {
      process.destroyForcibly();
    }
  }
}
