package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Keys that are numbers, and arrays. */
@NullMarked
class AppendJsonTest extends FilesFixture {
  private List<String> keys() {
    return parley("tail --json --from-beginning")
        .out()
        .lines()
        .map(line -> Fields.parse(line).orElseThrow().text("key"))
        .toList();
  }

  private void appendIds(String ids) {
    piped(
            Stream.of(ids.split(" ", -1))
                .map(id -> "{\"id\":" + id + "}\n")
                .collect(Collectors.joining()),
            "append s --key-field id")
        .expect(0);
  }

  @Test
  void differingRowsWithOneIdAreRefused() throws IOException {
    String first = "{\"id\":1,\"n\":1}\n";
    String both = first + "{\"id\":1,\"n\":2}\n";
    parley("append s --id-field id", write("t.jsonl", both)).expect(6, "line 2: line 1 has the id");
    assertEquals("", payloads());
    parley("append s --id-field id --growing", write("t.jsonl", both)).expect(6, "up to line 1");
    assertEquals(first, payloads());
    piped(both, "append t --id-field id").expect(6, "Appended 1 entry");
    piped("id,n\n1,1\n1,2\n", "append u --csv --id-field id").expect(6, "Appended 1 entry");
  }

  @Test
  void equalNumbersAndTheirStringGiveOneKey() {
    appendIds("42 \"42\" 42.0 4.2e1 420E-1 0.42e+2");
    assertEquals(List.of("42", "42", "42", "42", "42", "42"), keys());
    parley("tail --raw").expect(0, "{\"id\":4.2e1}");
  }

  @Test
  void anIntegerBeyond64BitsIsAKey() {
    appendIds("184467440737095516160 1.8446744073709551616e20");
    assertEquals(List.of("184467440737095516160", "184467440737095516160"), keys());
    assertEquals("{\"id\":184467440737095516160}\n{\"id\":1.8446744073709551616e20}\n", payloads());
    piped("[184467440737095516160,x]\n", "append s").expect(2, "want one JSON value");
  }

  @Test
  void keysAreExactAndStringsStayAsTheyAre() {
    appendIds(
        "-0.0 1e2 -1.50 9007199254740993.0 1.2345678901234567890123e22 10e999999999 \"007\" \"1.10\"");
    assertEquals(
        "0 100 -1.5 9007199254740993 12345678901234567890123 1E+1000000000 007 1.10",
        String.join(" ", keys()));
  }

  @Test
  void aFileOfTheReleasedCommandContinuesAndItsOldKeysAreNamed() throws IOException {
    appendAsReleased("ids", "'entryKey':'42.0','json':{'id':42.0}");
    parley("append s --key-field id", write("ids", "{\"id\":42.0}\n{\"id\":4.2e1}\n"))
        .expect(0, "skipped 1", "have the key 42.0, so erase both");
    assertEquals(List.of("42.0", "42"), keys());
  }

  @Test
  void anArrayIsOneEntryWithAWarningOrGivesItsElements() throws IOException {
    parley("append s", write("a", "[{\"n\":1},{\"n\":2}]")).expect(0, "1 entry", "--elements");
    parley("append s --elements --key-field n", folder.resolve("a")).expect(0, "2 entries");
    String pretty = "[\r\n  {\r\n    \"n\": 1\r\n  },\r\n  { \"n\": 2 },\r\n  {\"n\": 3}\r\n]\r\n";
    parley("append t --dry-run", write("b", pretty)).expect(0, "{\"n\":3}");
    parley("append s --elements --key-field n", write("a", pretty)).expect(0, "skipped 2");
    assertEquals(List.of("", "1", "2", "3"), keys());
  }

  @Test
  void elementsKeepTheirTextWhateverTheArraysSize() {
    String blanks = " ".repeat(1_100_000);
    piped("\uFEFF[]\n[1.50," + blanks + "\"a ,]\\\"\\\\\"] [[1, [2]], null]", "append s --elements")
        .expect(0, "Appended 4");
    assertEquals("1.50\n\"a ,]\\\"\\\\\"\n[1,[2]]\nnull\n", payloads());
  }

  @Test
  void aBadElementIsNamed() {
    for (String bad : List.of("[1,2 3]", "[1,,2]", "[1,]", "[1,2", "[1,{]}]", "[1]{}", "[1,}]")) {
      piped(bad, "append s --elements --source p").expect(2, "error: element 2: ");
    }
    assertEquals("1\n", payloads());
  }
}
