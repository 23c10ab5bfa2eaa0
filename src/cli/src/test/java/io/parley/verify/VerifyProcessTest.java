package io.parley.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Modules;
import io.parley.checkpoint.ProofJson;
import io.parley.checkpoint.Submissions;
import io.parley.it.support.Eventually;
import jakarta.json.spi.JsonProvider;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.eclipse.parsson.JsonProviderImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command in a process of its own, with a small heap. */
class VerifyProcessTest {
  private static final int STATE_BYTES = 48 << 20;

  @TempDir Path directory;

  @Test
  void aStateLargerThanTheHeapIsChecked() throws Exception {
    Submissions of = Submissions.of("real", List.of(STATE_BYTES, 10));
    Path proof = directory.resolve("proof.json");
    Files.writeString(proof, ProofJson.write(of.proof("n1", 5)));
    Path state = Files.write(directory.resolve("state"), of.state("n1"));
    Path other = Files.write(directory.resolve("other"), of.state("n2"));

    assertEquals(0, run(of.root().hex(), proof, state));
    assertTrue(output().startsWith("proved: the state, 50331648 bytes, of node n1 "), output());
    assertEquals(1, run(of.root().hex(), proof, other));
    assertTrue(output().startsWith("does not match: bytes of the state: got 10, "), output());
    assertEquals(2, run(of.root().hex(), state, state));
  }

  private int run(String root, Path proof, Path state) throws Exception {

    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-cp",
                String.join(
                    File.pathSeparator,
                    Modules.classPath(),
                    jarOf(JsonProviderImpl.class),
                    jarOf(JsonProvider.class)),
                Verify.class.getName(),
                "--root",
                root,
                "--proof",
                proof.toString(),
                "--state",
                state.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    try {
      assertTrue(
          process.waitFor(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS), "still running");
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  private static String jarOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("output"), StandardCharsets.UTF_8);
  }
}
