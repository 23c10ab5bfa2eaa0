package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AppendGzipTest extends FilesFixture {
  static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  /** Breaks off right after the text. */
  private static byte[] truncated(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes, true)) {
      out.write(text.getBytes(UTF_8));
      out.flush();
      return bytes.toByteArray();
    }
  }

  private static byte[] joined(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private Path packed(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("input"), bytes);
  }

  private Run pipe(InputStream in, String command) {
    return Run.reading(in, environment(), false, (Object) command.split(" ", -1));
  }

  private Run pipe(byte[] bytes, String command) {
    return pipe(new ByteArrayInputStream(bytes), command);
  }

  @Test
  void aPipeIsRecognisedInEachFormat() throws IOException {
    pipe(gzip("1\n"), "append s").expect(0);
    pipe(gzip("two"), "append s --text").expect(0);
    pipe(gzip("[3]"), "append s --elements").expect(0);
    pipe(gzip("a,b\n4,5\n"), "append s --csv").expect(0);
    pipe(gzip(""), "append s").expect(0, "Appended 0");
    assertEquals("1\ntwo\n3\n{\"a\":\"4\",\"b\":\"5\"}\n", payloads());
  }

  @Test
  void aPauseBetweenMembersIsNotTheEnd() throws IOException {
    InputStream members =
        new SequenceInputStream(
            new ByteArrayInputStream(gzip("1\n2")),
            new ByteArrayInputStream(joined(gzip("0\n3\n"), new byte[40])));
    pipe(members, "append s").expect(0);
    assertEquals("1\n20\n3\n", payloads());
  }

  @Test
  void aTruncatedFileGivesItsWholeLinesOnlyIfItIsGrowing() throws IOException {
    parley("append s", packed(truncated(numbers(1, 3000) + "30")))
        .expect(2, "Nothing was appended", "--growing", "line 3001: the gzip data is truncated");
    assertEquals("", payloads());
    parley("append s --growing", folder.resolve("input"))
        .expect(0, "Appended 3,000 entries", "still being written");
    parley("append s", packed(gzip(numbers(1, 3001)))).expect(0, "Appended 1 entry");
    assertEquals(numbers(1, 3001), payloads());
  }

  @Test
  void truncationIsNamedInEachFormat() throws IOException {
    pipe(truncated("a,b\n1,2\n3,4"), "append s --csv")
        .expect(2, "up to line 2", "line 3: the gzip");
    parley("append s --csv", packed(truncated("a,b\n5,6\n"))).expect(2, "line 3: the gzip");
    pipe(truncated("[7,8"), "append s --elements").expect(2, "element 2: the gzip");
    pipe(truncated("[9]"), "append s --elements").expect(2, "element 2: the gzip");
    pipe(truncated("a"), "append s --text").expect(2, "line 1: the gzip", "Nothing was appended");
    assertEquals("{\"a\":\"1\",\"b\":\"2\"}\n7\n9\n", payloads());
  }

  @Test
  void noCutOfTwoMembersPassesForAWholeFile() throws IOException {
    byte[] first = gzip("10\n20\n");
    byte[] both = joined(first, gzip("30\n"));
    for (int length = 2; length < both.length; length++) {
      if (length != first.length) {
        pipe(Arrays.copyOf(both, length), "append s --source p").expect(2, "truncated");
      }
    }
    pipe(joined(both, "40\n".getBytes(UTF_8)), "append s --source p").expect(2, "other bytes");
    assertEquals("10\n20\n30\n", payloads());
  }

  @Test
  void aWrongChecksumStopsAFileBeforeItsFirstLine() throws IOException {
    byte[] bytes = gzip("1\n2\n");
    bytes[bytes.length - 8]++;
    parley("append s", packed(bytes)).expect(2, "damaged. Nothing was appended");
    pipe(bytes, "append s").expect(2, "Appended 2", "what was read before may be wrong");
    assertEquals("1\n2\n", payloads());
  }
}
