package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Program;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates clients from the API description, and runs the examples of their manual. */
@Tag(Tier.FULL)
class GeneratedClientsIT extends ApiTest {
  private static final Path MANUAL = Path.of("src/docs/guides/generated-clients.md");
  private static final Path DESCRIPTION =
      Path.of("src/server/src/main/resources/META-INF/openapi.yaml").toAbsolutePath();
  private static final Path GENERATOR =
      Path.of("target/tools/openapi-generator-cli.jar").toAbsolutePath();
  private static final String TSC =
      Path.of(".ci/linters/node_modules/.bin/tsc").toAbsolutePath().toString();

  @TempDir private Path folder;
  private final String name = "generated-" + UUID.randomUUID();

  /** The Python on the path may have other libraries than the system's. */
  @ParameterizedTest
  @ValueSource(strings = {"python3", "/usr/bin/python3"})
  void pythonAppendsBatchesAndUsesARegister(String python) throws Exception {
    assumeTrue(
        Program.works(python, "-c", "import dateutil, pydantic, urllib3"),
        "needs " + python + " with dateutil, pydantic and urllib3");
    boolean pydantic2 = Program.works(python, "-c", "from pydantic import validate_call");
    generate(pydantic2 ? "python" : "python-pydantic-v1", ".");
    if (!pydantic2) {
      correctEnums();
    }
    saveExample("python", "example.py");
    assertExampleWorks(python, "-W", "ignore", "example.py");
  }

  @Test
  void typeScriptAppendsBatchesAndUsesARegister() throws Exception {
    assumeTrue(Program.works(TSC, "--version"), "needs Node.js, and tsc, which .ci/lint installs");
    generate("typescript-fetch", "parley");
    saveExample("typescript", "example.ts");
    Program.output(
        folder, TSC, "--strict", "--target", "es2022", "--module", "commonjs", "example.ts");
    assertExampleWorks("node", "--no-warnings", "example.js");
  }

  /** Runs the manual's command for the older generator. */
  private void correctEnums() throws Exception {
    String command =
        Files.readAllLines(MANUAL).stream()
            .filter(line -> line.startsWith("    sed "))
            .findFirst()
            .orElseThrow();
    Program.output(folder, "sh", "-c", command);
  }

  private void generate(String generator, String output) throws Exception {
    assumeTrue(Files.exists(GENERATOR), "needs " + GENERATOR + ", which .ci/full installs");
    Program.output(
        folder,
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-jar",
        GENERATOR.toString(),
        "generate",
        "--input-spec=" + DESCRIPTION,
        "--generator-name=" + generator,
        "--output=" + output,
        "--package-name=parley",
        // Pydantic 1 reserves this name.
        "--parameter-name-mappings=register=register_name");
  }

  /** The copy asks for more nodes than there are, so that the client must read the body of 202. */
  private void saveExample(String language, String file) throws IOException {
    String example = Files.readString(MANUAL).split("```" + language, 2)[1].split("```", 2)[0];
    Files.writeString(
        folder.resolve(file),
        example
            .replace("http://127.0.0.1:8080", server.url())
            .replace("visits", name)
            .replace("motd", name)
            .replace("payments", name)
            .replace("majority", "2")
            .replace("PASSWORD", Admin.password()));
  }

  private void assertExampleWorks(String... command) throws Exception {
    long before = entries();
    assertLinesMatch(
        List.of("\\{\"order\": ?7}", "201 200", "202 12", "good morning", "Müller"),
        Program.output(folder, command).lines().toList());
    assertEquals(before + 4, entries());
    assertEquals("2", api.get("/counters/" + name).is(200).json().getString("value"));
    assertEquals("good morning", api.get("/registers/" + name).is(200).text());
  }
}
