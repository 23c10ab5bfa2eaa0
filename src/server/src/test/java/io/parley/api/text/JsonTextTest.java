package io.parley.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.text.Position;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "[]",
        "null",
        "0",
        "-0.5e-3",
        "\"\\ud800\"",
        " {\"a\":[1,{\"a\":2}],\"b\":{\"a\":3}} ",
        "1e400",
        "[{\"a\":1},{\"a\":1}]"
      })
  void takesWhatIsJson(String text) {
    assertEquals(Optional.empty(), JsonText.fault(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "{",
        "}",
        "[1,]",
        "{\"a\":1,}",
        "{\"a\"}",
        "{a:1}",
        "{'a':1}",
        "01",
        "+1",
        ".5",
        "1.",
        "-",
        "0x1",
        "NaN",
        "Infinity",
        "tru",
        "truex",
        "nul",
        "\"a",
        "\"\t\"",
        "\"\u0000\"",
        "\"\\x\"",
        "\"\\u12\"",
        "1 2",
        "{} x",
        "{}{}",
        "[1 2]",
        "// c\n1",
        "\ufeff1",
        "\u00a01",
        "{\"a\":1,\"a\":2}",
        "[{\"x\":{\"a\":1,\"\\u0061\":2}}]"
      })
  void refusesWhatIsNot(String text) {
    assertTrue(JsonText.fault(text).isPresent());
  }

  @Test
  void boundsDepthAndNeedsNoStackForIt() {
    String deepest = "[".repeat(JsonText.MAX_DEPTH) + "]".repeat(JsonText.MAX_DEPTH);
    assertEquals(Optional.empty(), JsonText.fault(deepest));
    assertTrue(JsonText.fault("[" + deepest + "]").isPresent());
    assertTrue(JsonText.fault("[".repeat(1_000_000)).isPresent());
    assertTrue(JsonText.fault("{\"a\":".repeat(1_000_000)).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                   | 1 | 1  | nothing
          {"a":1,~}            | 1 | 7  | a trailing comma
          [1,~ NaN]            | 2 | 2  | NaN
          ["😀",-Infinity]     | 1 | 6  | -Infinity
          {"a":True}           | 1 | 6  | True
          {~~/* c */}          | 3 | 1  | a comment
          {}~{}                | 2 | 1  | a second value
          {'a':1}              | 1 | 2  | a single quote
          {“a”:1}              | 1 | 2  | a curly quote
          {"password":hunter2} | 1 | 13 | unquoted text starting with 'h'
          [007]                | 1 | 2  | a malformed number
          {"a":1 "b":2}        | 1 | 8  | a string
          "C:\\dir"            | 1 | 4  | an invalid escape
          "a~b"                | 1 | 3  | a line break in a string
          ["a                  | 1 | 2  | an unclosed string
          [1                   | 1 | 3  | the end of the text
          {"a":1, "a":2}       | 1 | 9  | the name "a" twice in one object
          """)
  void namesWhatWasFoundAndWhere(String text, int line, int column, String found) {
    JsonFault fault = JsonText.fault(text.replace("~", "\r\n")).orElseThrow();
    assertEquals(found, fault.got());
    assertEquals(new Position(line, column), fault.position());
  }

  @Test
  void aFaultKeepsItsPlaceBeyondTheParsersBuffer() {
    String valid = "{\"a\":[1,-0.5e3,true,null,{}],\"b\":{\"c\":\"\\n\\u00e9\"}}";
    String alphabet = valid + " \n\t'/+";
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      int at = random.nextInt(valid.length());
      String text =
          new StringBuilder(valid)
              .delete(at, at + random.nextInt(4))
              .insert(at, alphabet.charAt(random.nextInt(alphabet.length())))
              .toString();
      // The parser reads 4,096 characters at a time, so this splits the text at any place.
      int lines = 4096 - random.nextInt(valid.length());
      assertEquals(
          JsonText.fault(text).map(fault -> fault.fromLine(1 + lines)),
          JsonText.fault("\n".repeat(lines) + text).map(fault -> fault.fromLine(1)),
          text);
    }
  }
}
