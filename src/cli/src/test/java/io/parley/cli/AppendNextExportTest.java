package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The next export may be filtered, restated or broken, and must not cost a row or a correction. */
@NullMarked
class AppendNextExportTest extends ExportsFixture {
  private static final Path SMALL = Path.of("src/test/resources/exports/small");
  private static final String BY_ID = "append s --missing keep --id-field Id";
  private static final String BY_RANK = BY_ID + " --row-ids --replace";

  /** A row such as b25 has the id b and the cost 25. */
  private static String table(String rows) {
    return "Id,Date,Cost\n" + rows.replaceAll("([a-z])(\\d+) ?", "$1,2020-03-02,$2\n");
  }

  private Path costs(String name, String rows) throws IOException {
    return write(name, table(rows));
  }

  /** Makes the records of loads look like those of an older release. */
  private void removeFromRecords(String pattern) throws IOException {
    String names = parley("registers list append/ --json").expect(0).out();
    for (MatchResult name : Pattern.compile("append/s/\\w{32}").matcher(names).results().toList()) {
      Fields value = Fields.parse(parley("registers get", name.group()).out()).orElseThrow();
      Fields old = Fields.parse(value.toString().replaceAll(pattern, "\"unused\"")).orElseThrow();
      cluster.batch(Fields.of("op", "put", "name", name.group(), "json", old.json()).toString());
    }
  }

  @Test
  void aSecondJobOfOneDayReplacesNoOther() throws IOException {
    String header = "Client,Start date,Start time,Duration,Fee\n";
    Path first =
        write(
            "a.csv",
            header + "Acme,2020-03-04,09:00:00,03:00:00,3\nBirch,2020-03-04,13:00:00,01:00:00,1\n");
    Path second = write("b.csv", header + "Acme,2020-03-04,15:00:00,02:00:00,2\n");
    defineView("Start date", "Fee");
    String append = "append s --missing keep --row-ids --id-field";
    parley(append, "Start date,Client", first).expect(0);
    parley(append, "Start date,Client", second).expect(6, "--replace", "--unmatched-rows add");
    for (int run = 0; run < 2; run++) {
      parley(append, "Start date,Client", "--unmatched-rows", "add", second).expect(0);
      assertEquals("3 for 6", totals());
    }
  }

  @Test
  void aFilteredExportOverwritesNoSaleUnderEitherId() {
    defineView("Data da venda", "Total");
    Path all = SMALL.resolve("sales-all.csv");
    parley("append s --dry-run", all).expect(0, "--id-field \"N.º de venda\" --replace");
    String append = "append s --missing keep --row-ids --replace --id-field";
    parley(append, "Data da venda", all).expect(0);
    parley(append, "Data da venda", SMALL.resolve("sales-delivered.csv")).expect(0, "skipped 3");
    assertEquals("6 for 870.00", totals());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          注文番号       | 71 35 52                | true
          № заказа      | 71 35 52                | true
          Bestellnummer | A-7 A-3 A-5             | true
          ሽያጭ          | 40017 40021 40022       | true
          ደንበኛ         | 40022 40017 40021       | false
          Kundennummer  | 40017 40021 40022       | false
          顧客番号       | 40017 40021 40022       | false
          № заказа      | 1 2 3                   | false
          N.º de venda  | 003 002 001             | false
          Dia           | 20200301 20200302 20200303 | false
          """)
  void theProposedIdIsTheExportersOwnNumber(String column, String values, boolean proposed)
      throws IOException {
    String rows =
        "%s,2020-03-01 10:00,5\n%s,2020-03-02 10:00,5\n%s,2020-03-03 10:00,5\n"
            .formatted((Object[]) values.split(" "));
    String printed =
        parley("append s --dry-run", write("a.csv", column + ",At,Sum\n" + rows)).expect(0).out();
    assertEquals(proposed, printed.contains("--id-field \"" + (proposed ? column : "")), printed);
  }

  @Test
  void aTimeThatRowsShareIsNotProposed() throws IOException {
    String rows = "At,Sum\n" + "1 2 3 3".replaceAll("(\\d) ?", "2020-03-0$1 10:00,5\n");
    assertFalse(parley("append s --dry-run", write("a.csv", rows)).out().contains("--id-field"));
  }

  @ParameterizedTest
  @CsvSource({
    "a4,             3 for 7",
    "a4 a2 a1,       3 for 7",
    "a8 a1 a2 a4,    4 for 15",
    "a1 a8 a4,       3 for 13",
    "a2 a4 a1 a2,    4 for 9",
    "a8 a16 a32 a64, 4 for 120"
  })
  void rowsThatShareAnIdAreMatchedByContent(String next, String total) throws IOException {
    defineView("Date", "Cost");
    parley(BY_RANK, costs("a.csv", "a1 a2 a4")).expect(0);
    for (int run = 0; run < 2; run++) {
      parley(BY_RANK + " --batch 1", costs("b.csv", next)).expect(0);
      assertEquals(total, totals());
    }
  }

  @ParameterizedTest
  @CsvSource({"add, 5 for 31", "replace, 4 for 30"})
  void aRowThatMayBeNewOrChangedStopsTheLoad(String answer, String total) throws IOException {
    defineView("Date", "Cost");
    parley(BY_RANK, costs("a.csv", "a1 a2 a4")).expect(0);
    Path next = costs("b.csv", "b16 a4 a8");
    parley(BY_RANK, next).expect(6, "line 4", "--unmatched-rows");
    piped(table("a4"), "append s --id-field Id --row-ids --replace --csv").expect(6, "a pipe");
    assertEquals("3 for 7", totals());
    parley(BY_RANK, next, "--unmatched-rows", answer).expect(0);
    assertEquals(total, totals());
  }

  @Test
  void aSupersedingFileReplacesNoRowOfAnotherFileByItsRank() throws IOException {
    defineView("Date", "Cost");
    parley(BY_RANK, costs("a.csv", "a1 a2 a4")).expect(0);
    parley(BY_RANK + " --supersede a.csv", costs("b.csv", "a4 a8")).expect(0, "voided 1");
    assertEquals("2 for 12", totals());
    parley(BY_RANK, costs("c.csv", "a8")).expect(0);
    parley(BY_RANK + " --supersede c.csv", costs("d.csv", "a16")).expect(6, "--unmatched-rows");
    assertEquals("2 for 12", totals());
  }

  @ParameterizedTest
  @ValueSource(strings = {"jan feb", "feb jan"})
  void aRowThatMovesToAnotherFileCountsInEitherOrder(String order) throws IOException {
    defineView("Date", "Cost");
    parley(BY_ID, costs("jan.csv", "a1 b10"), costs("feb.csv", "c100")).expect(0);
    for (String month : order.split(" ", -1)) {
      Path file = costs(month + ".csv", month.equals("jan") ? "a1" : "b10 c100");
      parley(BY_ID, file, "--supersede", month + ".csv").expect(0);
    }
    assertEquals("3 for 111", totals());
    parley(BY_ID + " --supersede feb.csv", costs("feb.csv", "c100")).expect(0, "voided 1");
    assertEquals("2 for 101", totals());
  }

  @ParameterizedTest
  @CsvSource({"a.csv, 1 for 2, b.csv", "b.csv, 2 for 3, a.csv"})
  void aSharedRowIsVoidedWithItsLastFile(String first, String total, String last)
      throws IOException {
    defineView("Date", "Cost");
    parley(BY_ID, costs("a.csv", "a1 b2"), costs("b.csv", "b2")).expect(0);
    parley("append s --undo", first).expect(0);
    assertEquals(total, totals());
    parley("append s --undo", last).expect(0);
    assertEquals("nothing", totals());
  }

  @Test
  void anUndoVoidsARowThatASupersessionHasLeftToItButNoneOfAPipe() throws IOException {
    defineView("Date", "Cost");
    piped(table("p8"), "append s --id-field Id --csv").expect(0);
    parley(BY_ID, costs("a.csv", "a1 b2"), costs("b.csv", "b2 c4 p8")).expect(0);
    parley(BY_ID + " --supersede a.csv", costs("c.csv", "a1")).expect(0, "still count", "b.csv");
    parley("append s --undo b.csv").expect(0, "Voided 2");
    assertEquals("2 for 9", totals());
  }

  @Test
  void aFileWithAnIncompleteRecordIsNamed() throws IOException {
    parley(BY_ID, costs("b.csv", "b2 x1"), costs("a.csv", "c4 b2")).expect(0);
    removeFromRecords("\"found\"|\"ranges\"(?=:\\{[^}]*},\"overflowed\":false}$)");
    parley("append s --undo b.csv --dry-run").expect(0, "may have some of these rows", "a.csv");
    parley(BY_ID + " --supersede b.csv", costs("c.csv", "x1"))
        .expect(6, "a.csv", "incomplete", "--force");
  }

  @Test
  void aFailedDownloadSupersedesNothing() throws IOException {
    defineView("Date", "Cost");
    parley("append s", costs("t.csv", "a1 b2 c4 d8 e16")).expect(0);
    String append = "append s --supersede t.csv";
    for (String failed :
        List.of(
            "{\"error\":\"token expired\"}",
            "<html><p>Sorry, sign in</p>\n<p>Thanks, and bye</p></html>\n",
            "Id,Date,Cost\n",
            "Name,Town\n" + "Ann,Bern\n".repeat(5),
            table("a1 b2"),
            table("a1 b2 c4 d8 e1").strip())) {
      parley(append, write("t.csv", failed)).expect(6, "nothing was changed");
      assertEquals("5 for 31", totals(), failed);
    }
    String wider = table("a1 b2 c4 d9").replace("\n", ",Note\n");
    parley(append, write("t.csv", wider)).expect(0, "voided 5");
    parley(append, write("t.csv", wider.substring(0, wider.indexOf("b,")))).expect(6, "--force");
    parley(append, folder.resolve("t.csv"), "--force").expect(0, "voided 4");
    assertEquals("1 for 1", totals());
  }

  @Test
  void anErrorObjectDoesNotSupersedeJsonLines() throws IOException {
    parley("append s", write("t.jsonl", "{\"id\":1,\"n\":2}\n")).expect(0);
    parley("append s --supersede t.jsonl", write("t.jsonl", "{\"id\":7,\"why\":\"denied\"}\n"))
        .expect(6, "lacks the column \"n\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--replace", "--supersede=gifts-1.csv"})
  void aCorrectionStaysUntilTheExporterChangesItsRow(String option) throws IOException {
    defineView("date", "amount");
    String append = "append s --id-field id";
    parley(append, SMALL.resolve("gifts-1.csv")).expect(0);
    parley("correct s --id g1 --set amount=5.00 --reason refund").expect(0);
    Path second = SMALL.resolve("gifts-2.csv");
    parley(append, option, second).expect(0, "The correction stays");
    assertEquals("3 for 55.00", totals());
    parley("correct s --id g2 --set amount=15.00 --reason refund").expect(0);
    parley(append, option, second).expect(0);
    assertEquals("3 for 50.00", totals());
    Path third = write("gifts-3.csv", Files.readString(second).replace("10.00", "11.00"));
    parley(append, option.replace("-1", "-2"), third).expect(0, "changed the row too");
    assertEquals("3 for 56.00", totals());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--row-ids", "--id-field=Id"})
  void aReloadMayLeaveOutOtherColumns(String ids) throws IOException {
    defineView("Date", "Cost");
    Path file = write("a.csv", table("a1 b2").replace("\n", ",mail\n"));
    parley("append s", ids, file).expect(0);
    for (int run = 0; run < 2; run++) {
      parley("append s --reload --leave-out mail", ids, file).expect(0);
      assertEquals("2 for 3", totals());
    }
    parley("append s --leave-out mail", ids, file).expect(0, "Appended 0");
    parley("append s --reload --leave-out Id,mail --row-ids", file).expect(0);
    assertEquals("2 for 3", totals());
  }

  @ParameterizedTest
  @CsvSource({"--finished, 0", "--row-ids, 0", "--finished, ''"})
  void aWorkbookThatWasLoadedBeforeItWasCalculatedIsNotDoubled(String ids, String result)
      throws IOException {
    defineView("Date", "Cost");
    // This is the text of the workbook as a library had saved it.
    parley("append s", ids, write("old.csv", "Id,Date,Cost\na,2020-03-02," + result + "\n"))
        .expect(0);
    String cells =
        "Id Date Cost</row><row>a 2020-03-02"
            .replaceAll("(?<![</\\w])([\\w-]+) ?", "<c t='str'><v>$1</v></c>");
    Path book = Files.copy(SMALL.resolve("merged.xlsx"), folder.resolve("t.xlsx"));
    try (FileSystem zip = FileSystems.newFileSystem(book)) {
      Files.writeString(
          zip.getPath("xl/worksheets/sheet1.xml"),
          "<worksheet><sheetData><row>%s<c><f>2*3</f><v>6</v></c></row></sheetData></worksheet>"
              .formatted(cells));
    }
    parley("append s", ids, book).expect(6, "before its formulas were calculated");
    parley("append s --supersede old.csv", ids, book).expect(0);
    parley("append s", ids, book).expect(0, "Appended 0");
    assertEquals("1 for 6", totals());
  }
}
