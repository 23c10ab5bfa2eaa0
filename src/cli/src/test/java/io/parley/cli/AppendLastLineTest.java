package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file may end in the middle of a line. */
@NullMarked
class AppendLastLineTest extends FilesFixture {
  @ParameterizedTest
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          append s --text            | UTF-8  | é 1~é 25~3    | é 1~é 25~3~
          append s --text --source p | UTF-16 | ab~c          | ab~c~
          append s                   | UTF-8  | 1.5~{"n":2}~30 | 1.5~{"n":2}~30~
          append s --elements        | UTF-8  | [12,~"a,b"]   | 12~"a,b"~
          """)
  void aRunAfterEveryByteGivesEachLineOnce(
      String command, String encoding, String text, String wanted) throws IOException {
    Path log = folder.resolve("log");
    try (OutputStream writer = Files.newOutputStream(log)) {
      for (byte next : text.replace("~", "\r\n").getBytes(Charset.forName(encoding))) {
        writer.write(next);
        parley(command, aged(log)).expect(0);
      }
    }
    parley(command, log).expect(0);
    parley(command, log).expect(0, "Appended 0");
    assertEquals(wanted.replace('~', '\n'), payloads());
  }

  @Test
  void aLineThatIsLeftIsReported() throws IOException {
    parley("append s --text --growing --json", write("log", "paid 1\npaid 2"))
        .expect(0, "line 2 is still being written", "\"incomplete\":true");
    parley("append s --text --growing", extend("log", "50\n")).expect(0, "Appended 1");
    piped("3\n4", "append s --source p --growing").expect(0, "Appended 1");
    piped("3\n45", "append s --source p").expect(0, "Appended 1");
    assertEquals("paid 1\npaid 250\n3\n45\n", payloads());
  }

  @Test
  void aFileThatChangesWhileTheCommandWaitsIsNotFinished() throws Exception {
    Path log = Files.writeString(folder.resolve("log"), "paid 1\npaid 2");
    // A time in the future counts as now, however slow the test is.
    Files.setLastModifiedTime(log, FileTime.from(Instant.now().plus(Duration.ofDays(1))));
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    Callable<Path> touch =
        () -> Files.setLastModifiedTime(log, FileTime.from(Instant.now().plusSeconds(3600)));
    cluster.next(
        "/batch",
        exchange -> {
          cluster.serve(exchange);
          for (int tenths = 1; tenths < 100; tenths++) {
            var _ = writer.schedule(touch, 100L * tenths, TimeUnit.MILLISECONDS);
          }
        });
    try {
      parley("append s --text", log).expect(0, "Appended 1", "line 2 is still being written");
    } finally {
      writer.shutdownNow();
    }
    assertTrue(writer.awaitTermination(1, TimeUnit.MINUTES));
    parley("append s --text", extend("log", "50")).expect(0, "Appended 1");
    assertEquals("paid 1\npaid 250\n", payloads());
  }

  @Test
  void aFinishedFileGivesItsLastLine() throws IOException {
    Path log = write("log", "1\n2");
    parley("append s", log).expect(0, "Appended 2");
    parley("append s --growing", log).expect(0, "skipped 2");
    try (OutputStream writer = Files.newOutputStream(log, APPEND)) {
      writer.write("\n3".getBytes(UTF_8));
      parley("append s --finished", log).expect(0, "Appended 1");
    }
    parley("append s", extend("log", "\n{")).expect(2, "line 4");
    assertEquals("1\n2\n3\n", payloads());
  }

  @Test
  void aLineThatWasTakenTooEarlyIsCompleted() throws IOException {
    appendAsReleased("log", "'text':'paid 1'", "'text':'paid 2'");
    Path log = write("log", "paid 1\npaid 250\npaid 3");
    parley("append s --text", log).expect(0, "line 2 was appended before it was whole");
    parley("append s --text --growing", extend("log", "0")).expect(0, "Appended 0");
    for (String printed : List.of("line 3 was appended before", "Appended 1 entry")) {
      parley("append s --text", extend("log", "0\n")).expect(0, printed);
    }
    parley("append s --text", write("copy", "paid 1\npaid 2")).expect(0, "Appended 0");
    assertEquals("paid 1\npaid 2\npaid 250\npaid 3\npaid 300\n0\n", payloads());
  }
}
