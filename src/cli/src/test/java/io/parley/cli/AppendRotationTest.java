package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files are recognised by their content. */
@NullMarked
class AppendRotationTest extends FilesFixture {
  private Path rotated() {
    return folder.resolve("app.log.1");
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0, false", "1, true", "1, false", "40, true", "40, false"})
  void aRotationGivesEachLineOnce(int headerLines, boolean oldFirst) throws IOException {
    String header = numbers(101, 100 + headerLines);
    Path log = write("app.log", header + "1\n2\n");
    parley("append s", log).expect(0);
    Files.move(extend("app.log", "3\n"), rotated());
    write("app.log", header + "4\n");
    Object[] both = oldFirst ? new Object[] {rotated(), log} : new Object[] {log, rotated()};
    parley("append s", both).expect(0, "app.log.1: Appended 1 entry", "source \"s:app.log#2\"");
    extend("app.log", "5\n");
    parley("append s", both).expect(0, "app.log.1: Appended 0", "app.log: Appended 1");
    String rest = oldFirst ? "3\n" + header + "4\n5\n" : header + "4\n3\n5\n";
    assertEquals(header + "1\n2\n" + rest, payloads());
  }

  @Test
  void aFileIsCopiedTruncatedAndCompressed() throws IOException {
    Path log = write("app.log", numbers(1, 100));
    parley("append s", log).expect(0);
    Files.copy(extend("app.log", "101\n"), rotated());
    parley("append s", write("app.log", "")).expect(0, "Appended 0");
    // The writer goes on at its old offset.
    parley("append s", rotated(), write("app.log", "\0".repeat(300) + "102\n")).expect(0);
    Path packed = folder.resolve("app.log.2.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      out.write("102\n103".getBytes(UTF_8));
    }
    parley("append s", packed, rotated(), write("app.log", "104\n")).expect(0);
    parley("append s --json", extend("app.log", "105\n"), "--url", cluster.url("n2"))
        .expect(0, "\"appended\":1,\"skipped\":1,\"source\":\"" + lastSource());
    assertEquals(numbers(1, 105), payloads());
  }

  @Test
  void aFileWithOnlyItsHeaderWaitsUntilItDiffers() throws IOException {
    parley("append s --text", write("a", "id\n1\n")).expect(0);
    parley("append s --text", write("b", "id\n")).expect(0, "Appended 0", "--new-file");
    parley("append s --text", extend("b", "2\n")).expect(0, "Appended 2");
    parley("append s --text --new-file", write("c", "id\n")).expect(0, "Appended 1");
    parley("append s --text", extend("a", "3\n"), extend("c", "4\n"), folder.resolve("b"))
        .expect(0);
    assertEquals("id\n1\nid\n2\nid\n3\n4\n", payloads());
  }

  @Test
  void aShorterCopyAddsNothing() throws IOException {
    parley("append s", write("log", numbers(1, 100))).expect(0);
    parley("append s", write("log", numbers(1, 300))).expect(0);
    for (int lines : List.of(1, 3, 63, 100, 128)) {
      parley("append s --nodes all", write("copy", numbers(1, lines)))
          .expect(0, "Appended 0", "skipped " + lines);
    }
    parley("append s", write("copy", numbers(1, 200))).expect(2, "it is shorter");
    parley("append s", extend("log", "301\n")).expect(0, "skipped 300");
    assertEquals(numbers(1, 301), payloads());
  }

  @Test
  void anEditedFileIsRefusedAndHoldsUpNoOther() throws IOException {
    parley("append s", write("log", numbers(1, 100))).expect(0);
    Path edited = write("log", numbers(1, 80) + numbers(82, 101));
    parley("append s", edited, folder.resolve("none"), write("other", "0\n"))
        .expect(2, "log: the file looks like", "no such file", "other: Appended 1");
    parley("append s --new-file", edited).expect(0, "Appended 100");
    parley("append s --new-file", edited).expect(0, "Appended 0");
  }

  @Test
  void equalFilesWithOtherKeysOrSourcesAreDistinct() throws IOException {
    parley("append s --source till-1", write("a", "1\n")).expect(0, "Appended 1");
    parley("append s --key b", write("b", "1\n")).expect(0, "Appended 1");
    parley("append s --key c", write("c", "1\n")).expect(0, "Appended 1");
    parley("append s", write("d", "1\n")).expect(0, "Appended 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReleasedCommandsRegistersContinue(boolean oldFirst) throws IOException {
    appendAsReleased("app.log", "'text':'1'", "'text':'2'");
    appendAsReleased("other", "'json':{'n':7}");
    Path old = write("app.log.1", "1\n2\n3\n");
    Path log = write("app.log", "1\n4\n");
    for (Path one : oldFirst ? List.of(old, log, old) : List.of(log, old, log)) {
      parley("append s --text", one).expect(0);
    }
    parley("append s --json", write("other", "{\"n\":7}\n8\n")).expect(0, "\"source\":\"s:other\"");
    assertEquals("1\n2\n{\"n\":7}\n" + (oldFirst ? "3\n1\n4\n" : "1\n4\n3\n") + "8\n", payloads());
  }

  @Test
  void aFileWhoseRegisterWasDeletedIsNotAppendedAgain() throws IOException {
    Path log = write("log", "1\n2\n");
    parley("append s", log).expect(0);
    cluster.batch("{'op':'delete','name':'%s'}".formatted(register(lastSource())));
    parley("append s", log).expect(6, "only 0 can be compared");
    assertEquals("1\n2\n", payloads());
  }

  /** Headquarters and sinks keep what a restore takes, and tell rows apart by their identities. */
  @ParameterizedTest
  @CsvSource({"0, renamed", "1, sales", "40, sales"})
  void aRestoreChangesNoRowsIdentity(int headerLines, String laterName) throws IOException {
    String day = numbers(1, headerLines) + "{\"day\":\"2027-01-0%s\"}\n";
    String first = load("sales", day.formatted(1));
    String second = load("sales", day.formatted(2));
    stop();
    start();
    assertEquals(first, load("sales", day.formatted(1)), "the state of the backup");
    assertNotEquals(second, load("sales", day.formatted(3)));
    assertEquals(second, load(laterName, day.formatted(2) + "7\n"));
    parley("append s --unchecked", write("sales", day.formatted(1))).expect(0, "Appended 0");
    piped(day.formatted(3), "append s --source s:sales#2").expect(0, "Appended 0");
  }

  private String load(String name, String text) throws IOException {
    parley("append s", write(name, text)).expect(0);
    return lastSource();
  }
}
