package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A stream remembers its columns, and a shop's next export gives the true total or stores nothing.
 */
@NullMarked
class AppendColumnsTest extends ExportsFixture {
  private static final Path SHOP = Path.of("src/test/resources/exports/shop");
  private static final Path FIRST = SHOP.resolve("orders-1.csv");
  private static final Path SECOND = SHOP.resolve("orders-2.csv");

  @BeforeEach
  void define() {
    defineView("Date", "Total");
  }

  private Path second(String old, String replacement) throws IOException {
    return write("next.csv", Files.readString(SECOND).replace(old, replacement));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--row-ids", "--id-field=Order", "--key-field=Customer"})
  void aRestatedOrderCountsOnce(String first) {
    parley("append s", first, FIRST).expect(0);
    parley("append s", SECOND).expect(6, "--replace", "516.00", "599.00 before, 927.00 after");
    assertEquals("5 for 599.00", totals());
    parley("append s --id-field Order --replace", SECOND).expect(0, "replaced 1", "skipped 3");
    for (Path again : new Path[] {SECOND, FIRST}) {
      parley("append s", again);
      assertEquals("6 for 927.00", totals());
    }
  }

  @Test
  void anOrderThatHasMovedIntoTheFilesTimeCountsOnce() throws IOException {
    parley("append s", FIRST).expect(0);
    String header = Files.readAllLines(FIRST).getFirst();
    Path moved =
        write("b.csv", header + "\n1001,2026-12-05 10:00,Ann Lee,a,Mug,1,8.00,3.00,,Paid\n");
    parley("append s", moved).expect(6, "the same \"Order\"");
    parley("append s --id-field Order --replace", moved).expect(0, "replaced 1");
    assertEquals("5 for 599.00", totals());
  }

  @Test
  void columnsThatAreSetLaterHoldForTheStoredRows() {
    parley("append s", FIRST).expect(0);
    parley("append s --remember --key-field Custmer").expect(2, "Custmer", "Customer");
    parley("append s --remember --id-field Order --key-field Customer --leave-out Email")
        .expect(0, "Order", "Customer", "Email");
    parley("append s", FIRST).expect(0, "Appended 0", "skipped 5");
    parley("append s", SECOND).expect(6, "line 3: ", "--replace");
    parley("append s --replace", SECOND).expect(0, "Appended 1 entry");
    assertEquals("6 for 927.00", totals());
    assertEquals("3 for 121.00", totals("--key", "Bob Ray"));
  }

  @Test
  void aColumnStaysLeftOut() throws IOException {
    parley("append s --id-field Order --leave-out Email,Note", FIRST).expect(0);
    parley("append s --replace", SECOND).expect(0, "Appended 1 entry");
    piped("{\"Order\":1,\"Email\":\"eve@example.org\"}\n{\"Order\":2}\n", "append s").expect(0);
    parley("append s", write("b.csv", "Order,Date,Total\n3,2027-01-01,1.00\n")).expect(0);
    assertFalse(payloads().contains("example.org"), payloads());
  }

  @Test
  void aPipeIsNotGivenRunningNumbers() {
    parley("append s --row-ids", FIRST).expect(0);
    for (int run = 0; run < 2; run++) {
      piped("{\"Date\":\"2027-01-01\",\"Total\":1}\n", "append s").expect(0, "Appended 1");
    }
  }

  @Test
  void aQuestionShowsItsRowsAndEachTotalInWhichItsAnswersDiffer() {
    parley("append t", SHOP.resolve("hours-1.csv")).expect(0);
    Path next = SHOP.resolve("hours-2.csv");
    parley("append t", next).expect(6, "Workshop", "13:00:00 after", "22:00:00 after");
    Fields question =
        Fields.parse(parley("append t --dry-run --json", next).expect(2).out())
            .orElseThrow()
            .objects("problems")
            .getFirst();
    assertEquals("09:00:00", question.objects("rows").get(0).object("stored").text("Duration (h)"));
    assertEquals("Workshop", question.objects("rows").get(1).object("file").text("Description"));
  }

  @ParameterizedTest
  @CsvSource({
    "--csv, 0, skip-all",
    "--row-ids, 0, skip-all",
    "--id-field=Order, 0, skip",
    "--id-field=Order, 30, skip"
  })
  void anErasedCustomersRowsCanBeLeftOut(String ids, int days, String answer) {
    parley("append s --key-field Customer", ids, FIRST).expect(0);
    parley("erase --yes --reason asked --key", "Ann Lee").expect(0);
    cluster.advance(Duration.ofDays(days));
    parley("append s", SECOND).expect(6, "add --removed-rows " + answer + ". ");
    assertEquals("2 for 51.00", totals());
    for (int run = 0; run < 2; run++) {
      parley("append s --removed-rows", answer, SECOND).expect(0);
      assertEquals("3 for 121.00", totals());
    }
    parley("append s", SECOND).expect(0, "Appended 0");
    assertFalse(payloads().contains("Ann"), payloads());
  }

  @ParameterizedTest
  @CsvSource({
    "--csv, --supersede=orders-1.csv",
    "--csv, --missing=void",
    "--id-field=Order, --replace"
  })
  void aRenamedAmountReplacesNothing(String ids, String option) throws IOException {
    parley("append s", ids, FIRST).expect(0);
    parley("append s", option, second("Total", "Sum")).expect(6, "lacks the column \"Total\"");
    assertEquals("5 for 599.00", totals());
  }

  @Test
  void aRowThatAStatementHasAsVoidedIsRefusedOnceItsIdHasExpired() throws IOException {
    parley("streams set s --retention 1h").expect(0);
    String rows = "Order,Date,Total\n1,2020-03-02,%s\n";
    parley("append s --id-field Order", write("a.csv", rows.formatted("112.00"))).expect(0);
    parley("close v 2020-03").expect(0);
    parley("append s --undo a.csv").expect(0);
    parley("close v 2020-03").expect(0);
    String filler = "{\"Date\":\"2020-04-01\",\"Total\":0}\n".repeat(600);
    piped(filler, "append s --id-field=").expect(0);
    parley("close v 2020-04").expect(0);
    cluster.advance(Duration.ofDays(30));
    Path right = write("b.csv", rows.formatted("211.00"));
    parley("append s", right).expect(6, "will not count it", "--id-field ''");
    parley("append s --id-field=", right).expect(0, "Appended 1");
    parley("close v 2020-03").expect(0);
    parley("statement v 2020-03 3").expect(0, "211.00");
  }

  @Test
  void anIdThatDoesNotFitTheStoredRowsIsNotProposed() throws IOException {
    String header = "Date,Order number,Total\n";
    parley("append s", write("a.csv", header + "2026-03-02,A1,10\n2026-03-02,A1,-1\n")).expect(0);
    Path next = write("b.csv", header + "2026-03-05,A3,10\n2026-03-06,A4,10\n");
    assertFalse(parley("append s --dry-run", next).expect(0).out().contains("--id-field"));
  }
}
