package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AppendCommandTest extends CommandFixture {
  @Test
  void equalLinesAreDistinctAndAGrownFileContinuesAtAnotherNode() throws IOException {
    parley("append s --finished", file("1\n1\n\n2")).expect(0, "Appended 3 entries to s");
    parley("append s", file("1\r\n1\r\n2\r\n")).expect(0, "Appended 0 entries to s; skipped 3");
    parley("append s --json", file("1\n1\n2\n1\n"), "--url", cluster.url("n2"))
        .expect(0, "\"appended\":1,\"skipped\":3");
    assertEquals("1\n1\n2\n1\n", payloads());
  }

  @Test
  void aChangedInputIsRefused() throws IOException {
    parley("append s", file("1\n2\n3\n")).expect(0);
    parley("append s", file("1\n9\n3\n4\n")).expect(2, "differs", "--new-file");
    parley("append s --source s:input", file("4\n5\n6\n")).expect(2, "differs", "--source");
    parley("append s --source s:input", file("1\n2\n")).expect(2, "shorter");
    parley("append s --key k", file("1\n2\n3\n")).expect(2, "differs");
    parley("append t --source", lastSource(), file("1\n2\n3\n"))
        .expect(6, "only 0 can be compared");
    parley("append s --source other", file("7\n")).expect(0);
    assertEquals("1\n2\n3\n7\n", payloads());
  }

  @Test
  void aCutLosesNeitherThePositionNorTheCheck() throws IOException {
    parley("streams set s --retention 1h").expect(0);
    cluster.next(
        "/batch",
        exchange -> {
          cluster.swallow(exchange);
          cluster.advance(Duration.ofDays(1));
        });
    parley("append s", file(numbers(1, 512))).expect(0, "Appended 512");
    assertEquals("", parley("tail --from-beginning").expect(0).out());
    parley("append s", file(numbers(1, 99) + numbers(101, 514))).expect(2, "differs");
    // What a node says that joined after the cut.
    cluster.next("/sources/s:input", json(200, "{'highWater':'0','highest':'0'}"));
    parley("append s", file(numbers(1, 513))).expect(0, "skipped 512");
    assertEquals("513\n", payloads());
  }

  @Test
  void anUncheckedLoadWarnsIfTheNodeMayNotKnowItsSource() {
    String command = "append s --text --unchecked --source ";
    assertFalse(piped("a\n", command + "p").expect(0).err().contains("twice"));
    var unknown =
        json(200, "{'highWater':'0','highest':'0','warningCodes':['source-may-be-unknown']}");
    cluster.next("/sources/q", unknown, unknown);
    piped("b\n", command + "q").expect(0, "Appended 1", "count twice", "without --unchecked");
  }

  @Test
  void aRunThatLostItsNodeIsContinued() throws IOException {
    Path file = file(numbers(1, 7));
    cluster.next("/batch", cluster::serve, cluster::swallow);
    parley("append s --batch 2 --retry 0s", file).expect(3, "up to line 2");
    parley("append s", file, "--url", cluster.url("n2")).expect(0, "skipped 4");
    assertEquals(numbers(1, 7), parley("tail --raw").out());
  }

  @Test
  void aPipeThatWaitsForNodesGoesOnAfterABatchOfRepeats() {
    String command = "append s --id-field id --batch 1 --nodes all";
    String first = "{\"id\":1}\n";
    String both = first + "{\"id\":2}\n";
    piped(first, command).expect(0);
    piped(both, command).expect(0, "Appended 1", "skipped 1");
    piped(both, command).expect(0, "skipped 2");
    cluster.next("/batch", problem(403, "forbidden", "no right"));
    piped(both, command).expect(7, "has all entries", "append/s/");
    cluster.split();
    piped(both, command).expect(7, "not confirmed");
    cluster.heal();
    piped(both, command + " --source till").expect(0, "skipped 2");
    assertEquals(both, payloads());
  }

  @Test
  void copiesOnBothSidesOfASplitAreDeliveredOnce() throws IOException {
    cluster.split();
    parley("append s --nodes all", file("1\n2\n")).expect(7, "not confirmed");
    parley("append s --nodes all", file("1\n2\n")).expect(7);
    parley("append s", file("1\n2\n3\n"), "--url", cluster.url("n2")).expect(0);
    cluster.heal();
    parley("append s --nodes all", file("1\n2\n3\n")).expect(0, "skipped 3");
    assertEquals("1\n2\n3\n", payloads());
  }

  @Test
  void aPipeIsRetriedButResumesOnlyWithASource() {
    cluster.next("/batch", problem(503, "replication", "busy"), cluster::serve, cluster::swallow);
    piped("a\nb\n", "append s --text --batch 1").expect(0, "Appended 2");
    piped("a\n", "append s --text").expect(0);
    piped("c\n", "append s - --text --source p").expect(0);
    piped("c\nd\n", "append s --text --source p").expect(0, "skipped 1");
    piped("x\nx\ne\n", "append s --text --source p --unchecked").expect(0, "skipped 2");
    assertEquals("a\nb\na\nc\nd\ne\n", payloads());
  }

  @Test
  void aConnectionThatTheServerClosedBeforeARequestIsNoFailure() {
    cluster.next("/batch", cluster::serve, exchange -> {});
    piped("1\n2\n", "append s --batch 1").expect(0, "Appended 2");
    assertEquals("1\n2\n", payloads());
  }

  @Test
  void linesAreSentBeforeTheCommandWaitsForMore() {
    List<String> seen = new ArrayList<>();
    InputStream waiting =
        new ByteArrayInputStream(new byte[0]) {
          @Override
          public synchronized int read(byte[] bytes, int offset, int length) {
            seen.add(payloads());
            return -1;
          }
        };
    Run.reading(
            new SequenceInputStream(new ByteArrayInputStream("12\n".getBytes(UTF_8)), waiting),
            environment(),
            false,
            "append",
            "s")
        .expect(0);
    assertEquals("12\n", seen.get(0));
  }

  @Test
  void aBadLineIsNamedAndCanBeFixed() throws IOException {
    for (String bad :
        List.of(
            "\"" + "x".repeat(300_000) + "\"",
            "x".repeat(1_100_000),
            "{a:1}",
            "1,\"key\":\"k\"",
            "1 2",
            "{",
            "\0")) {
      parley("append s", file("1\n\n2\n" + bad + "\n4\n")).expect(2, "error: line 4: ");
      assertEquals("1\n2\n", payloads());
    }
    parley("append s", file("1\n\n2\n3\n4\n")).expect(0, "skipped 2");
    assertEquals(numbers(1, 4), payloads());
  }

  @Test
  void batchesShrinkToTheNodesLimit() throws IOException {
    cluster.next("/batch", problem(413, "too-large", "too many lines"));
    parley("append s", file(numbers(1, 5))).expect(0, "Appended 5");
    assertEquals(numbers(1, 5), payloads());
  }

  @Test
  void encodingsAndLineEndsMakeNoDifference() throws IOException {
    Path file = file("tea\nZoë\n");
    parley("append s --text", file).expect(0);
    for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE")) {
      Files.writeString(file, "\uFEFFtea\r\nZoë\r", Charset.forName(encoding));
      parley("append s --text", file).expect(0, "skipped 2");
    }
    Files.writeString(file, "tea\r\nZoë\n", ISO_8859_1);
    parley("append s --text", file).expect(2, "line 2", "--encoding");
    parley("append s --text --encoding windows-1252", file).expect(0, "skipped 2");
    assertEquals("tea\nZoë\n", payloads());
  }

  @Test
  void keysComeFromAField() {
    piped(
            "{\"c\":{\"id\":12345678901234567890}}\n{\"c.id\":\"a b\"}\n{}\n",
            "append s --key-field c.id")
        .expect(2, "line 3: the key field \"c.id\" is missing");
    assertEquals("{\"c.id\":\"a b\"}\n", parley("tail --raw --key", "a b").out());
    parley("tail --json").expect(0, "\"key\":\"12345678901234567890\"");
  }

  @Test
  void wrongArgumentsAreNamed() {
    parley("append s", folder).expect(2, "got a folder");
    parley("append s", folder.resolve("none")).expect(2, "no such file");
    parley("append s --source p a b").expect(2, "--source");
    parley("append s --text --elements").expect(2, "--elements");
    parley("append s --growing --finished").expect(2, "--growing");
    parley("append a/b").expect(2, "a/b");
    parley("append s --text --key-field k").expect(2, "--key-field");
  }

  @Test
  void aPipeSaysWhereAnotherRunWouldDoubleIt() {
    cluster.next("/batch", cluster::swallow);
    piped("1\n2\n", "append s --retry 0s").expect(3, "may have stored the input up to line 2");
    piped("1\n{]\n", "append s").expect(2, "up to line 1", "send only the rest");
    piped("a,b\n1,2\n", "append s --csv").expect(0);
    piped("a,b\n1,2\n", "append s --csv").expect(6, "already has an equal row");
    assertEquals("", piped("a,b\n1,2\n", "append t --csv --source p").expect(0).err());
    assertEquals("", piped("a,b\n1,2\n", "append u --csv --row-ids").expect(0).err());
    assertEquals("", piped("1\n", "append s").expect(0).err());
  }
}
