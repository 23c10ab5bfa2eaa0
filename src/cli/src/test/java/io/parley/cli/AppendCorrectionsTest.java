package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replacing rows, undoing loads, and rows whose entries somebody has removed. */
@NullMarked
class AppendCorrectionsTest extends ExportsFixture {
  private static final String ROUTE = "/streams/s/corrections";
  private static final String HEADER = "Invoice ID,Customer,Date,Total\n";

  @BeforeEach
  void define() {
    defineView("Date", "Total");
  }

  private static String rows(int first, int last) {
    return numbers(first, last).replace("\n", ",acme,2026-03-02,1.00\n");
  }

  /** Corrects as a person does. The JSON is given with single quotes. */
  private void correct(String members) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(cluster.url("n1") + "/parley/api/v1" + ROUTE))
            .header("Content-Type", "application/json")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    ("{'reason':'checked'," + members + "}").replace('\'', '"')))
            .build();
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(201, response.statusCode(), response.body());
  }

  private String entryWith(String text) {
    String line =
        parley("tail s --json")
            .out()
            .lines()
            .filter(one -> one.contains(text))
            .findFirst()
            .orElseThrow();
    Fields entry = Fields.parse(line).orElseThrow();
    return entry.text("origin") + "/" + entry.text("sequence");
  }

  @Test
  void anIdThatTheNodeHasForgottenCanBeUsedForAnotherSale() throws IOException {
    parley("append s", IDS, write("march.csv", HEADER + "1,acme,2026-03-02,1.00\n")).expect(0);
    cluster.advance(Duration.ofDays(8));
    Path april = write("april.csv", HEADER + "1,acme,2026-04-02,2.00\n");
    parley("append s", IDS, april).expect(6, "--unmatched-rows add");
    parley("append s --unmatched-rows add", IDS, april).expect(0, "Appended 1 entry");
    assertEquals("2 for 3.00", totals("--key", "acme"));
  }

  @Test
  void aLateCorrectedExportIsNotStoredBesideTheOldOne() throws IOException {
    parley("append s", IDS, export("wrong.csv")).expect(0);
    cluster.advance(Duration.ofDays(8));
    parley("append s", IDS, export("corrected.csv")).expect(6, "line 3: ", "--replace");
    parley("append s --replace", IDS, export("corrected.csv")).expect(0, "replaced 1");
    assertEquals("2 for 29.00", totals("--key", "acme"));
  }

  @Test
  void aRowThatMayNotReplaceItsEntryIsNotStoredBesideIt() throws IOException {
    parley("append s", IDS, write("a.csv", HEADER + "1,acme,2026-03-02,1.00\n")).expect(0);
    parley("streams set s --no-correctable").expect(0);
    cluster.advance(Duration.ofDays(8));
    Path corrected = write("b.csv", HEADER + "1,acme,2026-03-03,2.00\n");
    parley("append s --replace --dry-run", IDS, corrected).expect(2, "0 new", "1 changed");
    parley("append s --replace", IDS, corrected).expect(6, "line 2: ", "forbids corrections");
    assertEquals("1 for 1.00", totals());
  }

  @Test
  void aRowCannotReplaceOneOfSeveralEventsWithItsId() throws IOException {
    for (String month : List.of("03", "04")) {
      parley(
              "append s --unmatched-rows add",
              IDS,
              write(month + ".csv", HEADER + "1,acme,2026-" + month + "-02,1.00\n"))
          .expect(0);
      cluster.advance(Duration.ofDays(8));
    }
    parley("append s --replace", IDS, write("b.csv", HEADER + "1,acme,2026-04-03,2.00\n"))
        .expect(6, "2 events have this id");
    assertEquals("2 for 2.00", totals());
  }

  @Test
  void aStreamThatRequiresOpTakesTheCorrectionsOfLoads() throws IOException {
    parley("streams set s --require-op").expect(0);
    parley("append s", IDS, export("wrong.csv")).expect(0);
    parley("append s --replace", IDS, export("corrected.csv")).expect(0, "replaced 1");
    parley("append s --undo wrong.csv").expect(0, "Voided");
  }

  @Test
  void anUndoThatCannotBeRecordedVoidsNothing() throws IOException {
    parley("append s", IDS, export("wrong.csv")).expect(0);
    cluster.next("/batch", problem(403, "forbidden", "writeNames"));
    parley("append s --undo wrong.csv").expect(3, "nothing was changed", "append/s/");
    assertEquals("3 for 106.00", totals());
  }

  @Test
  void anUndoKeepsTheRowsOfLaterFilesAndNamesThem() throws IOException {
    Path overlapping = write("b.csv", HEADER + rows(3, 4));
    parley("append s --missing keep", IDS, write("a.csv", HEADER + rows(1, 3)), overlapping)
        .expect(0);
    parley("append s", IDS, write("c.csv", HEADER + rows(5, 6)), overlapping).expect(0);
    assertEquals("", parley("append s --dry-run --undo c.csv").expect(0).err());
    parley("append s --undo a.csv")
        .expect(0, "Voided 2 entries", "kept 1 that other files have too (" + overlapping + ")");
    assertEquals("4 for 4.00", totals());
  }

  @Test
  void neighboursThatFillSeveralPagesAreAllVoided() throws IOException {
    String wide = rows(1, 40).replace("\n", "," + "x".repeat(30_000) + "\n");
    parley("append s", IDS, write("a.csv", HEADER.replace("\n", ",Note\n") + wide)).expect(0);
    parley("append s", IDS, write("b.csv", HEADER + rows(41, 42))).expect(0);
    parley("append s --undo a.csv").expect(0, "Voided 40 entries");
    assertEquals("2 for 2.00", totals());
  }

  @Test
  void aCorrectedExportReplacesItsChangedRowsOnlyOnRequest() throws IOException {
    parley("append s", IDS, export("wrong.csv")).expect(0);
    parley("append s", IDS, export("corrected.csv"))
        .expect(6, "line 3: ", "\"100-02\"", "--replace");
    assertEquals("2 for 101.00", totals("--key", "acme"));
    parley("append s --replace", IDS, export("corrected.csv")).expect(0, "replaced 1", "skipped 2");
    parley("append s --replace", IDS, export("corrected.csv"))
        .expect(0, "0 entries to s; skipped 3");
    parley("append s", IDS, export("wrong.csv"))
        .expect(0, "line 3: its entry has been corrected since");
    assertEquals("2 for 29.00", totals("--key", "acme"));

    parley("append s --undo corrected.csv").expect(0, "Voided 0", "replaced (1)", "--replace");
    parley("append s --replace", IDS, export("wrong.csv")).expect(0, "replaced 1");
    assertEquals("2 for 101.00", totals("--key", "acme"));
    parley("append t --replace", export("corrected.csv")).expect(2, "needs --id-field", "--undo");
  }

  @Test
  void aFileOrAPipeCanBeCorrectedUnderItsOwnName() throws IOException {
    String before = HEADER + rows(1, 70);
    String after = before.replace("66,acme,2026-03-02,1", "66,acme,2026-03-02,5");
    parley("append s", IDS, write("t.csv", before)).expect(0);
    parley("append s --replace", IDS, write("t.csv", after)).expect(0, "replaced 1; skipped 69");
    assertEquals("70 for 74.00", totals());
    piped(before, "append t --csv --source till", (Object) IDS).expect(0);
    piped(after, "append t --csv --source till", (Object) IDS).expect(2, "add --replace");
    piped(after, "append t --csv --source till --replace", (Object) IDS).expect(0, "replaced 1");
  }

  @Test
  void aReplacementAfterTheClosingIsBilledAsTheDifference() throws IOException {
    parley(
            "append s",
            IDS,
            write("t.csv", Files.readString(export("wrong.csv")).replace("2026", "2020")))
        .expect(0);
    parley("close v 2020-03").expect(0);
    parley(
            "append s --replace",
            IDS,
            write("t.csv", Files.readString(export("corrected.csv")).replace("2026", "2020")))
        .expect(0);
    parley("close v 2020-03").expect(0, "statement 2");
    parley("statement v 2020-03 2 --key acme").expect(0, "-72.00");
    assertEquals("2 for 29.00", totals("--key", "acme"));
  }

  @Test
  void anErasedRowIsNamedAndComesBackOnlyOnRequest() throws IOException {
    parley("append s", IDS, export("wrong.csv")).expect(0);
    parley("erase --yes --reason wrong --entry", entryWith("100-02")).expect(0);
    parley("append s --replace", IDS, export("corrected.csv"))
        .expect(6, "line 3: its entry was erased", "--removed-rows restore");
    parley("append s", IDS, export("wrong.csv")).expect(0, "left out 1 erased", "warning: line 3");
    assertEquals(
        "",
        piped(
                Files.readString(export("wrong.csv")),
                "append s --csv --removed-rows skip",
                (Object) IDS)
            .expect(0, "left out 1")
            .err());
    assertEquals("1 for 10.00", totals("--key", "acme"));
    parley("append s --removed-rows restore", IDS, export("corrected.csv"))
        .expect(0, "Appended 1 entry");
    assertEquals("2 for 29.00", totals("--key", "acme"));
  }

  @Test
  void aLoadWithTheWrongDatePatternCanBeErasedOrUndoneAndLoadedAgain() throws IOException {
    Path file = export("day-month.csv");
    String right = "append s --date Date=MM/dd/yyyy";
    parley("append s --date Date=dd/MM/yyyy", IDS, file).expect(0);
    parley("append s --undo day-month.csv --dry-run").expect(0, "Would void 2 entries");
    assertEquals("2 for 30.00", totals());
    parley("append s --undo day-month.csv").expect(0, "Voided 2 entries");
    assertEquals("nothing", totals());
    parley(right, IDS, file).expect(0, "Appended 2 entries");
    assertEquals("2 for 30.00", totals("--from", "2026-03-01", "--to", "2026-04-01"));
    parley("append s --undo day-month.csv").expect(0, "Voided 2 entries");

    parley("append s --date Date=dd/MM/yyyy", IDS, file).expect(0, "Appended 2 entries");
    parley("erase --yes --key acme --reason wrong").expect(0);
    parley(right, IDS, file).expect(6, "was erased", "--removed-rows restore");
    parley(right + " --removed-rows restore", IDS, file).expect(0, "Appended 2 entries");
    assertEquals("2 for 30.00", totals("--from", "2026-03-01", "--to", "2026-04-01"));
  }

  @Test
  void undoingALoadSparesTheRowsThatItFoundThere() throws IOException {
    Path early = write("a.csv", HEADER + rows(1, 3));
    Path late = write("b.csv", HEADER + rows(3, 6));
    parley("append s --batch 2 --missing keep", IDS, early, late).expect(0);
    parley("append s --undo b.csv").expect(0, "Voided 3 entries");
    assertEquals("3 for 3.00", totals());
    parley("append s --missing keep", IDS, late).expect(0, "Appended 3 entries", "skipped 1");
    parley("append s --undo s:a.csv@1").expect(0, "Voided 2 entries", "kept 1");
    parley("append s --undo a.csv").expect(0, "undone already");
    parley("append s", IDS, late).expect(0, "Appended 0", "skipped 4");
    assertEquals("4 for 4.00", totals());
    parley("append s --loads").expect(0, "s:a.csv@1", "undone", "finished");
    parley("append s --undo c.csv").expect(6, "remembers no load of c.csv");
  }

  @Test
  void theLoadsOfAGrowingFileWithoutIdsAreUndoneLatestFirst() throws Exception {
    parley("append s", write("t.csv", HEADER + rows(1, 2))).expect(0);
    parley("append s", extend("t.csv", rows(3, 5))).expect(0, "Appended 3");
    String source = lastSource();
    parley("append s --undo s:t.csv@1").expect(6, source + "@2 continues it");
    parley("append s --undo t.csv").expect(0, "Voided 3 entries");
    Path file = write("t.csv", HEADER + rows(1, 2) + rows(7, 8));
    parley("append s", file).expect(0, "Appended 2 entries to s; skipped 2");
    assertEquals("4 for 4.00", totals());

    correct("'op':'void','source':'%s','sourceSequence':7".formatted(source));
    parley("append s", file)
        .expect(0, "line 5: its entry was voided", "skipped 3", "left out 1 voided");
    parley("append s --removed-rows restore", file).expect(0, "Appended 1 entry");
    assertEquals("4 for 4.00", totals());
    parley("append s --undo t.csv").expect(0, "Voided 1 entry");
    parley("append s --undo s:t.csv@3").expect(0, "Voided 2 entries");
    parley("append s --undo s:t.csv@1").expect(0, "Voided 2 entries");
    parley("append s", file).expect(0, "Appended 4 entries");
    assertEquals("4 for 4.00", totals());
  }

  @Test
  void whatAPersonHasCorrectedOrVoidedSurvivesOtherLoads() throws Exception {
    Path file = write("a.csv", HEADER + rows(1, 3));
    parley("append s", IDS, file).expect(0);
    correct("'op':'void','id':'1'");
    correct("'id':'2','json':{'Date':'2026-03-02','Total':'7.00'}");
    Path next = write("b.csv", HEADER + rows(0, 2));
    parley("append s", IDS, next).expect(6, "lacks 1 row");
    parley("append s --missing keep", IDS, next).expect(6, "line 3: its entry was voided");
    assertEquals("2 for 8.00", totals());
    parley("append s --removed-rows skip --missing keep", IDS, next)
        .expect(0, "Appended 1 entry", "line 4: its entry has been corrected");
    assertEquals("3 for 9.00", totals());
    parley("append s --undo a.csv")
        .expect(0, "Voided 1 entry", "kept 1", "1 had been erased or voided");
    parley("append s --replace --removed-rows skip --missing keep", IDS, file)
        .expect(0, "Appended 1 entry", "left out 1 voided");
    assertEquals("3 for 9.00", totals());
  }

  @Test
  void anErasedRowWithoutAnIdDoesNotComeBackWithAnUndoneLoad() throws IOException {
    Path file = export("wrong.csv");
    parley("append s --key-field Customer", file).expect(0);
    parley("erase --yes --key birch --reason asked").expect(0);
    parley("append s --undo wrong.csv").expect(0, "Voided 2 entries");
    parley("append s --key-field Customer", file)
        .expect(6, "1 entry of the undone load", "--removed-rows restore");
    assertEquals("nothing", totals());
    parley("append s --key-field Customer --removed-rows restore", file).expect(0, "Appended 3");
    parley("append s --key-field Customer", file).expect(0, "Appended 0");
  }

  @Test
  void anInterruptedLoadIsUndoneWhole() throws IOException {
    for (String ids : List.of("--row-ids", "--csv")) {
      Path file =
          write(
              ids.substring(2) + ".csv",
              HEADER + (ids.equals("--csv") ? rows(1, 7) : rows(11, 17)));
      cluster.next("/batch", cluster::serve, cluster::swallow);
      parley("append s --batch 2 --retry 0s", ids, file).expect(3);
      cluster.next("/batch", cluster::swallow);
      parley("append s --batch 2", ids, file).expect(0);
      assertEquals("7 for 7.00", totals());
      cluster.next(ROUTE, cluster::serve, cluster::swallow);
      parley("append s --retry 0s --undo", file).expect(3);
      parley("append s --undo", file).expect(0, "Voided 7 entries");
      assertEquals("nothing", totals());
    }
  }

  @Test
  void rowIdsOutlastTheTimeForWhichAnAppendRemembersThem() throws IOException {
    parley("append s --row-ids", write("a.csv", HEADER + rows(1, 2))).expect(0);
    cluster.advance(Duration.ofDays(30));
    parley("append s --row-ids --missing keep", write("b.csv", HEADER + rows(2, 3)))
        .expect(0, "Appended 1 entry");
  }
}
