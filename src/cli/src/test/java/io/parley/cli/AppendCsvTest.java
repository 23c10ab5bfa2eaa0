package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the tables, a tilde stands for a line break. */
@NullMarked
class AppendCsvTest extends FilesFixture {
  /** A bar stands for the separator. */
  private static final String TABLE =
      "id|name|note\n007|Zoë|\"a, b; c\"\n008|Ann|\"two\nlines\"\n009|\"say \"\"hi\"\"\"|\n";

  private static final String CLEAN = TABLE.replace('|', ',');
  private static final String ENTRIES =
      """
      {"id":"007","name":"Zoë","note":"a, b; c"}
      {"id":"008","name":"Ann","note":"two\\nlines"}
      {"id":"009","name":"say \\"hi\\"","note":""}
      """;

  private int streams;

  private Path table(String text) throws IOException {
    return write("t.csv", text.replace('~', '\n'));
  }

  private static String records(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(n -> n + ",x\n")
        .collect(Collectors.joining());
  }

  private void assertClean(byte[] variant, String... options) throws IOException {
    String stream = "v" + ++streams;
    parley("append " + stream, aged(Files.write(folder.resolve("t.csv"), variant)), options)
        .expect(0);
    assertEquals(
        ENTRIES,
        parley("tail --raw --from-beginning", stream).out(),
        () -> new String(variant, UTF_8));
  }

  @Test
  void eachWayToSaveATableGivesTheSameEntries() throws IOException {
    for (String separator : List.of(",", ";", "\t")) {
      for (String variant :
          List.of(
              TABLE,
              TABLE.substring(0, TABLE.length() - 1),
              "\uFEFF" + TABLE.replace("\n", "\r\n") + "\u001a",
              TABLE.replace('\n', '\r'),
              "sep=|\n" + TABLE,
              "\n||\n" + TABLE.replace("\n008", "\n\n||\n \n008") + "||\n\n",
              TABLE.replace("\n0", "||\n0").replaceFirst("\n$", "||\n"),
              TABLE.replace("\n0", "\n|0").replace("id", "|id"),
              "Sales\n" + TABLE,
              "\"Sales, January; all\"||\n||\n" + TABLE,
              TABLE.replace("\n009", "\n\uFEFFid|name|note\n009"),
              TABLE.replace("|", " | "))) {
        assertClean(variant.replace("|", separator).getBytes(UTF_8));
      }
    }
    assertClean(("\uFEFF" + TABLE.replace('|', '\t').replace("\n", "\r\n")).getBytes(UTF_16LE));
    assertClean(AppendGzipTest.gzip(CLEAN));
  }

  @Test
  void optionsNameWhatCannotBeFound() throws IOException {
    assertClean(CLEAN.getBytes(Charset.forName("windows-1252")), "--encoding", "windows-1252");
    assertClean(TABLE.getBytes(UTF_8), "--separator", "|");
    assertClean(("a,b,\"c\n" + CLEAN).getBytes(UTF_8), "--header-line", "2");
    assertClean(CLEAN.replace("id,name,note\n", "").getBytes(UTF_8), "--columns", "id,name,note");
    assertClean(
        CLEAN.replace("id,name,note", ",a,a").getBytes(UTF_8),
        "--columns=id,name,note",
        "--header-line=1");
    assertClean(CLEAN.replace(",\n", "\n").getBytes(UTF_8), "--short-rows");
    assertClean((CLEAN + "Total,3,\nSource: shop\n").getBytes(UTF_8), "--summary-rows", "skip");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          a,,c~1,,3~4,5,6~             # line 3: got "5" in column 2, which has no name
          ,a~x,y~                      # line 2: got "x" in column 1, which has no name
          a,b,c~1,2,3~4,5~             # line 3: got 2 cells, want 3
          a,b~"1~1",2~3,4,5~6,7~       # line 4: got 3 cells, want 2
          a,b,c~1,12,5,~2,3,~          # line 2: got 4 cells, want 3
          a,b~~3,"x~4,y~               # line 3: the input ends before a quote
          a,b~1,"x \\"y\\" z"~         # line 2: got text after a closing quote
          1,tea~2,milk~                # line 1: got "1", want the name of a column
          Sales,May~id,n~a,1~b,2~      # line 1: the header could be this line or line 2
          name~Doe, Jo~Roe, Al~        # line 1: the header could be this line or line 2
          a|b~1|2~                     # line 1: got "a|b", want a header with commas
          a,b;c~x,y;z~                 # line 1: the separator could be comma or semicolon
          a,n~x,1~Total,1~             # line 3: the row that begins with "Total"
          a,b,n~x,y,1.1~x,y,2.2~,,3.3~ # line 4: the row that begins with "3.3"
          a,b,n~x,y,1~Source: shop,,~  # line 3: the row that begins with "Source: shop"
          a;n~x;3~y;12,5~              # line 3: n: got "12,5", want its format (--decimal-comma 'n')
          Sales, May~a;n~x;1,5~y;2,5~  # line 3: n: got "1,5"
          a;n~x;1.234~                 # line 2: n: got "1.234"
          a,n~x,"1,234"~               # --decimal-comma 'n' or --decimal-point 'n'
          a,n~x,(3.25)~                # line 2: n: got "(3.25)", want its format (--decimal-point 'n')
          a,n~x,$3.25~                 # line 2: n: got "$3.25", want its format (--decimal-point 'n')
          a,n~x,1 234.5~               # line 2: n: got "1 234.5", want its format (--decimal-point 'n')
          a,day~x,31 Jan 2027~         # line 2: day: got "31 Jan 2027", want its format (--date
          a,day~x,01/02/2027~          # line 2: day: got "01/02/2027", want its format (--date
          """)
  void doubtIsNamedWithItsLineAndNothingIsAppended(String text, String message) throws IOException {
    parley("append s", table(text)).expect(2, message, "Nothing was appended");
    piped(text.replace('~', '\n'), "append s --csv").expect(2, message);
    parley("streams show s").expect(6);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          a;n~x;-1.234,50~y;1 000~z;~ # --decimal-comma=n          # {"a":"x","n":"-1234.50"}~{"a":"y","n":"1000"}~{"a":"z","n":""}
          m, €;n~1,5;2,5~             # --decimal-comma=m, €|--decimal-comma=n|--separator=; # {"m, €":"1.5","n":"2.5"}
          m;n~1,5;2,5~                # --decimal-comma=m,n        # {"m":"1.5","n":"2.5"}
          a,n~x,"1,234.5"~            # --decimal-point=n          # {"a":"x","n":"1234.5"}
          l;m;n~(1,5);2,5-;−3~        # --decimal-comma=l,m,n      # {"l":"-1.5","m":"-2.5","n":"-3"}
          n;a~1,5 €;x~-2 €;y~         # --decimal-comma=n          # {"n":"1.5","a":"x"}~{"n":"-2","a":"y"}
          l,m,n~$7.80,-$1,($2.5)~     # --decimal-point=l,m,n      # {"l":"7.80","m":"-1","n":"-2.5"}
          a;n~x;1,2~                  # --verbatim=n               # {"a":"x","n":"1,2"}
          a;n~x;1.234~y;2.5~          # --csv                      # {"a":"x","n":"1.234"}~{"a":"y","n":"2.5"}
          a,d~x,1.2.2027~             # --date=d=dd.MM.yyyy        # {"a":"x","d":"2027-02-01"}
          a,d~x,1/2/27 1:05 pm~       # --date=d=M/d/yy h:mm a     # {"a":"x","d":"2027-01-02T13:05:00"}
          a,d~x,1 Feb 2027 9:00 +0100~ # --date=d=d MMM yyyy HH:mm Z # {"a":"x","d":"2027-02-01T09:00:00+01:00"}
          name~Ann~"Doe, Jo"~         # --separator=comma          # {"name":"Ann"}~{"name":"Doe, Jo"}
          2026,2027~1,2~              # --header-line=1            # {"2026":"1","2027":"2"}
          a,n~Total,1~                # --summary-rows=keep        # {"a":"Total","n":"1"}
          a,n,c~1,1,x~2,2,y~3,3,~     # --csv                      # {"a":"1","n":"1","c":"x"}~{"a":"2","n":"2","c":"y"}~{"a":"3","n":"3","c":""}
          Bank:;X~~a;b;c;d~1;2;3;4~   # --csv                      # {"a":"1","b":"2","c":"3","d":"4"}
          a,b~1,2,~3," 4 ",~          # --csv                      # {"a":"1","b":"2"}~{"a":"3","b":" 4 "}
          """)
  void valuesAreConvertedOnlyAsNamed(String text, String options, String entries)
      throws IOException {
    parley("append s", table(text), options.split("\\|", -1)).expect(0);
    assertEquals(entries.replace('~', '\n') + "\n", payloads());
  }

  @Test
  void aFileIsCheckedToItsEndButAPipeStopsAtTheFault() throws IOException {
    String text = "day,n\n" + "01/02/2027,1\n".repeat(60) + "13/02/2027,1\n";
    String message = "line 62: day: got \"13/02/2027\", want a date that exists, as MM/dd/yyyy";
    parley("append s --date day=MM/dd/yyyy", table(text)).expect(2, message, "Nothing was");
    piped(text, "append s --date day=MM/dd/yyyy").expect(2, message, "60 entries, up to line 61");
    assertEquals(60, payloads().lines().count());
  }

  @Test
  void wrongOptionsAreNamed() throws IOException {
    Path file = table("a;n~x;12.5~");
    parley("append s --decimal-comma n", file).expect(2, "line 2: n: got \"12.5\", want a number");
    parley("append s --decimal-comma N", file).expect(2, "line 2: n: got \"12.5\", want a number");
    parley("append s --key-field b", file).expect(2, "--key-field: got \"b\", want one of");
    parley("append s --decimal-comma n --verbatim n", file).expect(2, "one format");
    for (String pattern : List.of("dd.mm.yyyy", "DD.MM.YYYY", "d.M.y_hh:mm", "d.M.y_H:MM", "{")) {
      parley("append s --date n=" + pattern, file).expect(2, "--date: got the pattern");
    }
    parley("append s --date n", file).expect(2, "COLUMNS=PATTERN");
    parley("append s --separator space", file).expect(2, "--separator: got");
    parley("append s --summary-rows drop", file).expect(2, "skip or keep");
    parley("append s --header-line 0", file).expect(2, "1 or more");
    parley("append s --header-line 9", file).expect(2, "line 9: the input ends before");
    parley("append s --csv --text", file).expect(2, "cannot be combined");
    parley("append s", Files.write(file, CLEAN.getBytes(Charset.forName("windows-1252"))))
        .expect(2, "line 2", "--encoding windows-1252");
    parley("append s", table("PK\3\4")).expect(2, "workbook");
    parley("streams show s").expect(6);
  }

  @Test
  void aTableContinuesHoweverItIsSavedAgain() throws IOException {
    Path file = table("n,a\n" + records(1, 5));
    cluster.next("/batch", cluster::serve, cluster::swallow);
    parley("append s --batch 2 --retry 0s", file).expect(3, "up to line 3");
    parley("append s", file).expect(0, "Appended 1 entry", "skipped 4");
    parley("append s", write("other.tsv", ("Title\n\nn,a\n" + records(1, 6)).replace(',', '\t')))
        .expect(0, "Appended 1 entry", "line 3 is taken as the header");
    parley("append s --key-field n", table("n,a\n" + records(1, 6))).expect(2, "option");
    assertEquals(6, payloads().lines().count());
  }

  @Test
  void anotherFormatForAColumnDoesNotAppendAFileAgain() throws IOException {
    parley("append s --verbatim n", table("a;n~x;1,5~")).expect(0);
    parley("append s --decimal-comma n", table("a;n~x;1,5~")).expect(2, "differs", "--new-file");
  }

  @Test
  void aCorrectedTableIsNotAppendedAgain() throws IOException {
    parley("append s", table("a,n~x,1~y,2~z,3~")).expect(0);
    parley("append s", table("a,n~x,1~y,2~z,4~w,5~")).expect(2, "a line differs", "--new-file");
    parley("append s", table("a,n~v,6~")).expect(0, "Appended 1 entry");
    assertEquals(4, payloads().lines().count());
  }

  @Test
  void aHeaderThatCouldBeARecordIsShown() throws IOException {
    parley("append s", table("A1,tea~A2,bun~")).expect(0, "first column \"A1\"", "--columns");
  }

  @Test
  void aColumnHasOneCurrency() throws IOException {
    parley("append s --decimal-point n", table("a,n~x,$1~y,2~z,£3~"))
        .expect(2, "line 4: n: got \"£3\", want $ as in", "Nothing was appended");
  }

  @Test
  void recordsWithoutAKeyGetTheOneThatIsGivenForThem() throws IOException {
    Path file = table("id,user~1,ann~2,~");
    parley("append s --key-field user", file).expect(2, "line 3", "--missing-key");
    parley("append s --key-field usr --missing-key system", file).expect(2, "usr");
    parley("append s --missing-key system", file).expect(2, "--key-field");
    parley("append s --key-field user --missing-key system", file)
        .expect(0, "Appended 2", "line 3: there is no user, so the key is system");
    piped("{\"user\":null}\n{}\n{\"user\":[]}\n", "append s --key-field user --missing-key system")
        .expect(2, "Appended 2", "line 3: the key field \"user\" is not a string or number");
    assertEquals(
        "{\"id\":\"2\",\"user\":\"\"}\n{\"user\":null}\n{}\n",
        parley("tail --raw --key system").out());
  }

  @Test
  void aFileWithAnIdForSeveralRowsIsRefusedWholeUntilMoreColumnsAreNamed() throws IOException {
    Path file = table("receipt,line,item~500,1,tea~501,1,tea~501,2,cake~");
    parley("append s --id-field receipt", file)
        .expect(2, "Nothing was appended", "line 4: line 3 has the id \"501\" too");
    parley("append s --id-field receipt,line", file).expect(0, "Appended 3");
    parley("tail --json").expect(0, "\"id\":\"501/2\"");
    piped("{\"a,b\":1,\"a\":2,\"b\":3}\n", "append t --id-field a,b").expect(0);
    parley("tail t --json").expect(0, "\"id\":\"1\"");
  }

  @Test
  void keysAndIdsComeFromColumns() throws IOException {
    String command = "append s --key-field c.name --id-field id";
    parley(command, write("jan.csv", "id,c.name\n007,Ann\n7,Bo\n")).expect(0, "Appended 2");
    parley(command, write("feb.csv", "id;c.name\n8;Ann\n7;Bo\n")).expect(0, "1 entry", "skipped 1");
    piped("id,c.name\n9,Cy\n8,Ann\n", command + " --csv").expect(0, "1 entry", "skipped 1");
    parley(command, write("mar.csv", "id,c.name\n7,Al\n")).expect(6, "line 2: ");
    parley(command, write("apr.csv", "id,c.name\n10,\n")).expect(2, "line 2: the key column");
    assertEquals(
        "{\"id\":\"007\",\"c.name\":\"Ann\"}\n{\"id\":\"8\",\"c.name\":\"Ann\"}\n",
        parley("tail --raw --key Ann").out());
    piped("{\"id\":9.0}\n{\"id\":9.0}\n{}\n", "append t --id-field id")
        .expect(2, "Appended 1 entry", "line 3: the id field \"id\" is missing");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux's /proc")
  void aRunAfterEveryByteGivesEachRecordOnce() throws IOException {
    Path file = folder.resolve("t.csv");
    try (OutputStream writer = Files.newOutputStream(file)) {
      for (byte next : "a;n\r\né;1,5\r\n\"x\r\ny\";25".getBytes(UTF_8)) {
        writer.write(next);
        parley("append s --decimal-comma n", aged(file)).expect(0);
      }
    }
    parley("append s --decimal-comma n", file).expect(0, "Appended 1 entry");
    assertEquals("{\"a\":\"é\",\"n\":\"1.5\"}\n{\"a\":\"x\\ny\",\"n\":\"25\"}\n", payloads());
  }

  @Test
  void aRecordThatWasTakenTooEarlyIsCompleted() throws IOException {
    parley("append s", table("a,n~x,1~y,2")).expect(0, "Appended 2");
    parley("append s", extend("t.csv", "50\n"))
        .expect(0, "line 3 was appended before it was whole");
    assertEquals(3, payloads().lines().count());
  }

  @Test
  void theNameDecidesOnlyWhereTheReleasedCommandFailed() throws IOException {
    parley("append s", write("n.csv", "1\n2\n")).expect(0, "Appended 2", "for CSV, add --csv");
    parley("append s --text", write("t.csv", "a,b\n")).expect(0, "Appended 1");
    parley("append s", write("t.txt", "a,b\n1,2\n")).expect(2, "for CSV, add --csv");
    parley("append s", write("empty.csv", ""), write("header.csv", "a,b\n")).expect(0);
    assertEquals("1\n2\na,b\n", payloads());
  }
}
