package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan for a second export: its known and missing rows, its totals and its question. */
@NullMarked
class AppendPlanTest extends ExportsFixture {
  private Path hours(int number) throws IOException {
    String name = "hours-" + number + ".csv";
    return write(name, Files.readString(Path.of("src/test/resources/exports/small", name)));
  }

  /** A row such as b25 has the item b, the day 2 and the cost 5. */
  private Path costs(String name, String rows) throws IOException {
    return write(
        name, "Item,Date,Cost\n" + rows.replaceAll("(\\w)(\\d)(\\d) ?", "$1,2020-03-0$2,$3\n"));
  }

  private Fields plan(int exit, Object... arguments) {
    return Fields.parse(parley("append s --dry-run --json", arguments).expect(exit).out())
        .orElseThrow();
  }

  private static String total(Fields holder) {
    Fields first = holder.objects("totals").get(0);
    return first.text("column") + " " + first.text("before") + " " + first.text("after");
  }

  @Test
  void anOverlappingExportAsksAboutTheRowThatItLacks() throws IOException {
    parley("append s", hours(1)).expect(0);
    parley("append s --dry-run", hours(2))
        .expect(2, "1 new, 2 known, 0 changed, 1 missing", "7:15:00 before, 8:15:00 after");
    parley("append s", hours(2)).expect(6, "Birch", "7:15:00 before, 7:30:00 after");
    parley("append s --missing keep", hours(2)).expect(0, "Appended 1 entry", "skipped 2");
    assertEquals("", parley("append s", hours(2)).expect(0, "Appended 0").err());
    assertEquals(5, payloads().lines().count());
    parley("append s --missing void", hours(2)).expect(0, "voided 1");
    assertEquals("Duration 27000 27000", total(plan(0, hours(2))));
  }

  @Test
  void aMissingRowIsNamedAndCanBeVoided() throws IOException {
    Object ids = new String[] {"--id-field", "Start date,Start time", "--replace"};
    parley("append s", ids, hours(1)).expect(0);
    Fields plan = plan(2, ids, hours(2));
    assertEquals(1, plan.number("missing"));
    assertEquals(
        "{\"Client\":\"Birch\",\"Start date\":\"2026-03-03\",\"Start time\":\"13:00:00\",\"Duration\":\"00:45:00\"}",
        plan.objects("missingRows").get(0).text("json"));
    Fields question = plan.objects("problems").get(0);
    assertEquals("rows-missing", question.text("code"));
    assertFalse(question.text("text").contains("--"));
    assertEquals("", parley("append s --missing keep", ids, hours(2)).expect(0).err());
    parley("append s --missing void", ids, hours(2)).expect(0, "voided 1");
    assertEquals("Duration 27000 27000", total(plan(0, ids, hours(2))));
  }

  @ParameterizedTest
  @CsvSource({
    "a11 b22, b22 c34, overlap-unclear, --overlap same, 0, 3 for 7",
    "a11 b22, b22 c34, overlap-unclear, --overlap separate, 1, 4 for 9",
    "a11 b22, b22 b22, overlap-unclear, --overlap same, 0, 3 for 5",
    "a11 b22 c33, b22 c35 d41, rows-missing, --overlap same --missing void, 0, 4 for 9",
    "a11 b22 c33, b22 c35 d41, rows-missing, --overlap same --missing keep, 1, 5 for 12",
    "a11 b22, a13 b24, rows-missing, --missing void, 0, 2 for 7",
  })
  void anUnclearFileAsksOnceAndEachAnswerHasItsTotal(
      String first, String second, String code, String answer, int choice, String result)
      throws IOException {
    defineView("Date", "Cost");
    parley("append s", costs("a.csv", first)).expect(0);
    String before = totals();
    Path file = costs("b.csv", second);
    parley("append s", file).expect(6, answer);
    assertEquals(before, totals());
    List<Fields> problems = plan(2, file).objects("problems");
    assertEquals(List.of(code), problems.stream().map(one -> one.text("code")).toList());
    assertEquals(
        "Cost " + before.replaceAll(".* ", "") + " " + result.replaceAll(".* ", ""),
        total(problems.get(0).objects("choices").get(choice)));
    parley("append s " + answer, file).expect(0);
    assertEquals(result, totals());
  }

  @Test
  void theMissingRowIsFoundAmongRowsThatShareAnId() throws IOException {
    defineView("Date", "Cost");
    String append = "append s --id-field Date --row-ids --replace --missing void";
    parley(append, costs("a.csv", "a11 b12 c24")).expect(0);
    parley(append, costs("b.csv", "b12 c25")).expect(0, "replaced 1", "voided 1");
    assertEquals("2 for 7", totals());
  }

  @Test
  void oneEqualRowIsFoundAmongThousands() throws IOException {
    String rows = numbers(1, 2500).replace("\n", ",x\n");
    parley("append s", write("a.csv", "n,a\n" + rows)).expect(0);
    Path file = write("b.csv", "n,a\n2501,x\n777,x\n");
    parley("append s", file).expect(6, "line 3: ", "has 1 row");
    assertEquals("n 3126250 3128751", total(plan(0, "--overlap=same", file)));
  }

  @Test
  void otherShopsAndLaterDaysAskNothing() throws IOException {
    defineView("Date", "Cost");
    assertEquals("", parley("append s --key n", costs("n.csv", "a11 b22")).err());
    assertEquals("", parley("append s --key s", costs("s.csv", "a11 b22")).err());
    assertEquals("", parley("append s --key s", costs("t.csv", "d33 c31")).err());
    assertEquals("6 for 10", totals());
    // On the day where two files touch, a similar row may be a corrected one.
    parley("append s --key s", costs("u.csv", "c32 e41")).expect(6, "lacks 2 rows");
    Path north = write("north.csv", "Shop,Date,Cost\nn,2020-03-01,1\nn,2020-03-02,1\n");
    Path south = write("south.csv", "Shop,Date,Cost\ns,2020-03-01,1\ns,2020-03-02,1\n");
    assertEquals("", parley("append t", north, south).expect(0).err());
  }

  @Test
  void skippedRowsOutlastALostResponseAndKeepTheirNumbers() throws IOException {
    defineView("Date", "Cost");
    parley("append s", costs("a.csv", "a11 b22 c33 d44")).expect(0);
    Path file = costs("b.csv", "b22 c33 d44 e55");
    cluster.next("/batch", cluster::swallow);
    parley("append s --batch 2 --retry 0s", file).expect(3);
    parley("append s --batch 2", file).expect(0);
    assertEquals("5 for 15", totals());
    parley("tail -n 1 --json").expect(0, "\"sourceSequence\":4");
    parley("append s --supersede b.csv --dry-run", costs("c.csv", "c33 d44 e56"))
        .expect(0, "15 before, 16 after");
    parley("append s --supersede b.csv", folder.resolve("c.csv")).expect(0, "voided 1");
    assertEquals("5 for 16", totals());
  }

  @Test
  void aFileKeepsTheRowsThatItSkipped() throws IOException {
    defineView("Date", "Cost");
    parley("append s", costs("a.csv", "a11 b22 c33"), costs("b.csv", "b22 c33 d44")).expect(0);
    parley("append s --undo a.csv").expect(6, "b.csv skipped 2 rows");
    parley("append s --supersede a.csv", costs("c.csv", "a12")).expect(6, "b.csv skipped 2 rows");
    assertEquals("4 for 10", totals());
    parley("append s --undo b.csv").expect(0, "Voided 1 entry");
    parley("append s --undo a.csv").expect(0, "Voided 3 entries");
    parley("append s", folder.resolve("b.csv")).expect(0, "Appended 3");
    assertEquals("3 for 9", totals());
  }

  @Test
  void anUndoNamesTheFileWhoseRowsStayVoided() throws IOException {
    defineView("Date", "Cost");
    Path first = costs("a.csv", "a11 b22 c33 d44");
    parley("append s --missing void", first, costs("b.csv", "b22 d44 e51")).expect(0, "voided 1");
    parley("append s --undo b.csv").expect(0, "a.csv stays superseded");
    parley("append s --supersede b.csv", first).expect(0);
    assertEquals("4 for 10", totals());
  }

  @Test
  void aGrowingFileMeetsTheFileThatCameInBetween() throws IOException {
    defineView("Date", "Cost");
    parley("append s", costs("a.csv", "a11"), costs("b.csv", "b22 c33")).expect(0);
    parley("append s", costs("a.csv", "a11 b22 c33 d44")).expect(0, "Appended 1 entry");
    assertEquals("4 for 10", totals());
  }

  @Test
  void correctedVoidedAndErasedRowsDoNotComeBack() throws IOException {
    defineView("Date", "Cost");
    String append = "append s --key-field Item";
    parley(append, costs("a.csv", "a11 b22 c33 d44")).expect(0);
    List<String> entries =
        parley("tail --from-beginning --json")
            .out()
            .lines()
            .map(line -> Fields.parse(line).orElseThrow())
            .map(entry -> entry.text("origin") + "/" + entry.text("sequence"))
            .toList();
    parley("correct s --reason wrong --set Cost=9 --entry", entries.get(1)).expect(0);
    parley("correct s --reason wrong --void --entry", entries.get(2)).expect(0);
    Path next = costs("b.csv", "b22 c33 d44 e55");
    parley(append, next).expect(6, "line 3: its entry was voided");
    assertEquals("3 for 14", totals());
    parley(append, "--removed-rows=skip", next).expect(0, "left out 1 voided");
    assertEquals("4 for 19", totals());
    parley("erase --yes --key a --reason asked").expect(0);
    parley(append, costs("c.csv", "d44 e55 f61")).expect(0, "Appended 1");
    parley(append, costs("d.csv", "a11 b22 d44")).expect(6, "line 2: ", "--removed-rows skip-all");
    assertEquals("4 for 19", totals());
  }

  @Test
  void aLoadThatCannotSeeTheStreamAsks() throws IOException {
    parley("streams set s --retention 1h").expect(0);
    parley("append s", costs("a.csv", "a11 b22 c33")).expect(0);
    cluster.next("/log/entries", problem(403, "forbidden", "may not read"));
    parley("append s", costs("b.csv", "b22 c33")).expect(6, "you may not read it", "twice");
    parley("append s", write("filler", numbers(1, 512))).expect(0);
    cluster.advance(Duration.ofDays(1));
    parley("append s", costs("c.csv", "c33 a11")).expect(6, "have expired", "twice");
  }

  @Test
  void anEmptyPageIsNotTakenForAnEmptyStream() throws IOException {
    parley("append s", costs("a.csv", "a11 b22 c33")).expect(0);
    cluster.next("/log/entries", json(200, "{'items':[]}"));
    assertEquals(List.of(), plan(0, costs("b.csv", "d44")).objects("totals"));
    cluster.next("/log/entries", json(200, "{'items':[]}"));
    parley("append s", costs("b.csv", "b22 c33")).expect(6, "you may not read it", "twice");
    cluster.next("/log/entries", json(200, "{'items':[]}"));
    parley("append s", write("c.csv", "Item,Cost\nb,2\n")).expect(6, "you may not read it");
  }

  @Test
  void totalsDoNotMixCurrencies() throws IOException {
    String header = "Date,Currency,Gross\n";
    Path dollars = write("a.csv", header + "2020-03-01,USD,1.00\n2020-03-02,usd,2.00\n");
    assertEquals("Gross 0.00 3.00", total(plan(0, dollars)));
    Path both = write("b.csv", header + "2020-03-01,USD,1.00\n2020-03-02,EUR,2.00\n");
    assertEquals(List.of(), plan(0, both).objects("totals"));
    parley("append s", dollars).expect(0);
    Path euros = write("c.csv", header + "2020-04-01,EUR,4.00\n");
    assertEquals(List.of(), plan(0, euros).objects("totals"));
  }

  @Test
  void pipedJsonWithoutATimeIsSkippedOnlyByIds() {
    String lines = "{\"n\":1}\n{\"n\":10}\n";
    piped(lines, "append s").expect(0, "Appended 2");
    piped(lines, "append s").expect(6, "already has an equal row");
    piped(lines, "append s --id-field n").expect(0, "Appended 0");
  }

  @Test
  void aFileThatIsKnownByItsNameIsAskedAboutAfterARestore() throws IOException {
    cluster.next("/link", json(200, "{\"lostAtSite\":{}}"));
    Path file = write("a.csv", "item,n\ntea,1\n");
    parley("append s", file).expect(6, "another name before the restore");
    parley("append s --force", file).expect(0, "Appended 1");
  }

  @Test
  void totalsLeaveOutIdsAndYears() throws IOException {
    Fields plan =
        plan(0, write("a.csv", "Order ID,Vintage,Cups,Total\n7,2019,2,0.10\n8,2020,3,0.20\n"));
    assertEquals(
        List.of("Total 0.30", "Cups 5"),
        plan.objects("totals").stream()
            .map(one -> one.text("column") + " " + one.text("after"))
            .toList());
  }
}
