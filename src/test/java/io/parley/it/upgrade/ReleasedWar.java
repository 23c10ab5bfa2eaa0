package io.parley.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import io.parley.it.server.Server;
import io.parley.it.support.Eventually;
import io.parley.released.Folders;
import io.parley.released.Released;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Builds the WAR of a released commit from the Git history, once for each build folder. */
final class ReleasedWar {
  private ReleasedWar() {}

  /** Returns the WAR. Aborts the test if this checkout does not have the commit. */
  static Path of(Released release) throws IOException, InterruptedException {
    Path folder = Path.of("target", "released", release.commit()).toAbsolutePath();
    Path war = folder.resolve("parley.war");
    if (Files.exists(war)) {
      return war;
    }
    Server.delete(folder);
    Path log = Files.createDirectories(folder).resolve("build.log");
    Path archive = folder.resolve("sources.zip");
    String needs = "building " + release + " needs Git and a clone with that commit: ";
    try {
      if (run(Path.of("."), log, "git", "archive", "-o", archive.toString(), release.commit())
          != 0) {
        abort(needs + Files.readString(log));
      }
    } catch (IOException e) {
      abort(needs + e.getMessage());
    }
    Path sources = folder.resolve("sources");
    Folders.unpack(archive, sources);
    String maven = Path.of(System.getProperty("it.maven.home"), "bin", "mvn").toString();
    // The linters and the bill of materials change no class, and would take most of the time.
    String[] build = {
      maven,
      "-B",
      "-Dmaven.test.skip",
      "-Dcompiler.checks=-proc:none",
      "-Dcyclonedx.skip",
      "package"
    };
    assertEquals(0, run(sources, log, build), "see " + log);
    return Files.move(sources.resolve("target/parley.war"), war);
  }

  /** Returns a jar of the same build. */
  static Path jar(Released release, String name) throws IOException, InterruptedException {
    return of(release).resolveSibling("sources/target").resolve(name);
  }

  /** Returns the exit code of a program. */
  static int run(Path directory, Path output, String... command)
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
