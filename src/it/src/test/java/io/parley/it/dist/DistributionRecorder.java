package io.parley.it.dist;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.released.Released;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Saves the newest release's {@link SampleFolder} if it is missing. It is a tool and in no tier.
 * {@code -Dit.distribution=FILE} names that release's distribution.
 */
@NullMarked
class DistributionRecorder {
  @Test
  void dataFolder(@TempDir Path folder) throws Exception {
    Released release = Released.newest();
    if (Files.exists(release.file(SampleFolder.ARCHIVE))) {
      return;
    }
    Path packed = Path.of(System.getProperty("it.distribution", "")).toAbsolutePath();
    assertTrue(Files.isRegularFile(packed), "-Dit.distribution: want the file of " + release);
    try (Host host = new Host(folder)) {
      host.run(
          "mkdir old; tar -C old --strip-components=1 -xf \"$1\"; ln -s ../old/bin/parley ../old/bin/parley-server tools",
          packed);
      new SampleFolder(host, release).record();
    }
  }
}
