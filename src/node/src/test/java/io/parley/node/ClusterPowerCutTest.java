package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes lose power together. {@link PowerCuts} runs them, in a JVM with its own disk. */
@Tag(Tier.FULL)
class ClusterPowerCutTest {
  @TempDir private Path folder;

  @Test
  void withDefaultSettingsEveryAcknowledgedWriteSurvives() throws Exception {
    String output = run(Math.max(3, Trials.of(6)), List.of());
    assertTrue(output.contains(PowerCuts.WHOLE), output);
  }

  @Test
  void withoutTheSyncTheSameCheckFindsALoss() throws Exception {
    String output = run(10, List.of("-Dparley.db.sync=false"));
    assertTrue(output.contains(PowerCuts.LOST), output);
  }

  private String run(int cuts, List<String> options) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(
        List.of(
            "-Xmx768m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Djava.nio.file.spi.DefaultFileSystemProvider=" + CuttableDisk.class.getName(),
            "-cp",
            System.getProperty("java.class.path"),
            PowerCuts.class.getName(),
            folder.toString(),
            Integer.toString(cuts),
            Long.toString(new Random().nextLong())));
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES);
    } finally {
      process.destroyForcibly();
    }
    int status = process.waitFor();
    String text = Files.readString(output);
    assertEquals(0, status, text);
    return text;
  }
}
