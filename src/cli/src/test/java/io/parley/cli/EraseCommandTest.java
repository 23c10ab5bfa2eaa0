package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class EraseCommandTest extends CommandFixture {
  private static final HttpHandler FINISHED = json(200, "{'erasures':{'finished':true}}");

  private static HttpHandler heldSince(String year) {
    return json(
        200,
        """
        {'node':'n1','ready':true,'erasures':{'finished':false,'unfinished':2,'overdue':true,
         'since':'%s-01-01T00:00:00.000000Z','heldBy':[
          {'node':'n1','kind':'archive','detail':'In the archive.'},
          {'node':'n2','kind':'archive','detail':'In the archive.'},
          {'node':'n3','kind':'unreachable','detail':'Unreachable.'}]}}
        """
            .formatted(year));
  }

  private void appendPeople(String stream) {
    piped("{\"k\":\"ann\"}\n{\"k\":\"bob\"}\n", "append " + stream + " --key-field k").expect(0);
  }

  @Test
  void itErasesAKeyInOneStreamOrInAllOrOneEntry() {
    appendPeople("a");
    appendPeople("b");
    parley("erase --key ann --stream a --reason asked").expect(0, "Erased 1 entry");
    assertTrue(payloads().contains("ann"));
    parley("erase --key ann --reason asked --json").expect(0, "\"entries\":1");
    assertEquals("{\"k\":\"bob\"}\n".repeat(2), payloads());
    Fields last = Fields.parse(parley("tail b -n 1 --json").out()).orElseThrow();
    parley("erase --entry", last.text("origin") + "/" + last.text("sequence"), "--reason", "a & b")
        .expect(0, "Erased 1 entry");
    assertEquals("{\"k\":\"bob\"}\n", payloads());
    parley("tail b -n 1 --json").expect(0, "a & b");
  }

  @Test
  void anIncompleteSearchIsNamedByACheckButNotByAnotherErasure() {
    HttpHandler status =
        json(
            200,
            """
            {'erasures':{'finished':true,'incomplete':[
              {'time':'1999-01-01T00:00:00.000000Z','warning':'no body','warningCode':'x'}]}}
            """);
    appendPeople("a");
    cluster.next("/status", status, status, status);
    parley("erase --check --wait").expect(6, "--partial");
    assertEquals(
        List.of(
            "Incomplete: what was found and chosen is erased, but data may remain",
            "  erasure of 1999-01-01T00:00:00Z: no body"),
        parley("erase --check --partial").expect(0).out().lines().toList());
    parley("erase --key ann --reason r --wait").expect(0, "Finished everywhere");
  }

  @Test
  void anErasureThatFindsNothingDoesNotSayThatItHasFinished() {
    cluster.next("/status", FINISHED);
    Run run = parley("erase --key ann --reason r --wait").expect(0, "Nothing was erased");
    assertFalse(run.out().contains("inished"), run::out);
  }

  @Test
  void aKeyWithALeadingZeroGetsNoAdviceToEraseAnother() {
    piped("{\"streams\":[\"a\"],\"key\":\"/k\",\"rules\":3}", "views define v").expect(0);
    piped("{\"k\":\"077\"}\n{\"k\":\"77\"}\n", "append a --key-field k").expect(0);
    assertEquals("", parley("erase --key 077 --dry-run").expect(0, "Found 1 entry").err());
    parley("erase --key 77.0 --dry-run").expect(0, "in another spelling");
  }

  @Test
  void oneRequestErasesMoreEntriesThanOneCommitTakes() {
    piped("{\"streams\":[\"a\"],\"key\":\"/k\",\"period\":\"month\"}", "views define v").expect(0);
    piped("{\"k\":\"ann\"}\n".repeat(1001), "append a").expect(0);
    parley("erase --key ann --reason r").expect(6, "takes 1,001 entries from");
    // Nodes in memory replicate and clean within the request, which takes long on a busy machine.
    parley("erase --key ann --reason r --yes --timeout 5m").expect(0, "Erased 1,001 entries");
    assertEquals("", payloads());
  }

  @Test
  void wrongArgumentsEraseNothing() {
    appendPeople("a");
    for (String wrong :
        List.of(
            "--key ann",
            "--reason r",
            "--key ann --entry o/1 --reason r",
            "--entry o/1 --stream a --reason r",
            "--entry 1 --reason r",
            "--key ann --check",
            "--key ann --reason r --mentions --keep-mentions",
            "--key ann --reason r --yes --keep-credits",
            "--check --reason r")) {
      parley("erase " + wrong).expect(2);
    }
    assertTrue(payloads().contains("ann"));
  }

  @Test
  void aRetryHasTheSameKey() {
    List<String> keys = new CopyOnWriteArrayList<>();
    HttpHandler lost =
        exchange -> keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
    cluster.next("/status", FINISHED);
    cluster.next("/log/erasures", problem(503, "behind", "Still searching"), lost, lost);
    parley("erase --key ann --reason r --wait").expect(0);
    assertEquals(List.of(keys.get(0), keys.get(0)), keys);
  }

  @Test
  void itWaitsForItsOwnErasureAndNamesWhoHoldsItUp() {
    appendPeople("a");
    cluster.next("/status", heldSince("1999"));
    parley("erase --key ann --reason r --wait 0s")
        .expect(7, "n1, n2: In the archive.", "n3: Unreachable.");
    cluster.next("/status", heldSince("1999"), heldSince("2999"));
    Run run = parley("erase --key ann --reason r --wait --json").expect(0, "waiting for n3");
    assertTrue(Fields.parse(run.out()).orElseThrow().flag("finished"));
    cluster.next("/status", heldSince("2999"), heldSince("2999"), FINISHED);
    assertFalse(
        Fields.parse(parley("erase --check --json").expect(7).out())
            .orElseThrow()
            .flag("finished"));
    parley("erase --check --wait").expect(0, "Finished everywhere");
  }

  private static HttpHandler unconfirmedBy(String names) {
    return json(
        200,
        "{'ready':true,'erasures':{'finished':true,'sites':{'confirmed':3,'unconfirmed':[%s]}}}"
            .formatted(names));
  }

  @Test
  void sitesThatHaveNotConfirmedAreNamedButNotAwaited() {
    appendPeople("a");
    HttpHandler two = unconfirmedBy("'berlin','bonn'");
    String named = "Not yet confirmed by 2 of 5 sites: berlin, bonn";
    cluster.next("/status", two, two, two, unconfirmedBy(""));
    cluster.next("/cluster", json(200, "{}"));
    assertEquals(
        List.of("Finished in this cluster", named),
        parley("erase --check").expect(0).out().lines().toList());
    parley("erase --key ann --reason r --wait").expect(0, "Finished in this cluster", named);
    parley("status").expect(0, named);
    assertEquals("Finished everywhere", parley("erase --check").expect(0).out().strip());
  }

  @Test
  void aSiteDoesNotSpeakForHeadquarters() {
    cluster.next("/status", json(200, "{'erasures':{'finished':true,'linked':true}}"));
    parley("erase --check").expect(0, "Finished in this cluster", "Headquarters may still have");
  }

  @Test
  void onlyTheJsonNamesAThousandSites() {
    HttpHandler many = unconfirmedBy(numbers(1, 1000).strip().replace("\n", ","));
    cluster.next("/status", many, many);
    parley("erase --check").expect(0, "1,000 of 1,003 sites: 1, 2,", " 20 and others");
    parley("erase --check --json").expect(0, "999,1000]");
  }

  @Test
  void theStatusShowsThem() {
    cluster.next("/status", heldSince("1999"));
    cluster.next("/cluster", json(200, "{}"));
    parley("status")
        .expect(0, "2 unfinished since 1999-01-01T00:00:00Z, overdue", "n3: Unreachable.");
  }

  @Test
  void aDryRunAndATerminalWarnBeforeATotalIsLeftTooHigh() {
    piped(
            "{\"streams\":[\"a\"],\"key\":\"/payer\",\"time\":\"/t\",\"period\":\"month\"}",
            "views define v")
        .expect(0);
    for (String key : List.of("ann", "bob")) {
      piped("{\"payer\":\"acme\",\"t\":\"2020-01-05\"}\n", "append a --key " + key).expect(0);
    }
    parley("close v 2020-01").expect(0);
    String warning = "period 2020-01 of view v expires, its totals include 1 entry";
    parley("erase --key ann --reason r --dry-run").expect(0, "nothing was erased", warning);
    typed("n\n", "erase --key ann --reason r").expect(6, warning, "--yes");
    typed("y\n", "erase --key ann --reason r").expect(0, "Erased 1 entry", warning);
  }

  @Test
  void aCheckNamesWhatASitesErasureHasLeft() {
    cluster.next(
        "/status",
        json(200, "{'erasures':{'finished':true},'warnings':['erasure at site berlin: notices']}"));
    parley("erase --check").expect(0, "warning: erasure at site berlin: notices");
  }

  @Test
  void itCountsBeforehandAndPointsOutAKeyInAnotherCase() {
    piped("1\n2\n", "append a --key emil").expect(0);
    piped("3\n", "append b --key Emil").expect(0);
    parley("erase --key EMIL --reason r --dry-run")
        .expect(
            0,
            "Found 0 entries",
            "must match exactly",
            "2 entries of stream a",
            "another spelling");
    assertEquals(
        "",
        parley("erase --key emil --stream a --reason r --dry-run")
            .expect(0, "Found 2 entries")
            .err());
    parley("erase --key emil --reason r").expect(6, "1 entry of stream b", "--partial");
    parley("erase --key emil --reason r --partial").expect(0, "Erased 2 entries");
    assertEquals("", parley("erase --key Emil --reason r").expect(0, "Erased 1 entry").err());
    parley("erase --key emil --reason r --mentions").expect(0, "must match exactly");
  }
}
