package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports that cover a time again: the questions, their advice, and files that replace others. */
@NullMarked
class AppendSupersedeTest extends ExportsFixture {
  private static final String ROUTE = "/streams/s/corrections";

  private Path small(String name) throws IOException {
    return write(name, Files.readString(Path.of("src/test/resources/exports/small", name)));
  }

  /** A row such as b25 has the id b, the day 2 and the cost 5. */
  private Path costs(String name, String rows) throws IOException {
    return write(
        name, "Id,Date,Cost\n" + rows.replaceAll("(\\w)(\\d)(\\d) ?", "$1,2020-03-0$2,$3\n"));
  }

  private static String advice(Run run, String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(run.err() + run.out());
    assertTrue(found.find(), run.err() + run.out());
    return "append s " + found.group().replace("\"", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--row-ids"})
  void theAdviceForARewrittenColumnCountsEachRowOnce(String ids) throws IOException {
    defineView("Date", "Tokens");
    Object files = new Path[] {small("rolling-1.csv"), small("rolling-2.csv")};
    Run asked = parley("append s", ids, files).expect(6, "lacks 1 row");
    String advised = advice(asked, "(--overlap same )?--missing void");
    for (int run = 0; run < 2; run++) {
      parley(advised, ids, files).expect(0);
      assertEquals("3 for 700", totals());
    }
  }

  @Test
  void numberedIdsOutlastEqualTimesAndChangedColumns() throws IOException {
    defineView("At", "N");
    for (int day = 3; day <= 9; day++) {
      StringBuilder rows = new StringBuilder(day > 5 ? "N,Kind,At,More\n" : "N,Kind,At\n");
      for (int n = 3 * day + 2; n > 3 * day - 6; n--) {
        rows.append(
            "%s,k%s,2020-03-0%sT10:0%s:00Z%s\n"
                .formatted(n, n * day, n / 3, n == 17 ? 1 : n % 3, day > 5 ? ",x" : ""));
      }
      Path file = write("usage.csv", rows.toString());
      assertEquals("", parley("append s --id-field At --row-ids --replace", file).expect(0).err());
    }
    assertEquals("26 for 429", totals());
  }

  @Test
  void aRestatedFileIsNoticedAndItsAdviceVoidsWhatItLacks() throws IOException {
    defineView("Date", "Cost");
    Path restated = small("restated-2.csv");
    Run run = parley("append s --id-field Id --replace", small("restated-1.csv"), restated);
    String advised = advice(run.expect(6, "lacks 1 row"), "--missing void");
    parley(advised + " --replace --dry-run", restated).expect(0, "would void 1");
    assertEquals("2 for 30.00", totals());
    parley(advised + " --replace", restated).expect(0, "voided 1");
    assertEquals("2 for 28.00", totals());
    parley("append t --id-field Id --replace", costs("a.csv", "a11 b12"), costs("b.csv", "a11 c13"))
        .expect(6, "lacks 1 row");
  }

  @Test
  void aForgottenKeyIsAddedByAReload() throws IOException {
    defineView("Date", "Amount");
    Path tips = small("tips.csv");
    parley("append s", tips).expect(0);
    parley("append s --key-field Customer", tips).expect(2, "the same rows", "--reload");
    parley("append s --key-field Customer --reload", tips).expect(0, "voided 4");
    assertEquals("4 for 125.00", totals());
    assertEquals("2 for 40.00", totals("--key", "acme"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--row-ids", "--id-field=Id"})
  void onlyATimeThatTheSameShopHasLoadedRaisesAQuestion(String ids) throws IOException {
    Object consecutive = new Path[] {costs("a.csv", "a11 b31"), costs("b.csv", "c31 d51")};
    assertEquals("", parley("append s --key x", ids, consecutive).err());
    assertEquals("", parley("append s --key x", ids, costs("b.csv", "c31 d51 e41")).err());
    assertEquals("", parley("append s --key y", ids, costs("c.csv", "f11 g31")).err());
    parley("append s --key y", ids, costs("d.csv", "h12 i32")).expect(6, "lacks 2 rows", "c.csv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--row-ids", "--id-field=Id", "--id-field=Id --source=till"})
  void onlyTheLastVersionOfAFileCountsDespiteLostResponses(String ids) throws IOException {
    defineView("Date", "Cost");
    parley("append s " + ids, costs("t.csv", "a11 b22 c33")).expect(0);
    String command = "append s --batch 2 --retry 0s --force --supersede t.csv " + ids;
    for (String rows : List.of("a11 b25 d44", "a11 b25", "b25 c33 e51", "a11 b22 c33", "f19")) {
      Path file = costs("t.csv", rows);
      cluster.next("/batch", cluster::swallow);
      parley(command, file).expect(3);
      int[] costs = Stream.of(rows.split(" ")).mapToInt(row -> row.charAt(2) - '0').toArray();
      for (int run = 0; run < 2; run++) {
        parley(command, file).expect(0);
        assertEquals(costs.length + " for " + IntStream.of(costs).sum(), totals(), rows);
      }
    }
  }

  @Test
  void billedRowsThatAFileOnlyFoundAreCreditedAndStayOut() throws IOException {
    defineView("Date", "Cost");
    Object files = new Path[] {costs("a.csv", "a11 b27"), costs("b.csv", "b27 c33")};
    parley("append s --id-field Id", files).expect(0);
    parley("close v 2020-03").expect(0);
    parley("append s --id-field Id --supersede a.csv", costs("e.csv", "a11")).expect(0);
    assertEquals("3 for 11", totals());
    parley("append s --id-field Id --supersede b.csv", costs("c.csv", "c33")).expect(0);
    parley("append s --id-field Id", files).expect(0, "left out 1 voided");
    parley("append s --supersede b.csv", costs("d.csv", "d33")).expect(6, "s:c.csv");
    parley("close v 2020-03").expect(0);
    parley("statement v 2020-03 2").expect(0, "-7");
    assertEquals("2 for 4", totals());
  }

  @Test
  void anObstacleChangesNothing() throws IOException {
    defineView("Date", "Cost");
    parley("append s --key-field Id", costs("a.csv", "a11 b22")).expect(0);
    String command = "append s --key-field Id --supersede a.csv";
    parley(command, write("bad.jsonl", "{\"Id\":\"c\"}\n{]\n")).expect(6, "line 2");
    parley(command, write("empty.jsonl", "")).expect(6, "no rows");
    Path file = costs("b.csv", "a15");
    cluster.next(ROUTE, problem(403, "forbidden", "needs the role parley-corrector"));
    parley(command, file).expect(3, "nothing was changed");
    assertEquals("2 for 3", totals());
    parley("erase --yes --key b --reason asked").expect(0);
    parley(command, file).expect(6, "may be one of them");
    parley(command + " --removed-rows restore", file).expect(0, "voided 1");
    assertEquals("1 for 5", totals());
  }

  @Test
  void anExpiredLoadCannotBeSuperseded() throws IOException {
    parley("streams set s --retention 1h").expect(0);
    parley("append s", write("old", numbers(1, 512))).expect(0);
    cluster.advance(Duration.ofDays(1));
    parley("append s --supersede old", write("new", "7\n")).expect(6, "expired");
    assertEquals("", payloads());
  }

  @Test
  void otherLoadsOfASourceAreNotVoidedUnasked() throws IOException {
    parley("append s --id-field Id", costs("g.csv", "a11")).expect(0);
    parley("append s --id-field Id", costs("g.csv", "a11 b22")).expect(0);
    Path day = costs("day.csv", "c33");
    parley("append s --supersede s:g.csv@2", day).expect(6, "s:g.csv@1");
    String till = "append t --source till --id-field Id --replace";
    parley(till, costs("day.csv", "a11")).expect(0);
    parley(till, costs("day.csv", "c33")).expect(0);
    parley(till, day, "--reload").expect(6, "till@1");
    parley(till, day, "--supersede=day.csv").expect(6, "till@1");
    parley(till, day, "--supersede=till").expect(0, "voided 1");
  }

  @Test
  void aNameMeansTheFileInTheSameFolder() throws IOException {
    Files.createDirectory(folder.resolve("n"));
    Files.createDirectory(folder.resolve("s"));
    parley("append s", costs("n/a.csv", "a11 b12"), costs("s/a.csv", "c13")).expect(0);
    parley("append s --supersede a.csv", costs("b.csv", "a15")).expect(6, "whole path");
    parley("append s --supersede a.csv", costs("n/b.csv", "a15")).expect(0, "voided 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--id-field=Id"})
  void aSupersededFileComesBackOnlyOnRequest(String ids) throws IOException {
    defineView("Date", "Cost");
    Path old = costs("a.csv", "a11 b22");
    parley("append s", ids, old).expect(0);
    parley("append s --supersede a.csv", ids, costs("b.csv", "a15 c33")).expect(0);
    parley("append s --replace", ids, old).expect(ids.equals("--csv") ? 2 : 6, "--supersede");
    assertEquals("2 for 8", totals());
    parley(advice(parley("append s --undo b.csv"), "--supersede .*"), ids, old).expect(0);
    assertEquals("2 for 3", totals());
  }

  @Test
  void idsThatOtherRowsMayHaveAreNotProposed() throws IOException {
    Path north = costs("n.csv", "a11 b22");
    assertFalse(parley("append s --dry-run --key n", north).out().contains("--id-field"));
    Path morning = write("m.csv", "Date,Amount\n2020-03-01,5\n2020-03-01,6\n");
    assertFalse(parley("append s --dry-run", morning).out().contains("--id-field"));
    parley("append s --id-field Id --key n", north).expect(0);
    parley("append s --id-field Id --key s --replace", costs("s.csv", "a15"))
        .expect(6, "another key");
  }

  @Test
  void anErasedRowDoesNotTakeItsNeighboursNumber() throws IOException {
    String append = "append s --id-field r --row-ids --key-field who --removed-rows skip";
    parley(append, write("a.csv", "r,who\nr1,alice\nr1,bob\n")).expect(0);
    parley("erase --yes --key alice --reason asked").expect(0);
    Path swapped = write("b.csv", "r,who\nr1,bob\nr1,alice\n");
    parley(append + " --replace", swapped).expect(6, "skip-all");
    parley(append + " --replace --unmatched-rows add", swapped).expect(6, "skip-all");
    parley(append + "-all --supersede a.csv", swapped).expect(0, "skipped 1", "left out 1 erased");
    assertFalse(payloads().contains("alice"));
  }

  @Test
  void aReloadFindsItsLoadByContentOrIsRefused() throws IOException {
    parley("append s", write("a.csv", "k,n\nx,1\n,7\n")).expect(0);
    Path renamed = write("b.csv", "k,n\nx,1\n,7\n");
    parley("append s --reload --fill-down k", renamed).expect(6, "finds no load");
    parley("append s --reload --key x", renamed).expect(0, "voided 2");
  }

  @Test
  void filesThatOverlapGetIdsByAReload() throws IOException {
    defineView("Date", "Cost");
    Object files = new Path[] {costs("a.csv", "a11 b22"), costs("b.csv", "b22 c33")};
    parley("append s", files).expect(0, "skipped 1");
    String advised = "append s --id-field Id";
    parley(advised, files, "--reload").expect(0);
    parley(advised, costs("c.csv", "c35 d41"), "--replace").expect(0);
    assertEquals("4 for 9", totals());
    parley("append t", write("d.csv", "k,n\nx,1\n"), write("e.csv", "k,n\ny,2\nx,1\n"))
        .expect(6, "--overlap same");
  }

  @ParameterizedTest
  @ValueSource(strings = {"eve", "eve bob ann", "ann bob joe eve"})
  void anErasedRowThatGetsAnotherNumberStaysOut(String given) throws IOException {
    String append =
        "append s --id-field r --row-ids --key-field who --removed-rows skip --replace --unmatched-rows add --missing keep --batch 1 --header-line 1";
    parley(append, write("a.csv", "r,who\nr1,ann\nr1,bob\nr1,eve\nr2,tom\n")).expect(0);
    parley("erase --yes --key eve --reason asked").expect(0);
    parley(append, write("c.csv", "r,who\n" + given.replaceAll("(\\w+) ?", "r1,$1\n")))
        .expect(6, "--removed-rows");
    assertFalse(payloads().contains("eve"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--csv", "--row-ids", "--id-field=Id"})
  void aRollingWindowSupersedesOnlyByForce(String ids) throws IOException {
    defineView("Date", "Cost");
    parley("append s", ids, costs("a.csv", "a11 b22")).expect(0);
    Path next = costs("b.csv", "b22 c34");
    parley("append s --supersede a.csv", ids, next).expect(6, "begins later", "--force");
    assertEquals("2 for 3", totals());
    parley("append s --supersede a.csv --force", ids, next).expect(0);
    parley("append s --removed-rows restore", ids, costs("old.csv", "a11")).expect(0);
    assertEquals("3 for 7", totals());
    assertEquals("", parley("append s --supersede b.csv", ids, costs("c.csv", "c35")).err());
  }

  @Test
  void rowsThatAnEarlierReleaseSkippedAreNamed() throws IOException {
    parley("append s --id-field Id", costs("a.csv", "a11"), costs("b.csv", "b12 a11")).expect(0);
    String names = parley("registers list append/ --json").expect(0).out();
    for (MatchResult name : Pattern.compile("append/s/\\w{32}").matcher(names).results().toList()) {
      Fields value = Fields.parse(parley("registers get", name.group()).out()).orElseThrow();
      value.json().remove("ranges");
      cluster.batch(Fields.of("op", "put", "name", name.group(), "json", value.json()).toString());
    }
    parley("append s --missing keep --supersede b.csv", costs("c.csv", "b13"))
        .expect(0, "skipped as known");
    assertFalse(
        parley("append s --missing keep --force --supersede a.csv", costs("d.csv", "a13"))
            .expect(0)
            .err()
            .contains("skipped as known"));
  }
}
