package io.parley.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code parley append} with CSV and CloudEvents, against a real node. */
@NullMarked
@Tag(Tier.DEFAULT)
class FilesIT extends ApiTest {
  private final String stream = "files" + UUID.randomUUID();
  @TempDir Path folder;

  private Map<String, String> environment() {
    return Map.of(
        "PARLEY_URL",
        server.url(),
        "PARLEY_USER",
        Admin.NAME,
        "PARLEY_PASSWORD_FILE",
        Admin.file().toString());
  }

  private Run parley(Object... arguments) {
    return Run.in(environment(), false, arguments);
  }

  private Run sendEvents(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    return parley("append", stream, file, "--cloudevents", "--nodes", "1");
  }

  private static String event(String id, int data) {
    return "{'specversion':'1.0','source':'/shop','id':'%s','type':'sale','partitionkey':'ann','data':%s}"
        .formatted(id, data)
        .replace('\'', '"');
  }

  @Test
  void anEventCountsOnceInWhateverFile() throws IOException {
    String lines = event("a", 1) + "\n" + event("b", 2) + "\n";
    sendEvents("first", lines).expect(0, "Appended 2 entries");
    sendEvents("first", lines).expect(0, "Appended 0 entries", "skipped 2");
    sendEvents("array", "[" + event("b", 2) + ",\n" + event("c", 3) + "]")
        .expect(0, "Appended 1 entry", "skipped 1");
    sendEvents("conflict", event("d", 4) + "\n" + event("a", 9) + "\n")
        .expect(6, "up to line 1", "error: line 2: ");
    sendEvents("invalid", "\n" + event("", 5) + "\n").expect(2, "error: line 2: id: ");
    assertEquals(
        lines + event("c", 3) + "\n" + event("d", 4) + "\n",
        parley("tail", stream, "--from-beginning", "--raw", "--key", "ann").expect(0).out());
  }

  /** Other tests have the CSV library on their own class path. */
  @Test
  void theJarReadsCsv() throws Exception {
    Path jar =
        Path.of(System.getProperty("it.war", "target/parley.war")).resolveSibling("parley-cli.jar");
    Path table = Files.writeString(folder.resolve("sales.csv"), "id;amount\n007;1.234,50\n");
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-jar",
            jar.toString(),
            "append",
            stream,
            table.toString(),
            "--decimal-comma=amount",
            "--id-field=id");
    command.environment().putAll(environment());
    Process process = command.redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertTrue(process.waitFor(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES), "it ended");
    assertEquals(0, process.exitValue(), printed);
    assertEquals(
        "{\"id\":\"007\",\"amount\":\"1234.50\"}\n",
        parley("tail", stream, "--from-beginning", "--raw").expect(0).out());
  }
}
