package io.parley.app.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonPrimitive;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class InputTest extends InputFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          t.json # {'a':'}]','b':[{'R':[9]}],'R':[1.0, {'x':2}],'z':{}}  # {'records':'R'}   # 1.0 {'x':2}
          t.json # {~ 'd': {~ 'n': 2,~ 'v': [~ 1~ ]~ }~}~{'d':{'v':[]}}{'d':{'v':[2]}} # {'records':'d.v'} # 1 2
          t.csv  # o,e,n~1,a,1~1,,2~,,7~2,,4~ # {'fillDown':['O,e']} # {'o':'1','e':'a','n':'1'} {'o':'1','e':'a','n':'2'} {'o':'1','e':'a','n':'7'} {'o':'2','e':'a','n':'4'}
          t.csv  # o,e,n~1,a,1~,,5~1,,2~2,,4~ # {'fillDown':['e'],'fillWithin':'o'} # {'o':'1','e':'a','n':'1'} {'o':'','e':'a','n':'5'} {'o':'1','e':'a','n':'2'} {'o':'2','e':'','n':'4'}
          t.csv  # d;n~46083,354167;1~59;2~61;3~ # {'date':['d=serial']} # {'d':'2026-03-02T08:30:00','n':'1'} {'d':'1900-02-28','n':'2'} {'d':'1900-03-01','n':'3'}
          t.csv  # a,n~x,' $ -   '~y,' $  (1,005.00)'~z,'($5.00) '~ # {'decimalPoint':['n']} # {'a':'x','n':'0'} {'a':'y','n':'-1005.00'} {'a':'z','n':'-5.00'}
          t.csv  # a,d,d~x,1.2.2026,$1~ # {'leaveOut':['D']} # {'a':'x'}
          t.json # {'n':1.50}~{'u':[{'m':1,'k':null}],'M':2}~ # {'leaveOut':['u.m,m']} # {'n':1.50} {'u':[{'k':null}]}
          t.json # [{'d':20260302,'i':[{'p':'1,5'},{'p':1.789}]}] # {'elements':true,'date':['d=yyyyMMdd'],'decimalComma':['i.p']} # {'d':'2026-03-02','i':[{'p':'1.5'},{'p':1.789}]}
          t.csv  # d,n~2 févr. 2024,1~3 MÄRZ 2024,2~4 dic 2024,3~ # {'date':['d=d MMM y']} # {'d':'2024-02-02','n':'1'} {'d':'2024-03-03','n':'2'} {'d':'2024-12-04','n':'3'}
          t.csv  # d,n~All,$3~2026-01,$1~2026-02,$2~ # {'decimalPoint':['n'],'summaryRows':'skip'} # {'d':'2026-01','n':'1'} {'d':'2026-02','n':'2'}
          t.csv  # d,n~due,4~2026-01,1~2026-02,2~ # {'summaryRows':'skip'} # {'d':'due','n':'4'} {'d':'2026-01','n':'1'} {'d':'2026-02','n':'2'}
          t.csv  # d,n~44621,1~ # {'date':['d=serial1904']} # {'d':'2026-03-02','n':'1'}
          t.csv  # d,n~1.7.2026 9:00 MST,1~1.7.2026 9:00 cest,2~ # {'date':['d=d.M.y H:mm z']} # {'d':'2026-07-01T09:00:00-07:00','n':'1'} {'d':'2026-07-01T09:00:00+02:00','n':'2'}
          t.csv  # d,n~1.7.2026 9:00 Asia/Tokyo,1~1.7.2026 9:00 GMT+02:00,2~ # {'date':['d=d.M.y H:mm z']} # {'d':'2026-07-01T09:00:00+09:00','n':'1'} {'d':'2026-07-01T09:00:00+02:00','n':'2'}
          t.csv  # d,n~Nov 1 1:30 CDT 2026,1~Nov 1 1:30 CST 2026,2~ # {'date':['d=MMM d H:mm z y'],'zone':'America/Chicago'} # {'d':'2026-11-01T01:30:00-05:00','n':'1'} {'d':'2026-11-01T01:30:00-06:00','n':'2'}
          """)
  void optionsSayHowAFileIsRead(String name, String text, String options, String payloads)
      throws IOException {
    assertEquals(payloads, read(write(name, text), options(options)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          t.csv  # a,d~x,03/04/2026~y,03/15/2026~ # 2 # d # {'a':'x','d':'2026-03-04'} {'a':'y','d':'2026-03-15'}
          t.csv  # a;n~x;1.234,5~                 # 2 # n # {'a':'x','n':'1234.5'}
          t.csv  # l,m,n~$1.50,'$2.00 ',3~1,2,'1,234'~ # 2 # l # {'l':'1.50','m':'2.00','n':'3'} {'l':'1','m':'2','n':'1234'}
          t.csv  # a,n~x,1~Total,1~               # 3 #   # {'a':'x','n':'1'}
          t.csv  # r,n~17-,$1.50~A-1,2~           # 2 # n # {'r':'17-','n':'1.50'} {'r':'A-1','n':'2'}
          t.csv  # x,1~                           # 1 #   # {'column1':'x','column2':'1'}
          t.csv  # a|n~x|1~                       # 1 #   # {'a':'x','n':'1'}
          t.txt  # a,n~x,1~                       # 1 #   # {'a':'x','n':'1'}
          t.json # [1,~2]                         # 1 #   # 1 2
          t.json # {~'d':{'v':[~{'n':1}~]}}       # 1 #   # {'n':1}
          """)
  void theFirstChoicesOfItsProblemsSettleAFile(
      String name, String text, long line, String column, String payloads) throws IOException {
    Path file = write(name, text);
    Problem first =
        assertThrows(LoadException.class, () -> read(file, LoadOptions.NONE)).problems().get(0);
    assertEquals(line, first.line());
    assertEquals(column, first.column());
    LoadOptions options = LoadOptions.NONE.with(first.choices().get(0).options());
    assertEquals(payloads, read(file, options));
  }

  @Test
  void aTimeWithAZoneIsPointedOutAndThenItsZoneIsAskedFor() throws IOException {
    Path file = write("t.csv", "n,d~1,7/13/2026 0:30 BST~");
    read(file, LoadOptions.NONE);
    LoadOptions dated = LoadOptions.of(warnings.get(0).choices().get(0).options());
    Problem zone = assertThrows(LoadException.class, () -> read(file, dated)).problems().get(0);
    assertEquals(
        "{'n':'1','d':'2026-07-13T00:30:00+01:00'}",
        read(file, dated.with(zone.choices().get(0).options())));
  }

  @Test
  void aDateThatCanBeReadInTwoWaysOffersBoth() throws IOException {
    Path file = write("t.csv", "a,d~x,03/04/2026~");
    assertEquals(
        List.of(
            "03/04/2026 is 3 April 2026 (d/M/yyyy)",
            "03/04/2026 is 4 March 2026 (M/d/yyyy)",
            "Keep it as it is"),
        assertThrows(LoadException.class, () -> read(file, LoadOptions.NONE))
            .problems()
            .get(0)
            .choices()
            .stream()
            .map(Problem.Choice::label)
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          {'a':[1]}          # {'records':'R'}  # the object has no array "R"
          {'R':[1],'b':      # {'records':'R'}  # ends before the object is closed
          {R:[1]}            # {'records':'R'}  # want a name in quotes
          {'mail':1}         # {'leaveOut':['mial']} # --leave-out: got "mial"
          a,mail~x,1~        # {'leaveOut':['mial'],'csv':true} # --leave-out: got "mial"
          m,n~$1.5,2~3,$4.5~ # {'csv':true}     # --decimal-point 'm,n'
          d,n~2 listopad 2024,1~ # {'date':['d=d MMM y']} # languages disagree
          1,2~               # {'columns':['a','a']} # got the column "a" twice
          [1]                # {'records':'R'}  # give --elements
          1                  # {'recrds':'R'}   # option "recrds": unknown
          1                  # {'date':'d=y'}   # want an array of strings
          1                  # {'zone':'Paris'} # --zone: got Paris
          """)
  void faultsAreNamed(String text, String options, String message) {
    String got =
        assertThrows(LoadException.class, () -> read(write("t", text), options(options)))
            .getMessage();
    assertTrue(got.contains(message), got);
  }

  @Test
  void ordersWithItemsAreNoWrapperAndAmountsAreNoDates() throws IOException {
    read(write("t", "{'id':1,'items':[{'n':1}]}~{'id':2,'items':[{'n':1}]}~"), LoadOptions.NONE);
    read(
        write("t.csv", "Order ID,Amount,Order,n~46083,46083,20260302,20261402~"), LoadOptions.NONE);
    assertEquals(List.of(), warnings);
  }

  @Test
  void optionsSurviveTheirJsonForm() {
    LoadOptions options =
        options("{'keyField':'k','headerLine':2,'rowIds':true,'date':['a=serial'],'text':false}");
    assertEquals(options, LoadOptions.of(options.json()));
    assertEquals(
        List.of("a=serial", "b=serial"),
        options.with(Option.DATE, List.of("b=serial")).list(Option.DATE));
  }

  @Test
  void limitsApplyAfterDecompression() throws IOException {
    Path file = folder.resolve("t.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write("1\n".repeat(1000).getBytes(StandardCharsets.UTF_8));
    }
    limits = new Limits(2000, 1000);
    assertEquals(1999, read(file, LoadOptions.NONE).length());
    limits = new Limits(1999, 1000);
    assertTrue(
        assertThrows(LoadException.class, () -> read(file, LoadOptions.NONE))
            .getMessage()
            .contains("1,999 bytes"));
    limits = new Limits(2000, 999);
    assertTrue(
        assertThrows(LoadException.class, () -> read(file, LoadOptions.NONE))
            .getMessage()
            .contains("999 rows"));
  }

  /** Released commands hashed what Gson wrote, and their files must still be recognised. */
  @Test
  void stringsAreEscapedAsReleasedCommandsDid() {
    String all =
        IntStream.range(0, 0x10000).mapToObj(Character::toString).collect(Collectors.joining());
    assertEquals(new JsonPrimitive(all).toString(), JsonText.quote(all));
  }

  @Test
  void aTableOfIdsKeepsItsNumbersWhenItLeavesTheHeap() {
    HashTable table = new HashTable();
    IntStream.rangeClosed(1, 100_000).forEach(n -> table.put(n * 0x9e3779b97f4a7c15L, n));
    assertTrue(
        IntStream.rangeClosed(1, 100_000).allMatch(n -> table.get(n * 0x9e3779b97f4a7c15L) == n));
    assertEquals(0, table.get(0));
  }
}
