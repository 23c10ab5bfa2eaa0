package io.parley.app.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files whose records are nested, grouped, hidden or oddly named. */
@NullMarked
class ShapesTest extends InputFixture {
  private static final Path SMALL = Path.of("src/test/resources/exports/small");

  private String plain(Path file, LoadOptions options) throws IOException {
    warnings.clear();
    return read(file, options).replace("'", "");
  }

  private Problem problem(Path file, String options) {
    return assertThrows(LoadException.class, () -> read(file, options(options))).problems().get(0);
  }

  private static List<String> labels(Problem problem) {
    return problem.choices().stream().map(Problem.Choice::label).toList();
  }

  private void assertWarned(String part) {
    assertTrue(warnings.stream().anyMatch(one -> one.message().contains(part)), "" + warnings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          {'o':'a','total':9,'l':[{'n':1},{'n':2}]}           # {o:a,total:9,n:1} {o:a,n:2}                           # total: only the first line
          {'userId':7,'fee':'1,50 €','l':[{'n':1},{'n':2}]}   # {userId:7,fee:1,50 €,n:1} {userId:7,n:2}              # fee: only the first line
          {'s':{'by':'x','cost':4},'l':[{'n':1},{'n':2}]}     # {s:{by:x,cost:4},n:1} {s:{by:x},n:2}                  # s.cost: only
          {'tag':['t'],'tax':[{'v':1}],'l':[{'n':1},{'n':2}]} # {tag:[t],tax:[{v:1}],n:1} {tag:[t],n:2}               # tax: only
          {'id':1,'n':3,'l':[{'id':8,'n':1},{'id':9,'n':2}]}  # {id:1,n:3,l.id:8,l.n:1} {id:1,l.id:9,l.n:2}           # is named l.id
          {'n':3,'l':[{'m':1}]}~{'l':[{'n':1}]}               # {n:3,m:1} {n:1}                                       # n is a member of both
          {'fee':3,'l':[]}~{'fee':4}~{'l':{'n':1}}~{'l':[5]}  # {fee:3} {fee:4} {n:1} {l:5}                           # has no lines
          """)
  void eachLineGetsItsOrdersMembersAndAnAmountCountsOnce(
      String text, String payloads, String warning) throws IOException {
    assertEquals(payloads, plain(write("t", text), options("{'lines':'l'}")));
    assertWarned(warning);
  }

  @Test
  void aNumberThatIsNoAmountCanGoToEachLine() throws IOException {
    Path file = write("t", "{'table':4,'d':{'l':[{'n':'1,5'},{'n':'2'}]}}");
    LoadOptions options = options("{'lines':'d.l','decimalComma':['n']}");
    plain(file, options);
    assertEquals(
        "{table:4,d:{},n:1.5} {table:4,d:{},n:2}",
        plain(file, options.with(warnings.get(0).choices().get(0).options())));
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @CsvSource({"id,A A#2 B", "'id,sku',A/x A/y B/x", "l.id,7 8 9"})
  void eachLineHasAnIdOfItsOwn(String fields, String expected) throws IOException {
    Path file =
        write(
            "t",
            "{'id':'A','l':[{'id':7,'sku':'x'},{'id':8,'sku':'y'}]}~{'id':'B','l':[{'id':9,'sku':'x'}]}");
    StringJoiner ids = new StringJoiner(" ");
    LoadOptions options = options("{'lines':'l','idField':'%s'}".formatted(fields));
    try (Input input = Input.open(file, "t", options, limits)) {
      input.rewind();
      for (Line line = input.next(); line != null; line = input.next()) {
        ids.add(line.id());
      }
    }
    assertEquals(expected, ids.toString());
  }

  @Test
  void linesThatTheFileLacksAreRefused() throws IOException {
    String lines = "{'lines':'itmes'}";
    assertTrue(problem(write("t", "{'items':[1]}"), lines).message().contains("no record has"));
    assertTrue(problem(write("t.csv", "a,n~x,1~"), lines).message().contains("is a table"));
  }

  @Test
  void likeArraysLoadTogetherAndKeepTheirNames() throws IOException {
    Path file = SMALL.resolve("by-project.json");
    Problem question = problem(file, "{}");
    assertEquals("Only the records in projects.shop", labels(question).get(1));
    String all = plain(file, LoadOptions.of(question.choices().get(0).options()));
    assertEquals(
        "shop 1.50 shop 2.50 blog 10.00 app 30.00 app 6.099999999999999",
        all.replaceAll("\\{projects:(\\w+),date:[-0-9]+,cost:([0-9.]+)}", "$1 $2"));
    assertEquals(List.of(), warnings);
    assertEquals(all, plain(file, options("{'records':'projects.*'}")));
    plain(file, options("{'records':'projects.blog'}"));
    assertWarned("projects.shop, projects.app are left out");
    assertEquals(question.choices().get(0), warnings.get(0).choices().get(0));
  }

  @Test
  void anArrayBeyondTheBeginningIsNamedToo() throws IOException {
    Path file = write("t", "{'a':[%s{'n':1}],'b':[{'n':2}]}".formatted("{'n':1},".repeat(20_000)));
    plain(file, options("{'records':'a'}"));
    assertWarned("give --records '*'");
  }

  @Test
  void unlikeArraysAreNotOfferedTogether() throws IOException {
    Path file = write("t", "{~'days':[{'day':1,'n':1}],'months':[{'month':1,'n':1}]}");
    assertEquals(
        List.of("Only the records in days", "Only the records in months"),
        labels(problem(file, "{}")));
  }

  @Test
  void theNameOfAnArrayOverwritesNoMember() throws IOException {
    assertEquals(
        "{group_:a,group:1} {group:a} {group:c,value:2}",
        plain(
            write("t", "{'a':[{'group':1},{}],'b':[],'n':3,'c':[2]}"), options("{'records':'*'}")));
  }

  @Test
  void aRepeatedColumnIsRenamedAndADateWithWordsIsOffered() throws IOException {
    Path file = SMALL.resolve("twice.csv");
    plain(file, LoadOptions.NONE);
    assertWarned("column 6 is named \"Estado 2\"");
    assertEquals(
        "{Venda:1,Data:2026-03-02T09:15:00,Estado:Entregue,Total:10.00,Cidade:Santos,Estado 2:São Paulo} "
            + "{Venda:2,Data:2026-03-13T18:40:00,Estado:Cancelada,Total:20.00,Cidade:Niterói,Estado 2:Rio de Janeiro}",
        plain(file, LoadOptions.of(warnings.get(1).choices().get(0).options())));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          {}                   # {a:1,a 3:2,A 2:3,a 4:4}
          {'leaveOut':['a 3']} # {a:1,A 2:3,a 4:4}
          {'leaveOut':['a']}   # {A 2:3}
          """)
  void aNewNameIsFreeAndCanBeLeftOut(String options, String payload) throws IOException {
    assertEquals(payload, plain(write("t.csv", "a,a,A 2,a~1,2,3,4~"), options(options)));
  }

  @ParameterizedTest
  @CsvSource({
    "2 de marzo de 2026 a las 09:15",
    "2 de março de 2026 às 9h15",
    "2\u00a0de\u00a0março\u00a0de\u00a02026\u00a009:15\u00a0hs.",
    "2 mars 2026 à 09:15",
    "2. März 2026 um 09:15 Uhr",
    "'March 2, 2026 at 9:15 AM'",
    "02.03.2026 09:15 Uhr"
  })
  void theWordsAroundATimeAreOffered(String date) throws IOException {
    Path file = write("t.csv", "d;n~%s;1~".formatted(date));
    try {
      plain(file, LoadOptions.NONE);
    } catch (LoadException e) {
      warnings.addAll(e.problems());
    }
    assertEquals(
        "{d:2026-03-02T09:15:00,n:1}",
        plain(file, LoadOptions.of(warnings.get(0).choices().get(0).options())));
  }

  @Test
  void anIndentedArrayNeedsNoOption() throws IOException {
    assertEquals(
        "{id:1,date:2026-03-02,amount:12.5} {id:2,date:2026-03-03,amount:7.25}",
        plain(SMALL.resolve("array.json"), LoadOptions.NONE));
    assertEquals(List.of(), warnings);
    assertEquals("{n:1} {n:2}", plain(write("t", "[{'n':1},~{'n':2}]"), LoadOptions.NONE));
    assertEquals("[{n:1}] [{n:2}]", plain(write("t", "[{'n':1}]~[{'n':2}]~"), LoadOptions.NONE));
  }

  private Path sheet(String rows) throws IOException {
    return SheetFile.write(folder.resolve("t.xlsx"), rows, "0", false);
  }

  @Test
  void hiddenRowsAreNamedAndCanBeLeftOut() throws IOException {
    Path file = sheet("a;n~x;1~!y;100~!y;200~z;10~!;~!w;400");
    Problem question =
        assertThrows(LoadException.class, () -> plain(file, LoadOptions.NONE)).problems().get(0);
    assertTrue(question.message().contains("3 rows are hidden"), question.message());
    assertTrue(question.message().contains("(lines 3 to 4, 7)"), question.message());
    List<Problem.Choice> choices = question.choices();
    String all = "{a:x,n:1} {a:y,n:100} {a:y,n:200} {a:z,n:10} {a:w,n:400}";
    assertEquals("{a:x,n:1} {a:z,n:10}", plain(file, LoadOptions.of(choices.get(0).options())));
    assertEquals(all, plain(file, LoadOptions.of(choices.get(1).options())));
    assertEquals(List.of(), warnings);
  }

  @Test
  void aHiddenRowStillFillsDownAndIsPartOfATotal() throws IOException {
    assertEquals(
        "{o:a,i:t,n:1} {o:b,i:v,n:10}",
        plain(
            sheet("o;i;n~a;t;1~!b;u;100~;v;10~;;111"),
            options("{'hiddenRows':'skip','fillDown':['o'],'summaryRows':'skip'}")));
  }

  @ParameterizedTest
  @CsvSource({
    "71.666666666666671, [h]:mm, false, 1720:00:00",
    "71.666666666666671, [h]:mm, true, 1720:00:00",
    "0.0625, [mm], false, 01:30:00",
    "0.0625, [ss], false, 01:30:00",
    "0.0000173611, mm:ss.0, false, 00:00:01.5",
    "-0.0625, [h]:mm, true, -01:30:00",
    "-0.0625, h:mm, true, -01:30:00",
    "2.5, h:mm, false, 60:00:00",
    "46083.5, h:mm, false, 2026-03-02T12:00:00",
    "46083, mmm, false, 2026-03-02"
  })
  void durationsKeepTheirLength(String days, String format, boolean from1904, String text)
      throws IOException {
    Path file = SheetFile.write(folder.resolve("t.xlsx"), "a;t~x;" + days, format, from1904);
    assertEquals("{a:x,t:%s}".formatted(text), plain(file, LoadOptions.NONE));
  }
}
