package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import io.parley.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ViewsCommandTest extends ViewFixture {
  private static final String TEXT = "{\n\"streams\": [\"usage.*\"],\n\"key\": \"/größe\"\n}\n";
  private static final HttpHandler UNKNOWN = problem(404, "unknown-name", "unknown at this node");

  private final List<String> sent = new CopyOnWriteArrayList<>();

  private HttpHandler receiving(HttpHandler handler) {
    return exchange -> {
      sent.add(
          exchange.getRequestMethod()
              + " "
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      handler.handle(exchange);
    };
  }

  @Test
  void theListShowsProgressAndProblems() {
    HttpHandler list =
        json(
            200,
            "{'items':[%s,%s]}"
                .formatted(
                    view(",'state':'filling','progress':0.999,'lag':12,'bytes':2048"),
                    view(",'name':'b','state':'failing','problem':'No archive','rejected':3")));
    cluster.next("/views", list, list);
    assertEquals(
        """
        VIEW   STREAMS  STATE         LAG  ENTRIES  REJECTED  CONFLICTS    SIZE  PROBLEM
        usage  usage.*  filling, 99%   12    1,200         0          0  2.0 kB  -
        b      usage.*  failing         0    1,200         3          0       -  No archive
        """,
        parley("views").expect(0).out());
    Fields printed = Fields.parse(parley("views list --json").out()).orElseThrow();
    assertEquals(2, printed.objects("items").size());
  }

  @Test
  void theShownDefinitionCanBeDefinedAgain() {
    parley("views show usage").expect(0, "ready", "1,200", "\"zone\": \"Europe/Berlin\"");
    assertEquals(
        Fields.parse(DEFINITION.replace('\'', '"')),
        Fields.parse(parley("views show usage --definition").expect(0).out()));
  }

  @Test
  void aDefinitionIsSentAlikeHoweverItWasSaved() throws IOException {
    HttpHandler same = json(200, view(""));
    HttpHandler later = json(200, view(",'defined':'2027-01-02T00:00:00Z'"));
    cluster.next(
        VIEW,
        UNKNOWN,
        receiving(json(201, view(""))),
        same,
        receiving(same),
        same,
        receiving(later));
    String windows = Utf8.BOM + TEXT.replace("\n", " \r\n") + "\r\n";
    parley("views define usage", file(windows)).expect(0, "Created the view usage");
    piped(windows, "views define usage").expect(0, "unchanged");
    piped(TEXT.strip().replace('\n', '\r'), "views define usage -").expect(0, "Replaced");
    assertEquals(List.of("PUT " + TEXT, "PUT " + TEXT, "PUT " + TEXT), sent);
  }

  @Test
  void anUnreadableDefinitionIsExplainedAndNotSent() throws IOException {
    cluster.next(VIEW, receiving(UNKNOWN));
    String define = "views define usage";
    parley(define, Files.writeString(file(""), TEXT, UTF_16)).expect(2, "input: ", "UTF-16");
    parley(define, Files.writeString(file(""), TEXT, ISO_8859_1)).expect(2, "line 3", "1252");
    parley(define, folder.resolve("none")).expect(2, "no such file");
    piped("\n", define).expect(2, "standard input", "empty");
    piped(TEXT.replace("],", "]"), define).expect(2, "line 3: not valid JSON");
    piped("// Usage\n" + TEXT, define).expect(2, "line 1: not valid JSON");
    piped(TEXT + TEXT, define).expect(2, "line 5: not valid JSON");
    piped(TEXT.replace("}", ""), define).expect(2, "ends early");
    piped("[]", define).expect(2, "want a JSON object");
    piped(TEXT, define + " -n 5").expect(2, "--dry-run");
    assertEquals(List.of(), sent);
  }

  @Test
  void theNodeNamesAWrongField() {
    cluster.next(VIEW, UNKNOWN, problem(400, "invalid-request", "zone: got Mars"));
    piped(TEXT, "views define usage").expect(2, "zone: got Mars");
  }

  @Test
  void aDryRunShowsEachOutcome() {
    cluster.next(
        VIEW,
        page(
            "",
            entry(2, ",'outcome':'counted','fields':{'model':'x'},'values':{'tokens':'12.50'}"),
            entry(1, ",'outcome':'rejected','reason':'values.tokens: got many'"),
            entry(0, ",'outcome':'skipped','json':{'type':'login'}")),
        page(""));
    String definition = DEFINITION.replace('\'', '"');
    piped(definition, "views define usage --dry-run -n 3")
        .expect(
            0,
            "MODEL  TOKENS  OUTCOME",
            "x       12.50  counted",
            "rejected  values.tokens: got many",
            "{\"type\":\"login\"}",
            "Nothing was stored",
            "1 counted, 1 rejected, 1 skipped");
    piped(definition, "views define usage --dry-run").expect(0, "no entries");
    assertEquals(List.of("dryRun=true&limit=3", "dryRun=true&limit=20"), queries);
  }

  @Test
  void rejectedEntriesComeWithTheirReasons() {
    viewIs(",'rejected':1,'conflicts':1");
    cluster.next(
        VIEW + "/rejected",
        page("a", entry(7, ",'outcome':'rejected','reason':'time: got 1/2/27'")),
        page("", entry(3, ",'outcome':'conflict','reason':'other content'")));
    Run run =
        parley("views rejected usage --stream usage.eu")
            .expect(0, ORIGIN + "/7  usage.eu  rejected  time: got 1/2/27", "conflict  other");
    assertEquals("", run.err());
    assertEquals("stream=usage.eu&limit=1000&after=a", queries.get(1));
  }

  @Test
  void aViewIsDeletedByItsName() {
    cluster.next(VIEW + "/deletion", json(200, "{'name':'usage','warnings':[]}"), UNKNOWN);
    cluster.next(VIEW, receiving(exchange -> exchange.sendResponseHeaders(204, -1)));
    parley("views delete usage").expect(0, "Deleted the view usage");
    assertEquals(List.of("DELETE "), sent);
    parley("views remove usage").expect(6, "unknown");
    parley("views delete", "").expect(2, "want a name");
    parley("views show ..").expect(2, "want a name");
  }

  @Test
  void ifAbsentNeedsOnlyTheRightToReadAnExistingView() {
    HttpHandler forbidden = problem(403, "forbidden", "This needs parley-admin");
    HttpHandler present = json(200, "{\"name\":\"usage\",\"defined\":\"2020-01-01T00:00:00Z\"}");
    cluster.next(VIEW, present, forbidden);
    piped(TEXT, "views define usage --if-absent").expect(0, "is unchanged");
    cluster.next(VIEW, present, forbidden);
    piped(TEXT, "views define usage").expect(3, "parley-admin");
    cluster.next(VIEW, problem(404, "unknown-name", "unknown"), forbidden);
    piped(TEXT, "views define usage --if-absent").expect(3, "parley-admin");
  }

  @Test
  void aFilterThatExcludesAValueWarnsOfEntriesWithoutOne() {
    piped("{\"t\":1,\"n\":2}\n{\"t\":2}\n", "append gaps").expect(0);
    String view = "{\"streams\":[\"gaps\"],\"filter\":\"n %s 7\",\"where\":{\"/t\":[%s]}}";
    piped(view.formatted("<>", "1,2"), "views define g").expect(0, "skips 1", "is distinct from");
    assertEquals("", piped(view.formatted("<>", "1"), "views define g").expect(0).err());
    assertEquals("", piped(view.formatted("=", "1,2"), "views define g").expect(0).err());
  }
}
