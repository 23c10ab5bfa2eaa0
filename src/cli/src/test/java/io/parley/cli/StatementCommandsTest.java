package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NullMarked
class StatementCommandsTest extends CommandFixture {
  private static final String STATEMENTS = "/views/usage/periods/2020-01/statements";

  private static final String COUNTS =
      "RECEIVED BILLED UNBILLED REPEATED REJECTED CONFLICTS ERASED LOST";

  @BeforeEach
  void define() {
    piped(
            """
            {"streams":["usage.*"],"time":"/at","period":"month","fields":{"model":"/model"},
             "values":{"tokens":{"sum":"/tokens"},"models":{"unique":"/model"},"last":{"latest":"/model"}}}""",
            "views define usage")
        .expect(0);
    call("acme", "x", "1.25");
    call("acme", "y", "2");
    call("zeta", "x", "4");
  }

  private void call(String key, String model, String tokens) {
    piped(
            "{'id':'%1$s%3$s','who':'%1$s','at':'2020-01-05T10:00:00Z','model':'%2$s','tokens':'%3$s'}\n"
                .formatted(key, model, tokens)
                .replace('\'', '"'),
            "append usage.eu --key-field who --id-field id")
        .expect(0);
  }

  private Path policy() throws IOException {
    try (InputStream in =
        URI.create(cluster.url("n1") + "/parley/api/v1/tlog/policy").toURL().openStream()) {
      return Files.write(folder.resolve("policy"), in.readAllBytes());
    }
  }

  private static List<String> rows(Run run) {
    return run.expect(0).out().lines().map(line -> line.replaceAll(" +", " ")).toList();
  }

  @Test
  void aLateEntryIsUnbilledUntilItsSupplement() {
    parley("statement usage 2020-01").expect(6, "no statement yet");
    parley("close usage 2020-01")
        .expect(0, "Closed as statement 1 of 2020-01", "3 entries, 2 keys");
    parley("close usage 2020-01").expect(0, "Nothing is new since statement 1");
    call("acme", "x", "8");
    assertEquals(
        List.of("KEY TOKENS MODELS LAST", "acme 8 0 x"),
        rows(parley("statement usage 2020-01 --unbilled")));
    parley("statement usage 2020-01 --unbilled --key zeta --json").expect(0, "\"items\":[]");
    parley("statement usage 2020-01").expect(0, "3.25", "no statement has 1 entry of 2020-01");
    parley("close usage 2020-01 --json").expect(0, "\"number\":2");
    assertEquals("2020-01 closed 4 0 0 1 final, 2 final - -", rows(parley("periods usage")).get(1));
    assertEquals(1, rows(parley("periods usage --state open")).size());
    assertEquals(2, rows(parley("statement usage 2020-01 --json")).size());
    assertEquals(
        List.of("acme x 1.25 - x", "acme y 2 - y"),
        rows(parley("statement usage 2020-01 1 --key acme --by model")).subList(2, 4));
    assertEquals(2, rows(parley("statement usage 2020-01 1 --site berlin --by site")).size());
    parley("statement usage 2020-01 3").expect(6, "has the statements 1, 2");
    parley("statement usage 2020-01 --csv").expect(2, "give its NUMBER");
  }

  private void reject(String time) {
    piped(
            "{\"id\":\"%1$s\",\"who\":\"acme\",\"at\":\"%1$s\",\"tokens\":\"many\"}\n"
                .formatted(time),
            "append usage.eu")
        .expect(0);
  }

  @Test
  void theAccountIsShownBeforeClosingAndIsRecorded() {
    reject("2020-01-06");
    reject("soon");
    Run dry = parley("close usage 2020-01 --dry-run");
    assertEquals(List.of("PERIOD " + COUNTS, "2020-01 4 0 3 0 1 0 0 0"), rows(dry));
    dry.expect(0, "2020-01 has 1 entry that the view rejected", "2020-01 may lack 1 entry");
    parley("statement usage 2020-01").expect(6, "no statement yet");
    for (String command :
        List.of(
            "totals usage",
            "totals usage --csv",
            "statement usage 2020-01 --unbilled",
            "statement usage 2020-01 --unbilled --csv",
            "close usage 2020-01",
            "close usage 2020-01 --force")) {
      parley(command).expect(6, "would leave out 2 entries", "add --partial");
    }
    assertFalse(dry.expect(0, "would leave out 2 entries", "add --partial").err().contains("7.25"));
    parley("close usage 2020-01 --dry-run --partial").expect(0, "bills tokens 7.25");
    parley("statement usage 2020-01 --unbilled --partial").expect(0, "3.25", "result is partial");

    parley("totals usage --partial").expect(0, "7.25", "leave out 2 rejected entries");
    parley("totals usage --from 2020-01-07 --partial")
        .expect(0, "these totals leave out 1 rejected entry;");

    cluster.next(STATEMENTS, problem(409, "period-open", "Not yet"));
    parley("close usage 2020-01").expect(6, "RECEIVED", "2020-01 has 1 entry that");
    assertEquals(1, rows(parley("close usage 2020-01 --partial")).size());
    String billed = "2020-01 4 3 0 0 1 0 0 0";
    assertEquals(billed, rows(parley("statement usage 2020-01 --account")).get(2));
    assertEquals(billed, rows(parley("periods usage --account --state closed")).get(1));
    for (String command : List.of("statement usage 2020-01", "periods usage")) {
      assertTrue(parley(command).expect(0).err().replaceAll(" +", " ").contains(billed), command);
    }
    assertFalse(parley("statement usage 2020-01 --key acme").expect(0).err().contains("RECEIVED"));
    parley("statement usage 2020-01 --account --csv").expect(2, "--account takes no");
  }

  @Test
  void anAccountHasItsSitesAndSaysWhatIsUnknown() {
    String period =
        """
        {'period':'2020-01','start':'2020-01-01','end':'2020-02-01','partial':true,
         'account':{#,'sites':[{'site':'berlin',#}]}}""";
    String counts =
        "'received':null,'billed':0,'unbilled':5,'repeated':0,'rejected':0,'conflicts':2,'erased':3,'lost':null";
    cluster.next(
        "/views/usage/periods/2020-01",
        json(200, period.replace("#", counts)),
        json(200, "{'period':'2020-01','billed':1,'unbilled':2,'rejected':3}"),
        problem(403, "forbidden", "No right"));
    Run run = parley("close usage 2020-01 --dry-run");
    assertEquals(
        List.of(
            "SITE " + COUNTS,
            "berlin unknown 0 5 0 0 2 3 unknown",
            "(all) unknown 0 5 0 0 2 3 unknown"),
        rows(run));
    assertEquals(
        "2020-01 unknown 1 2 unknown 3 unknown unknown unknown",
        rows(parley("close usage 2020-01 --dry-run")).get(1));
    parley("close usage 2020-01").expect(0, "cannot be shown", "Closed as statement 1");
  }

  @Test
  void theNodeGivesTheWarningsOfEveryFormWithTheirCodes() {
    reject("2020-01-06");
    reject("soon");
    assertEquals(
        List.of("entries-undated", "entries-rejected"), codes("close usage 2020-01 --dry-run"));
    assertEquals(
        List.of("entries-undated", "entries-rejected"), codes("close usage 2020-01 --partial"));
    assertEquals(List.of("entries-rejected"), codes("statement usage 2020-01"));
    cluster.next(STATEMENTS + "/1", csv("period;number;status;key\r\n"));
    parley("statement usage 2020-01 --csv").expect(0, "statement 1 leaves out 1 entry");
    parley("erase --key zeta --reason asked --mentions").expect(0);
    assertEquals(
        List.of("statement-lines-gone", "entries-rejected"), codes("statement usage 2020-01"));
    String shown = parley("statement usage 2020-01").expect(0).err();
    assertEquals(1, shown.lines().filter(line -> line.contains("of its lines")).count(), shown);
  }

  private List<String> codes(String command) {
    return Fields.parse(parley(command + " --json").expect(0).out())
        .orElseThrow()
        .texts("warningCodes");
  }

  @Test
  void everyFormOfAStatementWarnsOfErasedLines() {
    parley("close usage 2020-01").expect(0);
    parley("erase --key zeta --reason asked --mentions").expect(0);
    String warning = "lost 1 of its lines";
    assertTrue(parley("statement usage 2020-01 --key zeta").expect(0).err().contains(warning));
    assertFalse(parley("statement usage 2020-01 --key acme").expect(0).err().contains(warning));
    String header = "period;number;status;key\r\n";
    String quoted = "2020-01;1;final;\"a\n2020-01;1;erased;\"\r\n";
    cluster.next(STATEMENTS + "/1", csv(header + quoted + "2020-01;1;erased;\r\n"), csv(header));
    assertTrue(parley("statement usage 2020-01 --csv").expect(0).err().contains(warning));
    assertTrue(
        parley("statement usage 2020-01 --csv --key zeta").expect(0).err().contains(warning));
  }

  private static HttpHandler csv(String text) {
    return exchange -> {
      exchange.getResponseHeaders().add("Content-Type", "text/csv");
      LoopbackCluster.send(exchange, 200, text.getBytes(UTF_8));
    };
  }

  @Test
  void closingNamesMissingNodesUnlessItIsForced() {
    parley("close usage 2999-01").expect(6, "--force");
    cluster.split();
    parley("close usage 2020-01").expect(7, "waits for n2", "--force");
    parley("close usage 2020-01 --force").expect(0, "is provisional", "closed without n2");
  }

  @Test
  void closingAsksAgainWhileTheNodeWorks() {
    cluster.next(STATEMENTS, json(202, "{}"), json(202, "{}"));
    parley("close usage 2020-01 --wait 0s").expect(7, "still closing 2020-01");
    parley("close usage 2020-01").expect(0, "waiting:", "Closed as statement 1");
  }

  @Test
  void aSavedFileVerifies() throws IOException {
    Path policy = policy();
    Path file = folder.resolve("acme.json");
    parley("close usage 2020-01").expect(0);
    parley("statement usage 2020-01 --key acme --entries --receipt", file).expect(0, "Saved");
    Run.of("verify", file, "--policy", policy).expect(0, "tokens = 3.25", "added up   yes");
    parley("statement usage 2020-01 --key zeta --receipt", file).expect(2, "--force");
    parley("statement usage 2020-01 --key zeta --force --receipt", file).expect(0);
    Run.of("verify", file, "--policy", policy).expect(0, "tokens = 4", "added up   no");

    Path gzip = folder.resolve("acme.json.gz");
    parley("statement usage 2020-01 --key acme --entries --progress --receipt", gzip)
        .expect(0, "100% of 2");
    Run.of("verify", gzip, "--policy", policy).expect(0, "added up   yes");
    Files.write(gzip, Arrays.copyOf(Files.readAllBytes(gzip), (int) Files.size(gzip) - 1));
    Run.of("verify", gzip, "--policy", policy).expect(2, "gzip data is truncated");
  }

  @Test
  void aFileWarnsOfFormulasThatMayTellOfOtherCustomers() {
    piped(
            """
            {"streams":["usage.*"],"time":"/at","period":"month","filter":"who <> 'test'",
             "computed":{"price":"case who when 'zeta' then 1 else 2 end","cost":"tokens * price"},
             "values":{"amount":{"sum":"cost"}}}""",
            "views define priced")
        .expect(0);
    parley("close priced 2020-01").expect(0);
    String save = "statement priced 2020-01 --key acme --receipt";
    parley(save, folder.resolve("whole")).expect(0, "names or prices (price, filter)");
    assertFalse(
        parley(save, folder.resolve("bare"), "--totals-only").expect(0).err().contains("prices"));
  }

  @Test
  void aFileThatIsNotWholeIsNotKept() {
    Path file = folder.resolve("acme.json");
    parley("close usage 2020-01").expect(0);
    cluster.next(
        STATEMENTS + "/1/receipt",
        json(200, "{'format':'parley-statement@v1','entryReceipts':["),
        problem(503, "not-signed", "Not signed yet"));
    parley("statement usage 2020-01 --key acme --receipt", file).expect(3, "not a whole");
    parley("statement usage 2020-01 --key acme --retry 0s --receipt", file).expect(7, "Not signed");
    parley("statement usage 2020-01 --key nobody --receipt", file).expect(6, "nobody");
    assertFalse(Files.exists(file));
  }

  @Test
  void recomputesWhatTheNodesClosed() throws IOException {
    Path policy = policy();
    piped(
            "{\"at\":\"2020-01-09\",\"tokens\":1,\"model\":\"z\"}\n",
            "append usage.us --url",
            cluster.url("n2"))
        .expect(0);
    parley("close usage 2020-01").expect(0);
    call("acme", "x", "8");
    call("acme", "z", "9");
    parley("close usage 2020-01").expect(0);
    Object[] recompute = {
      "recompute",
      cluster.url("n2") + "/parley",
      "usage",
      "2020-01",
      "--policy",
      policy,
      "--partial"
    };
    Run.of(recompute).expect(0, "ok statement 1", "4 of its 4", "ok statement 2");
    parley("erase --key zeta --reason asked --keep-mentions").expect(0);
    Run.of(recompute).expect(0, "PARTLY CHECKED statement 1", "1 erased");

    piped("{\"at\":\"2020-02-09\",\"model\":\"z\",\"tokens\":1}\n", "append usage.us").expect(0);
    parley("close usage 2020-02").expect(0);
    String both = Run.of(recompute).out();
    recompute[3] = "2020-02";
    both += Run.of(recompute).expect(0, "1 of its 1").out();
    recompute[3] = "all";
    assertEquals(both, Run.of(recompute).expect(0).out());
    Run.of(recompute, 1).expect(2, "exactly one PERIOD");
    recompute[3] = "2020-02,2019-12,2020-01";
    assertEquals(both, Run.of(recompute).expect(6, "no statement of 2019-12").out());
  }

  @Test
  void joinsPagesOfOneStatementOnly() {
    parley("close usage 2020-01").expect(0);
    String page = "{'id':'%s','number':1,'erased':1,'items':[{'key':'%s'}],'next':'k','more':%s}";
    cluster.next(
        STATEMENTS + "/1",
        json(200, page.formatted("a", "acme", true)),
        json(200, page.formatted("a", "zeta", false)),
        json(200, page.formatted("a", "acme", true)),
        json(200, page.formatted("b", "zeta", false)));
    parley("statement usage 2020-01").expect(0, "acme\nzeta", "lost 2 of its lines");
    parley("statement usage 2020-01").expect(6, "superseded while it was read");
  }

  @Test
  void savesTheNodesCsv() throws IOException {
    parley("close usage 2020-01").expect(0);
    cluster.next(
        STATEMENTS + "/1",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "text/csv");
          LoopbackCluster.send(exchange, 200, exchange.getRequestURI().getQuery().getBytes(UTF_8));
        });
    Path file = folder.resolve("january.csv");
    parley("statement usage 2020-01 --csv --by model --separator tab -o", file).expect(0);
    assertEquals("by=key,model&separator=tab", Files.readString(file));
  }

  @Test
  void explainsWrongOptionsAndHolds() {
    parley("statement usage 2020-01 --receipt f").expect(2, "needs --key");
    parley("statement usage 2020-01 --key a --site b --receipt f").expect(2, "--site");
    parley("statement usage 2020-01 --entries").expect(2, "need --receipt");
    parley("statement usage 2020-01 --partial").expect(2, "needs --unbilled");
    parley("statement usage 2020-01 1 --unbilled").expect(2, "takes no NUMBER");
    parley("statement usage January").expect(2, "want a month");
    cluster.next(
        "/streams/usage.eu",
        json(
            200,
            "{'heldBy':[{'kind':'statement','name':'usage','since':'2020-01-01T00:00:00Z'}]}"));
    assertTrue(
        rows(parley("streams show usage.eu")).stream()
            .anyMatch(row -> row.startsWith("held by the next statement of view usage")));
  }
}
