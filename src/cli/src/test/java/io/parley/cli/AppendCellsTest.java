package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files whose cells are easy to misread, and files that were loaded in another reading. */
@NullMarked
class AppendCellsTest extends FilesFixture {
  private static final Path SMALL = Path.of("src/test/resources/exports/small");

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      textBlock =
          """
          mixed-comma.xlsx        # --decimal-comma=price     # price     # 1.789 1.659 1.70
          subtotals.xlsx          # --summary-rows=skip       # amount    # 8.4 9 10 5
          conditional-format.xlsx # --finished                # amount    # 8.4 9 10
          iso-dates.xlsx          # --finished                # Date      # 2026-03-02 2026-03-03
          merged.xlsx             # --finished                # id        # acme acme c
          excel-money.csv         # --decimal-point=Net Sales # Net Sales # 1250.00 40.00
          compact.csv             # --date=Date=yyyyMMdd      # Date      # 2026-03-02 2026-03-03
          local-date.jsonl        # --date=date=dd.MM.yyyy    # date      # 2026-03-25
          """)
  void cellsKeepTheirValues(String file, String option, String column, String values) {
    parley("append s", SMALL.resolve(file), option).expect(0);
    parley("append s", SMALL.resolve(file), option).expect(0, "Appended 0");
    assertEquals(
        values, payloads().replaceAll(".*\"" + column + "\":\"(.*?)\".*\n", "$1 ").strip());
  }

  @Test
  void theMarksOfADownloadAreNotStored() {
    piped("a,b\n\"x;ʼ=1+1;\",\"y;'=1;ʼz\"\n", "append s --csv").expect(0);
    assertEquals("{\"a\":\"x;=1+1;\",\"b\":\"y;'=1;ʼz\"}", payloads().strip());
  }

  @Test
  void whatLoadedWithoutAStopGetsAWarning() {
    piped("d,n\n2 févr. 2024,1\n", "append v --csv").expect(0, "--date 'd=");
    parley("append s", SMALL.resolve("compact.csv")).expect(0, "--date 'Date=yyyyMMdd'");
    parley("append t", SMALL.resolve("local-date.jsonl")).expect(0, "--date 'date=");
    piped("m,n\n\" $ 1.50 \",\"$2.50 \"\n", "append u --csv").expect(0, "--decimal-point 'm,n'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"append s", "append s --row-ids"})
  void skippingATotalThatWasLoadedDoublesNothing(String append) throws IOException {
    Path file = write("a.csv", "d,n\nAll,3\n2025-10-01,1\n2025-11-01,2\n");
    parley(append, file).expect(2, "looks like a total");
    piped("d,n\n合計,3\n2025-10-01,1\n2025-11-01,2\n", "append w --csv").expect(2, "like a total");
    parley(append, file, "--summary-rows=keep").expect(0, "Appended 3");
    parley(append, file, "--summary-rows=skip").expect(6, "count twice");
    parley(append, file, "--summary-rows=skip", "--supersede=a.csv").expect(0);
    parley(append, file, "--summary-rows=skip").expect(0, "Appended 0");
  }

  @Test
  void leftOutColumnsAreNeitherStoredNorAReasonToDoubleRows() throws IOException {
    parley("append s --row-ids --leave-out mail", write("a.csv", "n,mail\n1,a\n2,b\n")).expect(0);
    Path next = write("b.csv", "n,mail\n2,c\n3,d\n");
    parley("append s --row-ids", next).expect(0, "Appended 1", "skipped 1");
    String json = "{\"n\":\"4,5\",\"mail\":1}\n";
    piped(json, "append s --leave-out mial").expect(2, "mial");
    piped(json, "append s --leave-out mail --decimal-comma n").expect(0);
    assertEquals("n:1 n:2 n:3 n:4.5 ", payloads().replaceAll("[{\"\n]", "").replace('}', ' '));
  }

  @Test
  void eachListOfLeftOutColumnsIsRemembered() throws IOException {
    Path january = write("jan.csv", "n,mail\n1,a\n");
    parley("append s", january).expect(0);
    parley("append s --leave-out mail,x", write("mar.csv", "n,mail,x\n3,c,c\n")).expect(0);
    parley("append s --leave-out mail", january).expect(6, "other columns left out");
    parley("append s", write("apr.csv", "n,mail\n4,d\n")).expect(0);
    assertEquals("{\"n\":\"4\"}", payloads().lines().toList().getLast());
  }
}
