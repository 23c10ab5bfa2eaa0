package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.load.option.Option;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** The screen that loads a file: its plan, its questions and its words. */
@NullMarked
class LoadPageTest {
  private static final String LOADS = "/api/v1/streams/hours/loads";
  private static final String SOURCE = "hours:#0123456789abcdef";
  private static final String PLAN = keyed("/plan");
  private static final String LOAD_BUTTON = keyed("/verdict") + " button";

  @RegisterExtension final WebPage page = new WebPage();

  private final StubNode node = new StubNode();

  LoadPageTest() throws IOException {
    // Only the WAR has the chart library.
    node.responses.put("uPlot.esm.js", "export default {}");
    node.responses.put(
        "loads",
        json("""
            {'options':{},'columns':{'idField':'','keyField':''},
             'items':[{'load':'%s@1','file':'hours-1.csv','entries':4,'replaced':0,
             'time':'2027-01-01T00:00:00Z','state':'finished'}]}
            """
                .formatted(SOURCE))
            .toString());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void eachAnswerShowsItsTotalAndAPlanThatOnlyVoidsCanBeLoaded() throws IOException {
    String counts =
        """
        'new':0,'known':3,'missing':1,
        'missingRows':[{'file':'hours-1.csv','json':'{\\'Client\\':\\'Birch\\',\\'Rate\\':10.50}'}]
        """;
    String after =
        "'totals':[{'column':'Duration','before':'26100','after':'%d','unit':'seconds'}]";
    reply(
        "{}",
        true,
        """
        %s,%s,'problems':[{'count':1,'option':'missing','message':'add --missing keep',
          'text':'this file lacks 1 row of hours-1.csv. Nothing was appended','choices':[
           {'label':'Keep it','options':{'missing':'keep'},%s},
           {'label':'Void it','options':{'missing':'void'},%s}]}]
        """
            .formatted(
                counts, after.formatted(26100), after.formatted(26100), after.formatted(23400)));
    String voiding =
        counts
            + """
            ,'superseded':1,
             'totals':[{'column':'Duration','before':'26100','after':'23400','unit':'seconds'},
                       {'column':'Сумма','before':'1870','after':'1833.6'}]
            """;
    reply("{'missing':'void'}", true, voiding);
    reply("{'missing':'void'}", false, voiding);
    open("'parley-admin','parley-writer','parley-corrector'");

    page.see(PLAN, "3 rows: 0 new, 3 known, 0 changed · 1 earlier row missing");
    page.seeMatch(PLAN + " .notice.info", ".*This file lacks 1 row of hours-1.csv.\\s+Keep it.*");
    page.seeMatch(
        ".load-answers", "Keep it\\s+Duration: 7.25 hours.*Void it\\s+Duration: 6.50 hours.*");
    assertFalse(page.find(LOAD_BUTTON).isEnabled());
    page.emulatePhone();
    assertTrue(page.fitsPhone());
    assertEquals(List.of(), page.accessibilityViolations("main"));

    page.press("Void it");
    page.see(PLAN, "Ready to load into hours. This voids 1 entry");
    page.seeMatch(keyed("Missing rows"), ".*hours-1.csv\\s+Birch\\s+10.50.*");
    page.see(PLAN, "7.25 before → 6.50 hours after");
    page.seeMatch(PLAN, ".*Сумма.*1,870.00 before → 1,833.60 after.*");
    page.see(keyed("Options"), "Rows missing from this file: Void them");
    page.press("Load");
    page.seeMatch(keyed("/loaded"), "Loaded into hours.*6.50 hours after.*");
  }

  @Test
  void aQuestionShowsItsRowsAndEveryTotal() throws IOException {
    String choice =
        """
        {'label':'%s','options':{'missing':'%1$s'},'totals':[
          {'column':'Amount','before':'225.00','after':'300.00'},
          {'column':'Duration','before':'43200','after':'%d','unit':'seconds'}]}
        """;
    reply(
        "{}",
        true,
        """
        'problems':[{'count':1,'message':'does it correct them?','choices':[%s,%s],
          'rows':[{'line':2,'stored':{'Day':'3 March','Task':''},'file':{'Day':'3 March','Task':'Workshop'}}]}]
        """
            .formatted(choice.formatted("void", 46800), choice.formatted("keep", 79200)));
    open("'parley-writer','parley-corrector'");

    page.seeMatch(
        keyed("Rows in question"), ".*Stored\\s+3 March\\s+–\\s+Line 2\\s+3 March\\s+Workshop\\s*");
    page.seeMatch(".load-answers", "void.*300.00.*13.00 hours.*keep.*300.00.*22.00 hours.*");
    assertEquals(List.of(), page.accessibilityViolations("main"));
  }

  @Test
  void theFirstLoadTakesTheProposedIdAndRemembersThatThereIsNoCustomer() {
    node.responses.put("loads", json("{'options':{},'columns':{},'items':[]}").toString());
    node.responses.put("columns", "{}");
    reply("{}", true, "'proposedIds':{'idField':'Job','rowIds':false,'replace':true}");
    reply("{'idField':'Job'}", true, "");
    reply("{'idField':'Job'}", false, "");
    open("'parley-writer'");

    page.see(PLAN, "Ready to load into hours.");
    assertEquals("Job", page.find("[name=idField]").getDomProperty("value"));
    page.press("Load");
    page.see("Loaded into hours");
    assertTrue(node.requests.contains("PATCH " + LOADS + "/columns"));
  }

  @Test
  void aFileThatFitsSeveralStreamsWaitsForAChoice() {
    reply("{}", true, "'alike':['north','south']");
    open("'parley-writer'");

    page.seeMatch(keyed("/alike"), "Several streams.*north\\s+south\\s+A new stream hours");
    assertEquals(List.of(), page.browser().findElements(By.cssSelector(LOAD_BUTTON)));
    page.press("south");
    page.find("[name=stream][value=south]");
  }

  @Test
  void oneQuestionIsAskedAtATimeAndOnlyAFaultIsRed() {
    reply(
        "{}",
        true,
        """
        'problems':[
         {'count':2,'message':'line 2: got a fragment','choices':[]},
         {'count':1,'message':'the workbook has two sheets; name one with --sheet',
          'option':'sheet','choices':[]},
         {'count':1,'message':'line 3: got a total','option':'summaryRows','choices':[]}]
        """);
    reply(
        "{'sheet':'May'}",
        true,
        "'problems':[{'count':1,'message':'line 2: got a fragment','choices':[]}]");
    open("'parley-writer'");

    page.see(PLAN, "The workbook has two sheets; name one with the option “Sheet”.");
    assertEquals(1, page.browser().findElements(By.cssSelector("main .notice")).size());
    page.fill(PLAN + " .notice.info", "Sheet", "May");
    page.press("Apply");
    page.see(PLAN + " .notice.bad", "Line 2: got a fragment.");
    assertFalse(page.find(LOAD_BUTTON).isEnabled());
  }

  @Test
  void aWarningIsNeverReadyAndNoFlagOrSourceIsShown() {
    String warning =
        """
        'warnings':[{'count':1,'choices':[],'message':
         'the rows of source \\'%s\\' will count twice. To count them once, add --row-ids'}]
        """
            .formatted(SOURCE);
    String superseding = "{'supersede':'%s@1'}".formatted(SOURCE);
    reply("{}", true, warning);
    reply(superseding, true, "'superseded':4");
    String refusal =
        "{\"detail\":\"the load %s@1 is in use; take it back with --undo\"}".formatted(SOURCE);
    node.replyOnce(request(superseding, false), 409, refusal);
    node.replyOnce("POST " + LOADS + "/undo", 409, refusal);
    open("'parley-writer','parley-corrector'");

    page.see(
        ".notice.warning",
        "The rows of hours-1.csv will count twice. To count them once, add the option “Exports may overlap”.");
    page.see(PLAN, "Read the warning below before you load into hours.");
    page.press("Replace with this file");
    page.see(keyed("Options"), "Replaces the load: hours-1.csv");
    page.press("Load");
    String reworded = "The load hours-1.csv is in use; take it back with “Undo” under Loads.";
    page.see(keyed("/failure"), reworded);
    page.press("Undo");
    page.fill("dialog", "Reason", "Wrong file");
    page.press("Undo load");
    page.see("dialog", reworded);
  }

  @Test
  void anUndoSaysWhichEntriesStayForOtherFiles() {
    reply("{}", true, "'warnings':[]");
    String result = "{'voided':3,'kept':1,'keptBy':['may.csv'],'overlapping':[],'reused':0}";
    node.replyOnce("POST " + LOADS + "/undo", 200, json(result).toString());
    open("'parley-writer','parley-corrector'");

    page.see(PLAN, "Ready to load into hours.");
    page.press("Undo");
    page.fill("dialog", "Reason", "Wrong file");
    page.press("Undo load");
    page.see("body", "Voided 3 entries. Kept 1 entry that other files have too: may.csv.");
  }

  @Test
  void theWarningsAboutTheMembersOfLinesAreOneNote() throws IOException {
    String once =
        """
        {'count':1,'column':'%1$s','message':'line 1: %1$s: only the first line of a record gets it',
         'choices':[{'label':'Give it to each line','options':{'fillDown':['%1$s']}}]}
        """;
    String renamed =
        """
        {'count':1,'column':'id','choices':[],
         'message':'id is a member of both a record and a line. The other is named items.id'}
        """;
    String total = once.formatted("total");
    reply("{}", true, "'warnings':[%s,%s,%s]".formatted(total, renamed, once.formatted("floor")));
    reply("{'fillDown':['floor']}", true, "'warnings':[%s]".formatted(total));
    open("'parley-writer'");

    page.seeMatch(PLAN + " .notice.info", ".*count once: total, floor\\..*renamed: items.id\\.");
    page.see(PLAN, "Ready to load into hours.");
    assertEquals(1, page.browser().findElements(By.cssSelector("main .notice")).size());
    assertFalse(page.text(PLAN).contains("Give total"));
    page.click(PLAN + " summary");
    assertEquals(List.of(), page.accessibilityViolations("main"));
    page.press("Give floor to each line");
    page.see(PLAN, "count once: total.");
  }

  @Test
  void messagesKeepTheirNextStepAndTheFilesOwnText() {
    page.browser().get("http://127.0.0.1:" + node.port() + "/blank.html");
    """
    line 2: got "a. --text", want a number | Line 2: got "a. --text", want a number.
    --zone: got Mars, want a zone | The option “Time zone”: got Mars, want a zone.
    name it, such as --encoding utf-16 | Name it, such as “Encoding: utf-16”.
    it is erased. Add --removed-rows restore | It is erased. Add the option “Erased or voided rows: Store them again”.
    give --columns and --header-line 1 | Give the option “Names of the columns” and the option “Line of the header: 1”.
    line 4 is cut. To avoid this, add --growing | Line 4 is cut.
    it differs, so it is loaded as source "hours:a.csv#2" | It differs, so it is loaded as another file.
    to undo it, give --undo hours:may.csv@1 | To undo it, press “Undo” beside may.csv.
    it continues source "hours:may.csv#2" | It continues may.csv.
    the load hours:#fedcba9876543210@3 continues it | The load of an earlier file continues it.
    """
        .lines()
        .map(line -> line.split(" \\| ", 2))
        .forEach(
            pair ->
                assertEquals(
                    pair[1], call("wording", "wording('hours', []).of({message: text})", pair[0])));
  }

  @Test
  void eachOptionOfALoadHasALabel() {
    page.browser().get("http://127.0.0.1:" + node.port() + "/blank.html");
    List<String> unlabelled =
        Stream.of(Option.values())
            .map(Option::member)
            .filter(name -> call("options", "OPTIONS[text]?.label ?? ''", name).isEmpty())
            .toList();
    // An upload does not grow, and its batches are the node's business.
    assertEquals(List.of("growing", "batch"), unlabelled);
  }

  @Test
  void aFileNameInAnyScriptGivesAStreamOfItsOwn() {
    page.browser().get("http://127.0.0.1:" + node.port() + "/blank.html");
    assertEquals("prodazhi", streamFor("Продажи 2026-03.csv"));
    assertEquals("poliseis", streamFor("πωλήσεις.xlsx"));
    assertEquals("cafe-sales", streamFor("Café_sales_03.csv.gz"));
    assertEquals("files", streamFor("2026-03.csv"));
    assertTrue(streamFor("売上_03.csv").matches("files-[a-z0-9]{1,4}"));
    assertEquals(streamFor("売上_03.csv"), streamFor("売上_04.csv"));
    assertNotEquals(streamFor("売上_03.csv"), streamFor("返品_03.csv"));
  }

  private String streamFor(String file) {
    return call("stream-name", "streamFor(text)", file);
  }

  /** Evaluates a member of one of the screen's modules. The expression may use {@code text}. */
  private String call(String module, String expression, String text) {
    String script =
        "const [text] = arguments; return import('/page/load/%s.js').then(module => module.%s)";
    return String.valueOf(page.browser().executeScript(script.formatted(module, expression), text));
  }

  private void open(String roles) {
    node.responses.put(
        "v1",
        json("{'node':'n1','playground':[],'caller':{'roles':['parley-reader',%s]}}"
                .formatted(roles))
            .toString());
    page.browser().get("http://127.0.0.1:" + node.port() + "/index.html#streams?show=load");
    page.fill(".login", "Password", "any token");
    page.press("Log in");
    page.see("Drop a file");
    page.browser().executeScript(PageCorrectionsIT.DROP, "hours-2.csv", "Client\nAcme\n");
  }

  /** Answers the request with these options by a report of three new rows, and these members. */
  private void reply(String options, boolean dryRun, String members) {
    JsonObjectBuilder report =
        Json.createObjectBuilder(
            json(
                """
                {'format':'csv','rows':3,'new':3,'known':0,'changed':0,'compared':true,
                 'entries':[],'columns':[],'problems':[],'warnings':[]}
                """));
    json("{" + members + "}").forEach(report::add);
    node.replyOnce(request(options, dryRun), 200, report.build() + "\n");
  }

  private static String request(String options, boolean dryRun) {
    return "POST %s?file=hours-2.csv&options=%s&dryRun=%s&progress=true%s"
        .formatted(
            LOADS,
            URLEncoder.encode(json(options).toString(), UTF_8),
            dryRun,
            dryRun ? "&alike=true" : "");
  }

  private static JsonObject json(String text) {
    try (JsonReader reader = Json.createReader(new StringReader(text.replace('\'', '"')))) {
      return reader.readObject();
    }
  }
}
