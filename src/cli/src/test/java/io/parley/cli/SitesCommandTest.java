package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands against scripted responses for the site {@code berlin} and its link. */
@NullMarked
class SitesCommandTest extends ScriptedFixture {
  private static final String SITE = "/sites/berlin";
  private static final String TEMPLATE = "/site-templates/shop";
  private static final String RULES =
      """
      {'up':{'streams':['sales.berlin','till.*']},'down':{'streams':[],'registers':['price/']},
       'quota':{'bytesPerDay':5000000}}""";
  private static final String INVITED =
      "{'name':'bonn','definition':%s,'state':'invited'}".formatted(RULES);
  private static final String FORKED =
      """
      {'name':'berlin','definition':{'template':'shop'},'defined':'2027-01-01T00:00:00.5Z',
       'rules':%s,'state':'forked','enrolled':'2027-01-02T00:00:00.5Z','node':'n2',
       'lastContact':'2027-01-09T00:00:00.5Z','lag':{'entries':1300,'seconds':5400.5},
       'skewSeconds':-90,'complete':'2027-01-08T00:00:00Z','listedUntil':'2027-01-07T12:00:00Z',
       'received':{'entries':2000,'conflicts':1,'unverified':2,'bytesToday':1500},
       'erasures':{'unconfirmed':2,'since':'2027-01-07T00:00:00Z','spared':3},
       'error':{'type':'site-forked','message':'re\\u202esync','since':'2027-01-06T00:00:00Z'},
       'problem':'no template','forked':['n1~a'],'omissions':[{'message':'entry n1~a/7'}],
       'gap':{'time':'2027-01-04T00:00:00Z','latest':'2027-01-03T00:00:00Z'},
       'downGap':{'time':'2027-01-05T00:00:00Z'}}"""
          .formatted(RULES);
  private static final String UP_GAP =
      "entries until 2027-01-03T00:00:00Z were lost before they went up, reported at 2027-01-04T00:00:00Z";
  private static final String DOWN_GAP =
      "entries were lost before they went down, reported at 2027-01-05T00:00:00Z";
  private static final String LINK =
      """
      {'url':'https://hq.example/parley','site':'berlin','state':'offline','node':'n1',
       'lastContact':'2027-01-09T00:00:00.5Z','lag':{'entries':7,'seconds':61.5},'skewSeconds':3,
       'rules':%s,'error':{'type':'unreachable','message':'refused','since':'2027-01-09T00:00:30Z'},
       'omissions':[{'message':'entry n1~a/7'}],'sent':{'entries':5,'conflicts':0,
        'gap':{'time':'2027-01-04T00:00:00Z','latest':'2027-01-03T00:00:00Z'}},
       'received':{'entries':1,'gap':{'time':'2027-01-05T00:00:00Z'}}}"""
          .formatted(RULES);
  private static final HttpHandler NO_CONTENT = exchange -> exchange.sendResponseHeaders(204, -1);

  @Test
  void theListNamesProblemsAndCanBeFilteredByState() {
    HttpHandler all = json(200, "{'items':[%s,%s]}".formatted(FORKED, INVITED));
    cluster.next("/sites", all, all, all);
    List<String> rows = rows(parley("sites"));
    assertEquals(
        List.of(
            "SITE|TEMPLATE|STATE|LAST CONTACT|LAG|OLDEST|PROBLEM",
            "berlin|shop|forked|2027-01-09T00:00:00Z|1,300|1h30m|re<U+202E>sync; no template; "
                + "%s; %s; 2 erasures unconfirmed since 2027-01-07T00:00:00Z"
                    .formatted(UP_GAP, DOWN_GAP),
            "bonn|-|invited|-|-|-|-"),
        rows);
    assertEquals(rows.subList(0, 2), rows(parley("sites --state offline,forked")));
    assertEquals(
        List.of(fields(INVITED)),
        fields(parley("sites list --state invited --json").expect(0).out()).objects("items"));
    parley("sites --state ofline").expect(2, "--state: got \"ofline\", want one of invited");
  }

  @Test
  void aDefinitionPassesOnTheQuestionOfTheNode() {
    HttpHandler question =
        json(409, "{'type':'urn:parley:problem:confirmation-required','loss':'A hard limit.'}");
    HttpHandler present = json(200, INVITED);
    for (String kind : List.of("sites", "sites templates")) {
      String path = (kind.equals("sites") ? "/sites" : "/site-templates") + "/bonn";
      cluster.next(path, present, question, present, recorded(present));
      parley(kind + " define bonn --down catalog").expect(6, "A hard limit.", "add --yes");
      parley(kind + " define bonn --down catalog --yes").expect(0);
      assertEquals(path + "?confirm=true", requests.getLast().split(" ", 3)[1]);
    }
  }

  @Test
  void omissionsAreAProblemAndAFullListOfThemMayLackSome() {
    String site =
        "{'omissions':[%s{'cause':'erased','entries':5}]}"
            .formatted("{'cause':'not-taken','entries':2},".repeat(199));
    cluster.next("/sites", json(200, "{'items':[" + site + "]}"));
    parley("sites").expect(0, "at least 398 entries left out");
    cluster.next(SITE, json(200, site));
    parley("sites show berlin").expect(0, "perhaps more");
  }

  @Test
  void atASiteTheEmptyListPointsToTheLink() {
    HttpHandler none = json(200, "{'items':[]}");
    cluster.next("/sites", none, none);
    cluster.next("/link", json(200, LINK), problem(404, "unknown-name", "no link"));
    parley("sites").expect(0, "itself a site", "https://hq.example/parley", "see parley link");
    assertEquals("", parley("sites").expect(0).err());
  }

  @Test
  void aSiteIsShownWithAllThatIsWrong() {
    cluster.next(SITE, json(200, FORKED), json(200, FORKED), problem(404, "unknown-name", "none"));
    assertEquals(
        List.of(
            "site|berlin",
            "defined|2027-01-01T00:00:00Z",
            "enrolled|2027-01-02T00:00:00Z",
            "state|forked",
            "error|re<U+202E>sync",
            "failing since|2027-01-06T00:00:00Z",
            "last contact|2027-01-09T00:00:00Z",
            "node|n2",
            "lag|1,300",
            "oldest|1h30m",
            "site's clock|1m30s behind",
            "left out|entry n1~a/7",
            "complete until|2027-01-08T00:00:00Z",
            "manifests until|2027-01-07T12:00:00Z",
            "received|2,000 entries, 1 conflict, 2 unverified",
            "received today|1.5 kB",
            "erasures|2 erasures unconfirmed since 2027-01-07T00:00:00Z",
            "not erased|3 entries in locked streams",
            "problem|no template",
            "forked logs|n1~a",
            "gap|" + UP_GAP,
            "gap|" + DOWN_GAP,
            "template|shop",
            "up|sales.berlin,till.*",
            "down|-",
            "registers|price/",
            "quota|5.0 MB a day"),
        rows(parley("sites show berlin")));
    assertEquals(fields(FORKED), fields(parley("sites show berlin --json").expect(0).out()));
    parley("sites show berlin").expect(6, "none");
  }

  @Test
  void aShownDefinitionCanBeDefinedAgain() {
    HttpHandler site = json(200, INVITED);
    cluster.next(SITE, site, site, recorded(site), json(200, "{'problem':'newer'}"));
    String shown = parley("sites show berlin --definition").expect(0).out();
    piped(shown, "sites define berlin").expect(0, "The site berlin is unchanged");
    assertEquals(fields(RULES), lastBody());
    parley("sites show berlin --definition").expect(6, "cannot read", "newer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --template shop | {'template':'shop'}
          --up sales.{site},a --up b | {'up':{'streams':['sales.{site}','a','b']},'down':{'streams':[],'registers':[]}}
          --down c --registers p/,q/ --quota 2GiB | {'up':{'streams':[]},'down':{'streams':['c'],'registers':['p/','q/']},'quota':{'bytesPerDay':2147483648}}
          """)
  void optionsBecomeADefinition(String options, String definition) {
    cluster.next(SITE, json(200, INVITED), recorded(json(200, FORKED)));
    parley("sites define berlin " + options).expect(0, "Replaced the definition of the site");
    assertEquals(List.of("PUT " + SITE + " " + definition), requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          define berlin --template shop --up a | either --template or rules
          define berlin --template shop a.json | either --template or rules
          define berlin a.json --up a | either as a file or as options
          define berlin --quota 1GB | give --up, --down or --registers
          define berlin --up a --quota 100 | --quota: got "100"
          define berlin --up a --quota 0GB | --quota: got "0GB"
          define berlin | standard input is empty; give the definition as a JSON file, or options such as --up
          define .. --up a | SITE: got ".."
          templates define shop --template other | Unknown option
          --json templates delete shop | put the options after
          """)
  void wrongArgumentsSendNothing(String arguments, String error) {
    cluster.next(SITE, recorded(NO_CONTENT));
    cluster.next(TEMPLATE, recorded(NO_CONTENT));
    parley("sites " + arguments).expect(2, error);
    assertEquals(List.of(), requests);
  }

  @Test
  void aSiteIsRevokedResyncedAndDeleted() {
    cluster.next(SITE + "/revoke", recorded(json(200, INVITED)));
    cluster.next(
        SITE + "/resync",
        recorded(json(200, INVITED)),
        problem(409, "merge-conflict", "it is not forked"));
    cluster.next(SITE, recorded(NO_CONTENT));
    parley("sites revoke berlin").expect(0, "Revoked the site berlin");
    parley("sites resync berlin").expect(0, "will send its entries again");
    parley("sites resync berlin").expect(6, "it is not forked");
    parley("sites delete berlin --json").expect(0, "{\"name\":\"berlin\"}");
    assertEquals(
        List.of("POST " + SITE + "/revoke", "POST " + SITE + "/resync", "DELETE " + SITE),
        requests);
  }

  @Test
  void aRefusedEntryIsShownAndSetAside() {
    String entry = "{'origin':'n1~a','sequence':7}";
    cluster.next(
        SITE,
        json(
            200,
            """
        {'name':'berlin','state':'failing','error':{'message':'too large','entry':%s},
         'undelivered':{'erased':2,'lost':1,'uncounted':true},'erasures':{'bySite':3}}"""
                .formatted(entry)));
    cluster.next(SITE + "/set-aside", recorded(json(200, INVITED)));
    assertTrue(
        rows(parley("sites show berlin"))
            .containsAll(
                List.of(
                    "refused entry|n1~a/7",
                    "never arrived|2 entries erased, 1 entry lost, an unknown number lost",
                    "erased by site|3 entries")));
    parley("sites set-aside berlin 7").expect(2, "ORIGIN/SEQUENCE");
    parley("sites set-aside berlin n1~a/7").expect(0, "Set aside");
    assertEquals(fields(entry), lastBody());
  }

  @Test
  void aSiteCanBeAllowedToCorrect() {
    cluster.next(SITE, json(200, INVITED), recorded(json(200, INVITED)));
    parley("sites define berlin --up sales --corrections").expect(0);
    assertEquals(fields("{'streams':['sales'],'corrections':true}"), lastBody().object("up"));
  }

  @Test
  void aSitesErasuresCanBeForbidden() {
    cluster.next(SITE, json(200, INVITED), recorded(json(200, INVITED)));
    parley("sites define berlin --up sales --no-erasures").expect(0);
    assertEquals(fields("{'streams':['sales'],'erasures':false}"), lastBody().object("up"));
  }

  @Test
  void theRetryOfAResyncHasTheSameKey() {
    List<String> keys = new CopyOnWriteArrayList<>();
    HttpHandler busy =
        exchange -> {
          keys.addAll(exchange.getRequestHeaders().get("Idempotency-Key"));
          problem(503, "unconfirmed", "busy").handle(exchange);
        };
    cluster.next(SITE + "/resync", busy, busy, json(200, INVITED));
    parley("sites resync berlin").expect(0);
    assertEquals(List.of(keys.get(0), keys.get(0)), keys);
  }

  @Test
  void keysAndThePolicyArePrintedWhole() {
    String policy = "log n1+ab+AQ/x\nquorum none\n";
    cluster.next(
        SITE + "/keys",
        json(200, "{'items':[{'signer':'n1','key':'n1+ab+AQ/x','since':'2027-01-01T00:00:00Z'}]}"));
    cluster.next(SITE + "/policy", json(200, policy), json(200, policy));
    assertEquals(
        List.of("SIGNER|SINCE|KEY", "n1|2027-01-01T00:00:00Z|n1+ab+AQ/x"),
        rows(parley("sites keys berlin")));
    assertEquals(policy, parley("sites policy berlin").expect(0).out());
    assertEquals(
        Fields.of("policy", policy), fields(parley("sites policy berlin --json").expect(0).out()));
  }

  @Test
  void templatesAreDefinedListedShownAndDeleted() throws IOException {
    String shop = "{'name':'shop','definition':%s,'sites':1200}".formatted(RULES);
    cluster.next("/site-templates", json(200, "{'items':[%s]}".formatted(shop)));
    cluster.next(
        TEMPLATE,
        problem(404, "unknown-name", "none"),
        recorded(json(201, shop)),
        json(200, shop),
        problem(409, "merge-conflict", "it is used"),
        recorded(NO_CONTENT));
    parley("sites templates define shop", file(RULES.replace('\'', '"')))
        .expect(0, "Created the template shop");
    assertEquals(fields(RULES), lastBody());
    assertEquals(
        List.of(
            "TEMPLATE|SITES|UP|DOWN|REGISTERS|QUOTA",
            "shop|1,200|sales.berlin,till.*|-|price/|5.0 MB a day"),
        rows(parley("sites templates")));
    assertEquals(fields(RULES), fields(parley("sites templates show shop").expect(0).out()));
    parley("sites templates delete shop").expect(6, "it is used");
    parley("sites templates delete shop").expect(0, "Deleted the template shop");
    assertEquals("DELETE " + TEMPLATE, requests.get(1));
  }

  @Test
  void theLinkIsShownPausedAndResumed() {
    HttpHandler link = json(200, LINK);
    cluster.next("/link", link, link, problem(404, "unknown-name", "set parley.link.url"));
    assertEquals(
        List.of(
            "site|berlin",
            "headquarters|https://hq.example/parley",
            "state|offline",
            "error|refused",
            "failing since|2027-01-09T00:00:30Z",
            "last contact|2027-01-09T00:00:00Z",
            "node|n1",
            "lag|7",
            "oldest|1m1s",
            "site's clock|3s ahead",
            "left out|entry n1~a/7",
            "sent|5 entries",
            "received|1 entry",
            "HQ's corrections|unknown",
            "gap|" + UP_GAP,
            "gap|" + DOWN_GAP,
            "up|sales.berlin,till.*",
            "down|-",
            "registers|price/",
            "quota|5.0 MB a day"),
        rows(parley("link")));
    assertEquals(fields(LINK), fields(parley("link status --json").expect(0).out()));
    parley("link").expect(6, "parley.link.url");

    cluster.next("/link/pause", recorded(link));
    cluster.next("/link/resume", recorded(link));
    parley("link pause").expect(0, "Paused the link");
    parley("link resume").expect(0, "Resumed the link");
    assertEquals(List.of("POST /link/pause", "POST /link/resume"), requests);
  }

  @Test
  void theLinkShowsTheCorrectionsOfHeadquarters() {
    String counted =
        "{'hqCorrections':{'count':2,'since':'2027-01-04T00:00:00Z'},'warnings':['some are void'],";
    cluster.next("/link", json(200, counted + LINK.substring(1)));
    parley("link").expect(0, "2, counted since 2027-01-04T00:00:00Z", "some are void");
  }

  @Test
  void theStatusMentionsALinkOnlyWhereItCanBeRead() {
    assertEquals(
        List.of(
            "node|n1, ready",
            "link|offline, 7 entries waiting for https://hq.example/parley: refused"),
        status(json(200, LINK)));
    assertEquals(List.of("node|n1, ready"), status(problem(404, "unknown-name", "no site")));
    assertEquals(List.of("node|n1, ready"), status(problem(404, "no-such-path", "older")));
    assertEquals(List.of("node|n1, ready"), status(problem(403, "forbidden", "restricted")));
  }

  private List<String> status(HttpHandler link) {
    cluster.next("/status", json(200, "{'node':'n1','ready':true}"));
    cluster.next("/cluster", json(200, "{}"));
    cluster.next("/link", link);
    return rows(parley("status"));
  }
}
