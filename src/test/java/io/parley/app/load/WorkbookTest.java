package io.parley.app.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Its workbooks were written by openpyxl and XlsxWriter; see the note beside them. */
@NullMarked
class WorkbookTest extends InputFixture {
  private static final Path TILL = Path.of("src/test/resources/exports/till.xlsx");
  private static final Path SHEETS = Path.of("src/test/resources/exports/sheets-1904.xlsx");

  private Problem problem(Path file, String options) {
    return assertThrows(LoadException.class, () -> read(file, options(options))).problems().get(0);
  }

  @Test
  void cellsAreSpelledAsViewsReadThem() throws IOException {
    assertEquals(
        "{'Day':'2026-03-02','At':'2026-03-02T08:26:00','Time':'13:05:00','Item':'Tea, \\'green\\'\\nlarge',"
            + "'Customer':'501','Post':'01234','Price':'0.3','Paid':'true','Twice':'0.6','Note':''} "
            + "{'Day':'2026-03-03','At':'2026-03-03T00:00:00','Time':'26:30:00','Item':'Zoë',"
            + "'Customer':'1234567890123','Post':'','Price':'-1234.5','Paid':'false','Twice':'-2469','Note':'#N/A'}",
        read(TILL, options("{'summaryRows':'skip'}")));
    assertEquals(List.of(0L, 3L, 7L), warnings.stream().map(Problem::line).toList());
    assertTrue(warnings.get(0).message().contains("only \"Sales\" has a table"));
  }

  @Test
  void aProblemNamesTheRowOfTheSheet() {
    assertTrue(
        problem(TILL, "{}").message().startsWith("line 7: the row that begins with \"Total\""));
  }

  @Test
  void oneOfSeveralSheetsMustBeNamed() throws IOException {
    Problem problem = problem(SHEETS, "{}");
    assertEquals(
        List.of("March", "April"), problem.choices().stream().map(Problem.Choice::label).toList());
    assertEquals(
        "{'Day':'2026-04-01','n':'2'}",
        read(SHEETS, LoadOptions.of(problem.choices().get(1).options())));
    assertEquals("{'Day':'2026-03-01','n':'1'}", read(SHEETS, options("{'sheet':'march'}")));
    assertTrue(
        problem(SHEETS, "{'sheet':'May'}").message().contains("want one of \"March\", \"April\""));
  }

  @Test
  void whatIsTooLargeDamagedOrNoWorkbookIsRefused() throws IOException {
    byte[] whole = Files.readAllBytes(TILL);
    Path file = Files.write(folder.resolve("t.xlsx"), Arrays.copyOf(whole, whole.length / 2));
    assertTrue(problem(file, "{}").message().contains("damaged or incomplete"));
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry("sales.csv"));
      zip.write("a,b\n".getBytes(UTF_8));
    }
    assertTrue(problem(file, "{}").message().contains("not an xlsx workbook"));
    limits = new Limits(whole.length, 100);
    assertTrue(problem(TILL, "{}").message().contains("when it is decompressed"));
  }
}
