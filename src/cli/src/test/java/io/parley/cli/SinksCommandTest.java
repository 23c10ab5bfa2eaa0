package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands against scripted responses for the sink {@code crm}. */
@NullMarked
class SinksCommandTest extends ScriptedFixture {
  private static final String SINK = "/sinks/crm";
  private static final String DEFINITION =
      "{'streams':['orders.*'],'webhook':{'url':'https://crm.example/in?t=TOKEN','secret':'hook'}}";
  private static final String FAILING =
      """
      ,'state':'failing','parked':2,'lag':{'entries':130000,'seconds':5400.5,'exact':false},
      'error':{'message':'status \u202e503','node':'n2','time':'2027-01-02T00:00:09.5Z','tries':3,
       'since':'2027-01-02T00:00:00.5Z','current':true,'retry':'2027-01-02T00:00:13.5Z'},
      'problem':'no secret file','overrun':'2027-01-03T00:00:00.5Z'""";
  private static final String RECOVERED =
      ",'error':{'message':'status 503','node':'n2','time':'2027-01-02T00:00:09Z','current':false}";
  private static final HttpHandler UNKNOWN = problem(404, "unknown-name", "no sink crm");

  /** Of two members with one name, the later counts. So {@code more} can replace any. */
  private static String sink(String more) {
    return """
        {'name':'crm','definition':%s,'defined':'2027-01-01T00:00:00.5Z','state':'running',
         'node':'n1','lag':{'entries':0,'seconds':0,'exact':true},'parked':0%s}"""
        .formatted(DEFINITION, more);
  }

  private static HttpHandler is(String more) {
    return json(200, sink(more));
  }

  @Test
  void theListHasCurrentProblemsButNoToken() {
    String table =
        ",'name':'dwh','definition':{'view':'usage','sql':{'dataSource':'jdbc/dwh','schema':'bi','table':'t'}}";
    String all = "{'items':[%s,%s]}".formatted(sink(FAILING), sink(table + RECOVERED));
    cluster.next("/sinks", json(200, all), json(200, all));
    assertEquals(
        List.of(
            "SINK|SOURCE|TARGET|STATE|NODE|LAG|OLDEST|PARKED|PROBLEM",
            "crm|orders.*|https://crm.example|failing|n1|130,000+|1h30m+|2|status <U+202E>503; no secret file; "
                + "entries expired or were lost before their delivery, last found at 2027-01-03T00:00:00Z",
            "dwh|view usage|bi.t in jdbc/dwh|running|n1|0|-|0|-"),
        rows(parley("sinks")));
    assertEquals(fields(all), fields(parley("sinks list --json").expect(0).out()));
  }

  @Test
  void aCurrentErrorIsToldFromAPastOne() {
    cluster.next(SINK, is(FAILING), is(RECOVERED), UNKNOWN);
    assertEquals(
        List.of(
            "sink|crm",
            "defined|2027-01-01T00:00:00Z",
            "state|failing",
            "node|n1",
            "start|beginning",
            "lag|130,000+",
            "oldest|1h30m+",
            "parked|2",
            "error|status <U+202E>503",
            "failed|2027-01-02T00:00:09Z at n2",
            "tries|3 since 2027-01-02T00:00:00Z",
            "next try|2027-01-02T00:00:13Z",
            "problem|no secret file",
            "overrun|entries expired or were lost before their delivery, last found at 2027-01-03T00:00:00Z"),
        rows(parley("sinks show crm").expect(0, "\"secret\": \"hook\"")).subList(0, 14));
    assertEquals(
        List.of("past error|status 503", "failed|2027-01-02T00:00:09Z at n2", ""),
        rows(parley("sinks show crm")).subList(8, 11));
    parley("sinks show crm").expect(6, "no sink crm");
  }

  @Test
  void aSinkThatItsReceiverHasStoppedHasNoNextTry() {
    cluster.next(SINK, is(FAILING.replace("'retry':'2027", "'retry':'2126")));
    assertEquals(
        "next try|none; the sink waits to be resumed (see sinks resume)",
        rows(parley("sinks show crm")).get(11));
  }

  @Test
  void aShownDefinitionCanBeDefinedAgain() {
    cluster.next(
        SINK, is(""), is(""), recorded(is("")), is(",'definition':null,'problem':'newer'"));
    String shown = parley("sinks show crm --definition").expect(0).out();
    assertEquals("", piped(shown, "sinks define crm").expect(0, "unchanged").err());
    assertEquals(fields(DEFINITION), lastBody());
    parley("sinks show crm --definition").expect(6, "cannot read", "newer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --stream a,b.* --stream c --webhook https://h/in --secret s | {'streams':['a','b.*','c'],'webhook':{'url':'https://h/in','secret':'s'}}
          --stream a --webhook https://h --format splunk --corrections | {'streams':['a'],'webhook':{'url':'https://h','format':'splunk','corrections':true}}
          --stream a --webhook https://h --secret s --format cloudevents --batch 50 --header A=x --header B-C=y --webhook-timeout 1m | {'streams':['a'],'webhook':{'url':'https://h','secret':'s','format':'cloudevents','batch':50,'headers':{'A':'x','B-C':'y'},'timeout':'1m'}}
          --stream a --webhook https://h --format splunk --skip-corrections | {'streams':['a'],'webhook':{'url':'https://h','format':'splunk','corrections':false}}
          --stream a --data-source d --table t --park | {'streams':['a'],'sql':{'dataSource':'d','table':'t'},'park':true}
          --stream a --data-source jdbc/d --table t --start now | {'streams':['a'],'sql':{'dataSource':'jdbc/d','table':'t'},'start':'now'}
          --view v --data-source d --schema s --table t --start 2027-01-31 --paused | {'view':'v','sql':{'dataSource':'d','schema':'s','table':'t'},'start':'2027-01-31T00:00:00Z','paused':true}
          """)
  void optionsMakeADefinition(String options, String definition) {
    cluster.next(SINK, UNKNOWN, recorded(json(201, sink(""))));
    assertEquals("", parley("sinks define crm " + options).expect(0, "Created the sink crm").err());
    assertTrue(requests.get(0).startsWith("PUT /sinks/crm "));
    assertEquals(fields(definition), lastBody());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --paused | either --stream or --view
          --stream a --view v --table t --data-source d | either --stream or --view
          --stream a | give --webhook and --secret, or --table
          --stream a --webhook https://h/TOKEN | --secret with the name of a file
          --stream a --secret s | needs --webhook URL
          --view v --webhook https://h --secret s | --view needs a table
          --stream a --table t | needs --table and --data-source
          --stream a --table t --data-source d --batch 5 | not both
          --stream a --table t --data-source d --start soon | --start: got "soon", want beginning, now
          --stream a --webhook https://h --secret s --header Authorization:TOKEN== | want HEADER=NAME
          --stream a --webhook https://h --secret s --header A=x --header A=TOKEN | twice
          crm.json --paused | either as a file or as options
          """)
  void wrongOptionsSendNothing(String options, String error) {
    cluster.next(SINK, recorded(UNKNOWN));
    assertFalse(parley("sinks define crm " + options).expect(2, error).err().contains("TOKEN"));
    assertEquals(List.of(), requests);
  }

  @Test
  void aFileReplacesTheDefinitionButNotTheStart() throws IOException {
    String text = "{\"streams\": [\"a\"], \"start\": \"now\"}";
    cluster.next(SINK, is(""), recorded(is(",'state':'paused','definition':{'streams':['a']}")));
    parley("sinks define crm", file(text))
        .expect(0, "Replaced", "it is paused", "only for a new sink");
    assertEquals(List.of("PUT /sinks/crm " + text.replace('"', '\'')), requests);
    parley("sinks define crm", file("{\n\"streams\": [],}")).expect(2, "line 2", "not valid JSON");
    cluster.next(SINK, is(""), problem(409, "merge-conflict", "its streams cannot change"));
    piped(text, "sinks define crm").expect(6, "cannot change");
  }

  @Test
  void aSinkIsPausedResumedAndDeleted() {
    cluster.next(SINK + "/pause", recorded(is(",'state':'paused'")));
    cluster.next(SINK + "/resume", recorded(is("")));
    cluster.next(
        SINK,
        recorded(
            json(
                409,
                "{'type':'urn:parley:problem:confirmation-required','loss':'It has erased entries.'}")),
        recorded(exchange -> exchange.sendResponseHeaders(204, -1)));
    parley("sinks pause crm --json").expect(0, "\"state\":\"paused\"");
    parley("sinks resume crm").expect(0, "Resumed the sink crm");
    parley("sinks delete crm").expect(6, "erased entries", "add --yes");
    parley("sinks delete crm --yes").expect(0, "Deleted the sink crm");
    assertEquals(
        List.of(
            "POST /sinks/crm/pause",
            "POST /sinks/crm/resume",
            "DELETE /sinks/crm",
            "DELETE /sinks/crm?confirm=true"),
        requests);
  }

  @Test
  void aDefinitionPassesOnTheQuestionOfTheNode() {
    HttpHandler unknown = json(404, "{'type':'urn:parley:problem:unknown-name'}");
    HttpHandler question =
        json(409, "{'type':'urn:parley:problem:confirmation-required','loss':'A hard limit.'}");
    cluster.next(SINK, unknown, question, unknown, recorded(is("")));
    String define = "sinks define crm --stream orders --data-source jdbc/dwh --table t";
    parley(define).expect(6, "A hard limit.", "add --yes");
    parley(define + " --yes").expect(0, "Created the sink crm");
    assertEquals("/sinks/crm?confirm=true", requests.getFirst().split(" ", 3)[1]);
  }

  @Test
  void aRewindTakesAWordOrAnAge() {
    cluster.next(
        SINK + "/rewind", recorded(is("")), recorded(is(",'start':'2027-01-05T00:00:00.5Z'")));
    parley("sinks rewind crm").expect(2, "START");
    parley("sinks rewind crm soon").expect(2, "want beginning, now");
    parley("sinks rewind crm beginning").expect(0, "to the beginning");
    assertEquals(List.of("POST /sinks/crm/rewind {'start':'beginning'}"), requests);

    Instant before = Instant.now();
    parley("sinks rewind crm 2h").expect(0, "to 2027-01-05T00:00:00Z");
    Instant countedFrom = Instant.parse(lastBody().text("start")).plus(Duration.ofHours(2));
    assertFalse(countedFrom.isBefore(before) || countedFrom.isAfter(Instant.now()));
  }

  @Test
  void aRetriedRewindHasTheSameKey() {
    List<String> keys = new CopyOnWriteArrayList<>();
    HttpHandler busy =
        exchange -> {
          keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          problem(503, "unavailable", "later").handle(exchange);
        };
    cluster.next(SINK + "/rewind", busy, busy, is(""));
    parley("sinks rewind crm now").expect(0);
    assertNotNull(keys.get(0));
    assertEquals(List.of(keys.get(0), keys.get(0)), keys);
  }

  @Test
  void aTableThatDiffersFailsTheCheck() {
    String report =
        "{'ok':%s,'matching':1200,'missing':{'count':0,'examples':[]},'extra':{'count':0,'examples':[]},"
            + "'different':{'count':%s,'examples':[%s]},'expired':3,'parked':0,'pending':0,'beforeStart':0}";
    String row =
        "{'stream':'use','origin':'n1.0000000000000001','sequence':7,'row':'ab','columns':['n']}";
    cluster.next(
        SINK + "/check",
        json(200, report.formatted(false, 1, row)),
        json(200, report.formatted(true, 0, "")));
    parley("sinks check crm").expect(1, "of use, _id ab, in n");
    parley("sinks check crm").expect(0, "Rows of expired entries: 3");
  }

  @Test
  void anUnverifiedTableFailsOnlyARepair() {
    String report =
        "{'ok':true,%s'matching':2,'missing':{'count':0,'examples':[]},'extra':{'count':0,'examples':[]},"
            + "'different':{'count':0,'examples':[]},'expired':3,'parked':0,'pending':0,'beforeStart':0}";
    HttpHandler unverified =
        json(200, report.formatted("'unverified':true,'warnings':['Entries have expired'],"));
    cluster.next(
        SINK + "/check",
        unverified,
        unverified,
        json(200, report.formatted("'unverified':false,")));
    parley("sinks check crm").expect(0, "the table is unverified");
    parley("sinks check crm --repair").expect(1, "the table is unverified");
    parley("sinks check crm --repair --accept-expired").expect(0, "The table is verified");
    parley("sinks check crm --delete-lost").expect(2, "need --repair");
  }

  @Test
  void aFailedTestFailsTheCommand() {
    HttpHandler failed = json(200, "{'ok':false,'message':'status 401','millis':1200}");
    cluster.next(SINK + "/test", failed, failed);
    parley("sinks test crm").expect(1, "Failed after 1,200 ms: status 401");
    parley("sinks test crm --json").expect(1, "{\"ok\":false,");
    parley("sinks test --help").expect(0, " 1   Verification failed, or a test");
  }

  @Test
  void aTestMayTakeLongerThanTheTimeout() {
    String options = " --timeout 500ms --retry 0s";
    List<Run> others = new CopyOnWriteArrayList<>();
    cluster.next(
        SINK + "/test",
        exchange -> {
          // The server has one thread, so this later command gets no response.
          others.add(parley("groups" + options));
          json(200, "{'ok':true,'message':'status 204','millis':600}").handle(exchange);
        });
    parley("sinks test crm" + options).expect(0, "Passed after 600 ms: status 204");
    others.get(0).expect(3, "timed out");
  }

  @Test
  void parkedEntriesAreHandledAsThoseOfAGroup() {
    HttpHandler parked =
        json(200, "{'items':[{'ref':'r7','origin':'n1~a','sequence':7,'error':'status 422'}]}");
    cluster.next(SINK + "/parked", parked, parked, parked);
    cluster.next(SINK + "/parked/replay", recorded(json(200, "{'count':1}")));
    cluster.next(SINK + "/parked/discard", recorded(json(200, "{'count':2}")));
    cluster.next(SINK, is(FAILING), is(FAILING));
    parley("sinks parked crm").expect(0, "n1~a/7", "status 422");
    parley("sinks replay crm n1~a/8").expect(6, "not parked in the sink crm");
    parley("sinks replay crm n1~a/7").expect(0, "replay of 1 entry");
    parley("sinks discard crm --all").expect(6, "2 entries of crm", "--yes");
    typed("y\n", "sinks discard crm --all").expect(0, "Discarded 2 entries");
    assertEquals(
        List.of(
            "POST /sinks/crm/parked/replay {'refs':['r7']}",
            "POST /sinks/crm/parked/discard {'all':true}"),
        requests);
  }
}
