package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Terminal;
import io.parley.client.EventLog;
import io.parley.client.Parley;
import io.parley.it.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class TailCommandTest extends CommandFixture {
  @Test
  void theSelectedEntriesArePrintedOldestFirst() {
    piped(numbers(1, 1100), "append a.b").expect(0);
    piped("null\n", "append c").expect(0);
    assertEquals(numbers(1091, 1100), parley("tail a.* --raw").out());

    assertEquals(numbers(1, 1100) + "null\n", parley("tail --raw --from 1d").out());
    assertEquals("", parley("tail --to 2001-01-01").expect(0).out());
    parley("tail --from yesterday").expect(2, "--from");
  }

  @Test
  void aCursorFileContinuesUntilRetentionOvertakesIt() {
    Path cursor = folder.resolve("cursor");
    parley("tail --cursor-file", cursor).expect(0);
    piped(numbers(1, 12), "append s").expect(0);
    assertEquals(numbers(1, 12), parley("tail --raw --cursor-file", cursor).expect(0).out());
    assertEquals(
        "", parley("tail --cursor-file", cursor, "--url", cluster.url("n2")).expect(0).out());
    piped(numbers(13, 257), "append s").expect(0);
    parley("streams set s --retention 1h").expect(0);
    cluster.advance(Duration.ofDays(1));
    String error = parley("tail --cursor-file", cursor).expect(6, "expired").err().strip();
    parley("tail --after", error.substring(error.lastIndexOf(' ') + 1)).expect(0, "(expired)");
  }

  @Test
  void aCursorStopsAtACorrectionUnlessItIsToldWhatToDo() {
    piped("1\n", "append s").expect(0);
    try (Parley client = Parley.at(URI.create(cluster.url("n1"))).login("test", "test").connect()) {
      EventLog stream = client.stream("s");
      stream.eventAt(stream.list("", 1).entries().get(0).id()).markVoid("wrong");
    }
    piped("2\n", "append s").expect(0);
    assertEquals("1\n2\n", payloads());
    Run stopped = resume("s --from-beginning").expect(6, "--skip-corrections");
    assertEquals("1\n", stopped.out());
    assertEquals("2\n", resume("s --skip-corrections").expect(0).out());
  }

  @Test
  void onlyTheTableNamesTheSiteOfAnEntry() {
    String page = "{'items':[{'json':1},{'json':2,'from':{'site':'berlin'}}],'next':'x'}";
    cluster.next("/log/feed", json(200, page), json(200, page));
    parley("tail --from-beginning").expect(0, "-  1\n", "-  (from berlin) 2\n");
    assertEquals("1\n2\n", payloads());
  }

  @Test
  void lostWritesAreReportedOnce() {
    String page = "{'items':[{'json':1}],'next':'x','more':%s,'lost':{'writes':2,'next':'y'}}";
    cluster.next("/log/feed", json(200, page.formatted(true)), json(200, page.formatted(false)));
    Run run = parley("tail --raw --from-beginning").expect(0, "has lost writes", "--after y");
    assertEquals("1\n1\n", run.out());
    assertEquals(1, run.err().lines().count());
  }

  @Test
  void followingOutlastsARestart() {
    piped("1\n", "append s").expect(0);
    cluster.next(
        "/log/feed",
        cluster::serve,
        cluster::swallow,
        json(404, "<html>"),
        problem(503, "replication", "starting"),
        json(200, "{'items':[{'json':2}],'next':'x'}"),
        problem(403, "forbidden", "no more"));
    assertEquals(
        "1\n2\n", parley("tail -f --raw --retry 0s").expect(3, "retrying", "no more").out());
  }

  @Test
  void controlCharactersReachOnlyRawOutputOffATerminal() {
    String text = "a\u001b[2J\u009b\n";
    piped(text, "append s --text").expect(0);
    assertEquals(text, payloads());
    typed("", "tail --raw").expect(0, "a<U+001B>[2J<U+009B>");
    parley("tail").expect(0, "a<U+001B>[2J<U+009B>");
    parley("tail --json").expect(0, "a\\u001b[2J\\u009b");
  }

  private Run resume(String options) {
    return parley("tail --raw " + options + " --cursor-file", folder.resolve("cursor"));
  }

  private String timeOf(int index) {
    String line = parley("tail --json --from-beginning").out().lines().toList().get(index);
    return Fields.parse(line).orElseThrow().text("timestamp");
  }

  @Test
  void onlyTheFirstRunDecidesWhereACursorBegins() {
    piped(numbers(1, 3), "append s").expect(0);
    assertEquals("2\n3\n", resume("s --from " + timeOf(1)).expect(0).out());
    int next = 4;
    for (String later : List.of("--from 0s", "--from 2999-01-01", "-n 1", "-n 0 --from 0s")) {
      piped(numbers(next, next + 1), "append s").expect(0);
      assertEquals(numbers(next, next + 1), resume("s " + later).expect(0).out(), later);
      next += 2;
    }
    resume("s --from 2001-01-01").expect(0, "for earlier entries, use another file");
  }

  @Test
  void aFirstRunThatFailsKeepsItsStartTime() {
    piped(numbers(1, 3), "append s").expect(0);
    String second = timeOf(1);
    cluster.next("/log/feed", problem(403, "forbidden", "not now"));
    resume("s --from " + second).expect(3);
    assertEquals("2\n3\n", resume("s --from 2999-01-01").expect(0).out());
  }

  @ParameterizedTest
  @CsvSource({"--from-beginning, 1", "-n 2, 2", "-n 9, 1", "-n 0, 4"})
  void aCursorStopsBeforeTheEndTime(String start, int first) {
    piped(numbers(1, 6), "append s").expect(0);
    assertEquals(numbers(first, 3), resume(start + " --to " + timeOf(3)).expect(0).out());
    assertEquals("", resume(start + " --to " + timeOf(1)).expect(0).out());
    assertEquals("4\n", resume(start + " --to " + timeOf(4)).expect(0).out());
    assertEquals("5\n6\n", resume(start).expect(0).out());
  }

  @Test
  void aCursorFileBelongsToOneFilter() {
    piped("1\n", "append a --key k").expect(0);
    assertEquals("1\n", resume("a b").expect(0).out());
    piped("2\n", "append b").expect(0);
    for (String other : List.of("a", "c", "a b c", "a b --key k", "-n 1")) {
      assertEquals("", resume(other).expect(2, "is the cursor for a b,").out());
    }
    resume("a b --after nonsense").expect(2);
    assertEquals("2\n", resume("b a a").expect(0).out());
  }

  @Test
  void anotherUserIsWarned() throws IOException {
    piped("1\n", "append s").expect(0);
    String login = "--password-file " + file("secret") + " --user ";
    assertEquals("", resume(login + "ann").expect(0).err());
    resume(login + "bob").expect(0, "another user saved");
  }

  @Test
  void aCursorWithoutItsFilterContinues() throws IOException {
    piped("1\n", "append s").expect(0);
    resume("s").expect(0);
    // The released command saved only the cursor.
    Files.delete(folder.resolve("cursor.filter"));
    piped("2\n", "append s").expect(0);
    String cursor = Files.readString(folder.resolve("cursor")).strip();
    assertEquals("2\n", parley("tail s --raw --after", cursor).expect(0).out());
    assertEquals("2\n", resume("s --from 2999-01-01").expect(0).out());
    resume("t").expect(2, "is the cursor for s,");
  }

  @Test
  void aFailedWriteMovesNoCursor() {
    piped(numbers(1, 3), "append s").expect(0);
    PrintStream closed = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    closed.close();
    Terminal terminal =
        new Terminal(InputStream.nullInputStream(), closed, closed, environment(), false);
    String cursor = folder.resolve("cursor").toString();
    assertEquals(2, Main.run(terminal, "tail", "--from-beginning", "--cursor-file", cursor));
    assertEquals(numbers(1, 3), resume("-n 0").expect(0).out());
  }

  @Test
  @Tag(Tier.FULL)
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  void aReaderThatLeavesEntriesInThePipeMovesNoCursor() throws Exception {
    piped(numbers(1, 3), "append s").expect(0);
    // The shell's read takes single bytes, so two lines stay in the pipe.
    assertEquals("1\nerror: the output is closed or full\n", throughPipe("read one; echo $one"));
    assertEquals(numbers(1, 3), throughPipe("cat"));
    assertEquals("", resume("-n 9").expect(0).out());
  }

  private String throughPipe(String reader) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh",
            "-c",
            "\"$0\" %s tail --raw --from-beginning --cursor-file cursor | (%s)"
                .formatted(Main.class.getName(), reader),
            Path.of(System.getProperty("java.home"), "bin", "java").toString());
    shell.environment().clear();
    shell.environment().putAll(environment());
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = shell.directory(folder.toFile()).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }
}
