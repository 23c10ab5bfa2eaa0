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
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    assertEquals(List.of(0L, 3L, 6L, 7L), warnings.stream().map(Problem::line).toList());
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

  /**
   * A sheet that asks for recalculation. A formula is written as RESULT=TEXT, or shares the last.
   */
  private Path sheet(String rows, String merges) throws IOException {
    StringBuilder xml = new StringBuilder("<worksheet><sheetData>");
    for (String row : rows.split("~", -1)) {
      xml.append("<row>");
      for (String cell : row.split(";", -1)) {
        xml.append(
            cell.contains("=")
                ? cell.replaceAll("(.*)=(.*)", "<c><f si='0'>$2</f><v>$1</v></c>")
                : "<c t='%s'><v>%s</v></c>".formatted(cell.matches("[0-9.]+") ? "n" : "str", cell));
      }
      xml.append("</row>");
    }
    xml.append("</sheetData>").append(merges.replaceAll("\\w+:\\w+", "<mergeCell ref='$0'/>"));
    Path file = Files.copy(TILL.resolveSibling("small/merged.xlsx"), folder.resolve("t.xlsx"));
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.writeString(zip.getPath("xl/worksheets/sheet1.xml"), xml + "</worksheet>");
    }
    return file;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          a;n~x;0=1-1~y;2=1+1 # - # {} # {a:x,n:0} {a:y,n:2}
          a;n~x;0=1-1 # - # {'verbatim':['n']} # {a:x,n:0}
          a;n~x;=1+1 # - # {'leaveOut':['n']} # {a:x}
          a;n~x;2~小計;=SUM(B2:B2)~y;3~小計;=~計;=B3+B5 # - # {'summaryRows':'skip'} # {a:x,n:2} {a:y,n:3}
          a;b;n~x;t;2~x 計;;2~y;t;3~y 計;;3~計;;5 # - # {'summaryRows':'skip'} # {a:x,b:t,n:2} {a:y,b:t,n:3}
          a;n~x;2~y;3~both;5=B2+B3 # - # {'summaryRows':'skip'} # {a:x,n:2} {a:y,n:3} {a:both,n:5}
          n;s~2;2=SUM(A$2:A2)~3;5=B2+A3 # - # {} # {n:2,s:2} {n:3,s:5}
          a;n~x;1.789~y;~z;1,5 # - # {'decimalComma':['n'],'fillDown':['n']} # {a:x,n:1.789} {a:y,n:1.789} {a:z,n:1.5}
          a;b;n~x;1;9~;2;~;4;9 # A2:A3 C2:C4 # {} # {a:x,b:1,n:9} {a:x,b:2,n:} {a:,b:4,n:}
          a;b;n~x;t;5~y;u;5~z;;10 # B3:B4 # {} # {a:x,b:t,n:5} {a:y,b:u,n:5} {a:z,b:u,n:10}
          a;Sales~;net;tax~x;1;2 # A1:A2 B1:C1 # {} # {a:x,Sales net:1,Sales tax:2}
          """)
  void formulasAndMergedCellsCountOnce(String rows, String merges, String options, String payloads)
      throws IOException {
    assertEquals(payloads, read(sheet(rows, merges), options(options)).replace("'", ""));
  }

  @Test
  void aFormulaWithoutItsResultStopsTheLoad() throws IOException {
    assertTrue(
        problem(TILL.resolveSibling("small/unsaved-formulas.xlsx"), "{}")
            .message()
            .startsWith("line 2: amount: all its formulas were saved as 0"));
    assertTrue(
        problem(sheet("a;b;n~x;1;2~y;=1;=2", ""), "{'summaryRows':'skip'}")
            .message()
            .startsWith("line 3: b: its formula was saved without a result"));
  }

  @Test
  void zerosAreDoubtfulWithoutARequestToRecalculate() throws IOException {
    Path file = sheet("a;b;n~x;2;0.0=B2*2", "");
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Path book = zip.getPath("xl/workbook.xml");
      Files.writeString(book, Files.readString(book).replaceAll("<calcPr[^>]*>", ""));
    }
    assertEquals("{'a':'x','b':'2','n':'0'}", read(file, options("{}")));
    assertTrue(warnings.toString().contains("saved as 0"));
  }
}
