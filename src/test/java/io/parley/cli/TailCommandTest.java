package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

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
}
