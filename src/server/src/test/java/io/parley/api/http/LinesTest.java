package io.parley.api.http;

import static io.parley.text.Utf8.BOM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinesTest {

  private static List<String> split(String body) {
    return Lines.split(body.getBytes(StandardCharsets.UTF_8), 3, 10).stream()
        .map(line -> new String(line.json(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void splitsAtLineFeedsWithOrWithoutCarriageReturns() {
    assertEquals(List.of("{\"a\":1}", " 2 ", "\"ü\""), split("{\"a\":1}\r\n 2 \n\"ü\""));
    assertEquals(List.of("1"), split("1\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|SERIALISATION|body: got no line, want one JSON text a line",
        "1~~ ~NaN|SERIALISATION|line 4: got NaN at column 1, want a JSON value",
        "~|SERIALISATION|body: got no line, want one JSON text a line",
        "1~[~3|SERIALISATION|line 2: got the end of the text at column 2, want a JSON value",
        "[~1~]|SERIALISATION|line 1: got the end of the text at column 2, want a JSON value; put each value on one line, as jq -c does",
        "1~2;|SERIALISATION|line 2: got ';' at column 2, want nothing after the value",
        "1~2~3~4|TOO_LARGE|'body: got more than 3 lines, want at most that (parley.max-lines)'",
        "1~\"123456789\"|TOO_LARGE|'line 2: got 11 bytes, want at most 10 (parley.max-value)'"
      })
  void namesTheLineThatIsWrong(String body, ProblemKind kind, String detail) {
    RequestException refused =
        assertThrows(RequestException.class, () -> split(body.replace('~', '\n')));
    assertEquals(detail, refused.getMessage());
    assertEquals(kind, refused.kind());
  }

  @Test
  void skipsBlankLinesAndByteOrderMarks() {
    assertEquals(List.of("1", "2", "3"), split(BOM + "1\r\n\r\n \t\n" + BOM + "2\n3\n\n"));
  }

  @Test
  void aCarriageReturnAloneEndsALineUnlessTheBodyIsOneValue() {
    assertEquals(List.of("1", "2"), split("1\r\r2\r"));
    assertEquals(List.of("[1,\r2]"), split("[1,\r2]\r"));
  }

  @Test
  void aRecordOfASequenceMaySpanLines() {
    assertEquals(List.of("[\n1]", "2"), split("\036[\n1]\n\036\0362\r\n"));
    assertEquals(
        "line 4: got NaN at column 2, want a JSON value",
        assertThrows(RequestException.class, () -> split("\036[\n1]\n\036[\n NaN]\n"))
            .getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-16,perhaps UTF-16",
    "UTF-16LE,perhaps UTF-16",
    "windows-1252,'line 3, column 2: got bytes that are not UTF-8'"
  })
  void namesOtherEncodings(Charset charset, String expected) {
    byte[] body = "1\n\n\"é\"".getBytes(charset);
    String message =
        assertThrows(RequestException.class, () -> Lines.split(body, 3, 10)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private static List<String> items(String body) {
    return Lines.ofArray(body.getBytes(StandardCharsets.UTF_8), 3).stream()
        .map(item -> new String(item.json(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void keepsTheItemsOfAnArrayAsWritten() {
    List<String> items =
        List.of("{\"a\": [1.0, {}]}", "\"],\\\":\"", "[".repeat(100) + "]".repeat(100));
    assertEquals(items, items(BOM + " [ " + String.join(" ,\r\n", items) + "]\n"));
  }

  @ParameterizedTest
  @CsvSource({
    "'[1,2,3,4]',TOO_LARGE",
    "[ ],INVALID_REQUEST",
    "{},UNSUPPORTED_MEDIA_TYPE",
    "[1,SERIALISATION"
  })
  void rejectsWhatIsNotAnArrayWithinTheLimit(String body, ProblemKind kind) {
    assertEquals(kind, assertThrows(RequestException.class, () -> items(body)).kind());
  }

  @Test
  void theEstimateCoversObjectsThatShareALine() {
    for (String body :
        List.of("{}\n{}\n{}", "{}\r{}\r{}", BOM + " [{},{},{}]", "\036{}\036{}\036{}")) {
      assertTrue(Lines.maxObjects(body.getBytes(StandardCharsets.UTF_8)) >= 3, body);
    }
  }
}
