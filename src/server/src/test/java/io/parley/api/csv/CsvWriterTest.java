package io.parley.api.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.http.AcceptHeader;
import io.parley.api.problem.RequestException;
import io.parley.text.internal.FormulaMarks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvWriterTest {
  private static String written(Separator separator, CsvRequest.Table table) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    table.writeTo(new CsvWriter(out, separator));
    return out.toString(UTF_8);
  }

  private static void sample(CsvWriter csv) throws IOException {
    csv.header(List.of("key", "note", "none", "sum"));
    csv.text("Müller; \"Sohn\"");
    csv.text("a\nb");
    csv.text(null);
    csv.number("-12.50");
    csv.endRow();
  }

  @Test
  void aFileHasAByteOrderMarkAndTheDecimalSignOfItsSeparator() throws IOException {
    assertEquals(
        "\uFEFFkey,note,none,sum\r\n\"Müller; \"\"Sohn\"\"\",\"a\nb\",,-12.50\r\n",
        written(Separator.COMMA, CsvWriterTest::sample));
    assertEquals(
        "\uFEFFkey;note;none;sum\r\n\"Müller; \"\"Sohn\"\"\";\"a\nb\";;\"-12,50\"\r\n",
        written(Separator.SEMICOLON, CsvWriterTest::sample));
  }

  @Test
  void aRowWithOneAbsentValueIsNoEmptyLine() throws IOException {
    assertEquals(
        "\"\"\r\n",
        written(
            Separator.TAB,
            csv -> {
              csv.number(null);
              csv.endRow();
            }));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "=1+1",
        "+49 30 1234",
        "-x",
        "@SUM(A1)",
        "\tx",
        "\rx",
        " =1",
        "＝1",
        "\0=1",
        "'x",
        "007",
        "1.10",
        "1,5",
        "123456789012",
        "1e5",
        "2027-01-31",
        "2027-01-31T09:00Z",
        "3/4",
        "9:30 pm",
        "MARCH1",
        "Sept 2",
        "5. Mär",
        "5%",
        "$5",
        "(5)",
        " 5",
        "-0",
        "TRUE",
        "Wahr",
        "#N/A",
        "#DIV/0!"
      })
  void whatASpreadsheetWouldChangeGetsAnApostrophe(String text) {
    assertEquals("'" + text, SpreadsheetText.of(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "acme",
        "doc-6",
        "a1",
        "May",
        "0",
        "-42",
        "12345678901",
        "a=b",
        "3f2a",
        "{\"a\":1}",
        "ann@example.org",
        "#general",
        "5 apples"
      })
  void otherTextIsLeftAlone(String text) {
    assertEquals(text, SpreadsheetText.of(text));
  }

  @Property(tries = 2000)
  void aProgramGetsEveryTextBack(
      @ForAll
          @Chars({'\'', '"', '=', '-', '0', '1', 'a', ',', ';', '\t', '\r', '\n', ' ', '#', 'ʼ'})
          String text,
      @ForAll Separator separator)
      throws IOException {
    String file =
        written(
            separator,
            csv -> {
              csv.text(text);
              csv.text(text);
              csv.endRow();
            });
    CSVFormat format = CSVFormat.RFC4180.builder().setDelimiter(separator.delimiter).get();
    try (CSVParser parser = CSVParser.parse(file, format)) {
      assertEquals(
          List.of(text, text),
          parser.stream()
              .flatMap(row -> row.stream())
              .map(c -> FormulaMarks.remove(c).replaceFirst("^'", ""))
              .toList());
    }
  }

  /** Splits as Excel does: a quote counts only at a cell's beginning, and text may follow it. */
  private static List<String> cells(String file, String separators) {
    String end = separators + "\r\n";
    return Pattern.compile("(?:\"((?:[^\"]|\"\")*+)\"?)?([^" + end + "]*+)[" + end + "]?")
        .matcher(file)
        .results()
        .map(cell -> Objects.requireNonNullElse(cell.group(1), "") + cell.group(2))
        .toList();
  }

  @Property(tries = 3000)
  void noSpreadsheetFindsAFormula(
      @ForAll
          @StringLength(max = 8)
          @Chars({'"', '=', '+', '@', 'a', ',', ';', '\t', '\r', '\n', ' '})
          String text,
      @ForAll Separator separator)
      throws IOException {
    String file =
        written(
            separator,
            csv -> {
              for (int row = 0; row < 2; row++) {
                csv.text(text);
                csv.number("1.5");
                csv.text(text);
                csv.text("x;=1+1;,-a,\t@b\n+c");
                csv.endRow();
              }
            });
    for (String separators : List.of(",", ";", "\t", ",;", ",\t", ";\t", ",;\t")) {
      for (String cell : cells(file, separators)) {
        assertFalse(cell.matches("(?s)\\s*[=+@-].*"), () -> cell + " in " + file);
      }
    }
  }

  @Test
  void onlyWhatAnotherSeparatorWouldRunGetsAMark() throws IOException {
    CsvRequest.Table table =
        csv -> {
          csv.text("x;=1+1;");
          csv.text("[1,-2]");
          csv.endRow();
        };
    assertEquals("\"x;ʼ=1+1;\",\"[1,-2]\"\r\n", written(Separator.COMMA, table));
    assertEquals("\"x;=1+1;\";\"[1,ʼ-2]\"\r\n", written(Separator.SEMICOLON, table));
  }

  private static AcceptHeader accept(String header) {
    return AcceptHeader.parse(List.of(header)).orElseThrow();
  }

  @Test
  void csvIsSentOnlyToThoseWhoPreferIt() {
    assertTrue(CsvRequest.of(accept("text/csv"), null, null).isPresent());
    assertTrue(CsvRequest.of(accept("text/csv; charset=UTF-8, */*"), "tab", null).isPresent());
    for (String other : List.of("", "*/*", "application/json, text/csv", "text/html, */*;q=0.8")) {
      assertFalse(CsvRequest.of(accept(other), null, null).isPresent(), other);
    }
    assertThrows(RequestException.class, () -> CsvRequest.of(accept("*/*"), "tab", null));
    assertThrows(RequestException.class, () -> CsvRequest.of(accept("text/csv"), ";", null));
  }

  @Test
  void aRawFileHasTextsAsTheyAre() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CsvRequest.of(accept("text/csv"), null, "true")
        .orElseThrow()
        .download(
            "items",
            csv -> {
              csv.header(List.of("barcode", "name"));
              csv.text("4006381333931");
              csv.text("=a,b");
              csv.endRow();
            })
        .body()
        .writeTo(out);
    assertEquals("barcode,name\r\n4006381333931,\"=a,b\"\r\n", out.toString(UTF_8));
    assertThrows(RequestException.class, () -> CsvRequest.of(accept("*/*"), null, "true"));
    assertThrows(RequestException.class, () -> CsvRequest.of(accept("text/csv"), null, "yes"));
  }
}
