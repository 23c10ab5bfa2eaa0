package io.parley.app.view.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.parley.access.Scope;
import io.parley.api.csv.CsvRequest;
import io.parley.api.csv.CsvWriter;
import io.parley.api.csv.Separator;
import io.parley.api.definition.Definitions;
import io.parley.api.log.LocalWrites;
import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.app.Applications;
import io.parley.app.MemoryApplications;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.SampleCopy;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.state.DefinitionService;
import io.parley.node.state.Staging;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.Patterns;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON in arguments has single quotes. */
class ViewRoutesTest {
  private static final String PARTIAL = "partial=true";
  private static final String DEFINITION =
      """
      {'streams':['usage.a','usage.b'],'where':{'/type':['call']},'time':'/at','zone':'Europe/Berlin',
       'fields':{'model':'/model'},'values':{'calls':{'count':true},'tokens':{'sum':'/tokens'}}}""";

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final MemoryStore store = new MemoryStore();
  private final LocalNode local = network.join("a", store);
  private final LocalWrites writes = new LocalWrites(local);
  private final DataServices data =
      DataServices.of(
          Settings.read(name -> Optional.empty(), "a"),
          writes,
          store,
          store.index(),
          Staging.NO_KEYS,
          network::time);
  private final Applications apps = MemoryApplications.on(data, writes, store, network::time);
  private final Views views = apps.views();
  private final Statements statements = apps.statements();
  private EntryFilter rights = EntryFilter.ALL;

  @BeforeEach
  void define() {
    store.afterCommit(
        changes -> {
          apps.committed(changes);
        });
    assertEquals(201, Definitions.putStatus(commit(definitions().put("usage", bytes(DEFINITION)))));
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }

  private static JsonObject parse(byte[] json) {
    try (JsonReader reader = Json.PROVIDER.createReader(new ByteArrayInputStream(json))) {
      return reader.readObject();
    }
  }

  private static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static List<String> column(byte[] page, String name) {
    return items(parse(page)).stream().map(item -> item.getString(name)).toList();
  }

  private static void assertProblem(int status, String detail, Executable request) {
    Problem problem = Problems.of(assertThrows(RuntimeException.class, request));
    assertEquals(status, problem.status(), problem::detail);
    assertTrue(problem.detail().contains(detail), problem::detail);
  }

  private Definitions definitions() {
    return new Definitions(new ViewType(views, statements, rights));
  }

  private JsonObjectBuilder commit(DataWrite<?> write) {
    return write.commit(null, data).toCompletableFuture().join().get();
  }

  private Entry append(String stream, EntryAttributes attributes, String json) {
    return local.write(
        batch -> batch.append(new NewEntry(stream, "application/json", bytes(json), attributes)));
  }

  private Entry call(String stream, String key, String rest) {
    return append(
        stream,
        new EntryAttributes(key, null, null),
        "{'type':'call','at':'2027-03-31T22:30:00Z'," + rest + "}");
  }

  private ViewQuery query(String... parameters) {
    Map<String, List<String>> query = new HashMap<>();
    for (String one : parameters) {
      query.put(one.split("=", 2)[0], List.of(one.split("=", 2)[1]));
    }
    return new ViewQuery(views, statements, data.wholeLog(), rights, "usage", query);
  }

  private String csv(Function<ViewCsv, CsvRequest.Table> table, String... parameters)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    table.apply(new ViewCsv(query(parameters))).writeTo(new CsvWriter(out, Separator.SEMICOLON));
    return out.toString(UTF_8).substring(1).replace("\r\n", "\n");
  }

  @Test
  void aDefinitionIsStoredAgainListedAndDeleted() {
    assertEquals(200, Definitions.putStatus(commit(definitions().put("usage", bytes(DEFINITION)))));
    assertEquals(List.of("usage"), column(Json.bytes(definitions().list()), "name"));
    assertProblem(400, "zone", () -> definitions().put("b", bytes("{'streams':['a'],'zone':'x'}")));
    assertProblem(400, "view: got", () -> definitions().one("a b"));
    commit(definitions().delete("usage"));
    assertProblem(404, "usage", () -> definitions().one("usage"));
  }

  @Test
  void totalsHaveOnlyTheirGroupsAndTheSameFiguresAsCsv() throws IOException {
    call("usage.a", "007", "'model':'=x','tokens':12.25");
    call("usage.b", "007", "'model':'=x','tokens':'0.25'");
    call("usage.a", null, "'tokens':-1");
    assertEquals(
        parse(bytes("{'items':[{'fields':{},'values':{'calls':'3'}}],'more':false}")),
        parse(query("values=calls").totals()));
    assertEquals(
        parse(
            bytes(
                """
                {'start':'2027-04-01T00:00:00+02:00','end':'2027-05-01T00:00:00+02:00','key':null,
                 'fields':{'model':null},'values':{'calls':'1','tokens':'-1'}}""")),
        items(parse(query("window=month", "by=key,model", "missing=key").totals())).get(0));
    assertEquals(
        List.of(";;1;-1", "'007;'=x;2;\"12,50\"", "key;model;calls;tokens").stream()
            .sorted()
            .toList(),
        csv(ViewCsv::totals, "by=key,model", "limit=1").lines().sorted().toList());
    assertProblem(400, "limit", () -> query("limit=10001").totals());
    assertProblem(400, "partial", () -> csv(ViewCsv::entries, "partial=true"));
  }

  @Test
  void aSearchShowsWhatTheViewRead() throws IOException {
    Entry entry = call("usage.a", "acme", "'model':['x','y'],'tokens':1.5");
    JsonObject item = items(parse(query("field.model=y").entries())).get(0);
    assertEquals("2027-04-01T00:30:00+02:00", item.getString("eventTime"));
    assertEquals("acme", item.getString("viewKey"));
    assertEquals(parse(bytes("{'model':['x','y']}")), item.get("fields"));
    assertEquals(parse(bytes("{'tokens':'1.5'}")), item.get("values"));
    assertEquals(parse(entry.payload()), item.get("json"));
    assertEquals(
        """
        time;key;stream;site;model;tokens;origin;sequence;payload;payload.base64
        2027-04-01T00:30:00+02:00;acme;usage.a;;"[""x"",""y""]";"1,5";%s;0;"%s";
        """
            .formatted(entry.origin(), new String(entry.payload(), UTF_8).replace("\"", "\"\"")),
        csv(ViewCsv::entries));
    assertProblem(400, "order", () -> query("order=asc").entries());
    assertProblem(400, "key: got \"\"", () -> query("key=").entries());
    assertProblem(400, "use missing", () -> query("field.model=").entries());
  }

  @Test
  void aPageEndsAtThePayloadLimitAndTheNextHasTheRest() throws IOException {
    for (int i = 0; i < 7; i++) {
      call("usage.a", "k" + i, "'tokens':1,'pad':'" + "x".repeat(220_000) + "'");
    }
    byte[] first = query().entries();
    assertEquals(List.of("k6", "k5", "k4", "k3", "k2"), column(first, "key"));
    byte[] rest = query("after=" + parse(first).getString("next")).entries();
    assertEquals(List.of("k1", "k0"), column(rest, "key"));
    assertFalse(parse(rest).getBoolean("more"));
    assertEquals(8, csv(ViewCsv::entries).lines().count());
  }

  @Test
  void aPageOfLongGroupsEndsAtThatLimitToo() {
    for (int i = 0; i < 1100; i++) {
      call("usage.a", "%0500d".formatted(i), "'tokens':1,'model':'" + "x".repeat(500) + "'");
    }
    byte[] first = query("by=key,model", "limit=10000").totals();
    List<String> keys = new ArrayList<>(column(first, "key"));
    assertTrue(keys.size() < 1100);
    keys.addAll(
        column(query("by=key,model", "after=" + parse(first).getString("next")).totals(), "key"));
    assertEquals(1100, keys.size());
    assertEquals(1100, keys.stream().distinct().count());
  }

  @Test
  void anEntryThatIsErasedAfterItsRowWasReadIsLeftOut() {
    call("usage.a", "ann", "'tokens':1");
    call("usage.a", "bob", "'tokens':1");
    Supplier<byte[]> page = query().readEntries();
    data.batches().commit(data.retention().erasingKey("ann", null, "asked", null));
    network.clean();
    assertEquals(List.of("bob"), column(page.get(), "key"));
  }

  @Test
  void rejectedEntriesAndConflictsHaveAReason() throws IOException {
    call("usage.a", "ann", "'tokens':'many'");
    for (String tokens : List.of("1", "2")) {
      append(
          "usage.a",
          new EntryAttributes(null, Identity.of("x"), null),
          "{'type':'call','at':'2020-01-01','tokens':" + tokens + "}");
    }
    byte[] page = query().rejected();
    assertEquals(List.of("rejected", "conflict"), column(page, "outcome"));
    assertTrue(column(page, "reason").get(0).contains("tokens is"));
    assertTrue(csv(ViewCsv::rejected).contains(";;usage.a;;conflict;\"An earlier entry"));
    assertProblem(409, "?partial=true", () -> csv(ViewCsv::totals));
    assertEquals(
        Map.of("Parley-Omitted", "rejected=1, conflicts=1"), headersOfTotals("partial=true"));
    assertEquals(Map.of(), headersOfTotals("stream=usage.b"));
  }

  private Map<String, String> headersOfTotals(String... parameters) throws IOException {
    CsvRequest.Table table = new ViewCsv(query(parameters)).totals();
    var body = new CsvRequest(Separator.SEMICOLON, false).download("totals", table).body();
    body.writeTo(new ByteArrayOutputStream());
    return body.headers();
  }

  @Test
  void aDryRunSaysWhatWouldBecomeOfEachEntry() {
    List<Entry> latest =
        List.of(
            call("usage.a", null, "'tokens':1"),
            call("usage.a", null, "'tokens':'many'"),
            append("usage.a", EntryAttributes.NONE, "{'type':'other'}"));
    assertEquals(
        List.of("counted", "rejected", "skipped"),
        column(
            DryRun.of(
                new ViewType(views, statements, rights),
                "b",
                bytes(DEFINITION),
                null,
                (filter, max) -> latest),
            "outcome"));
  }

  @Test
  void aRestrictedCallerLearnsNothingOfOtherStreams() {
    call("usage.a", "ann", "'tokens':1");
    call("usage.b", "bob", "'tokens':1");
    call("usage.b", "bob", "'tokens':'many'");
    rights = EntryFilter.ALL.inStreams(List.of(new StreamPattern("*.a")));
    assertEquals(List.of("ann"), column(query("by=key").totals(), "key"));
    assertEquals(List.of("ann"), column(query().entries(), "key"));
    assertEquals(List.of(), column(query().rejected(), "key"));
    JsonObject view = definitions().one("usage").build();
    assertFalse(view.toString().contains("usage.b") || view.containsKey("bytes"));
    assertEquals(List.of(1, 0), List.of(view.getInt("entries"), view.getInt("rejected")));
    assertEquals(1, scrape().get("parley.view.entries").tag("view", "usage").gauge().value());

    rights = EntryFilter.ALL.inStreams(List.of(new StreamPattern("usage.c")));
    assertEquals(List.of(), items(definitions().list().build()));
    assertProblem(404, "view \"usage\": unknown at this node", () -> query());
    assertNull(scrape().find("parley.view.entries").gauge());
  }

  @Test
  void theStatusAndTheMetricHaveTheSizeOfTheIndex() {
    call("usage.a", "ann", "'tokens':1");
    query().totals();
    int bytes = definitions().one("usage").build().getInt("bytes");
    assertTrue(bytes > 0);
    assertEquals(bytes, scrape().get("parley.view.bytes").gauge().value());
  }

  private MeterRegistry scrape() {
    MeterRegistry registry = new SimpleMeterRegistry();
    ViewMetrics.register(registry, views, statements, rights);
    return registry;
  }

  @Test
  void aViewThatThisReleaseCannotReadIsListedAsFailing() {
    DefinitionService raw = new DefinitionService(data.cells(), store, store.index()::generation);
    data.batches().commit(raw.putting(Views.KIND, "usage", "{\"newer\":true}", 2));
    JsonObject view = definitions().one("usage").build();
    assertEquals("failing", view.getString("state"));
    assertTrue(view.getJsonObject("definition").getBoolean("newer"));
    assertEquals(1, scrape().get("parley.view.failing").gauge().value());
    assertProblem(503, "upgrade", () -> query());
  }

  @Test
  void aViewThatIsReplacedDuringAQueryIsBehind() {
    call("usage.a", "ann", "'tokens':1");
    ViewQuery query = query();
    commit(definitions().put("usage", bytes("{'streams':['other']}")));
    assertEquals(1, views.all().size());
    Problem problem = Problems.of(assertThrows(RuntimeException.class, query::totals));
    assertEquals("urn:parley:problem:behind", problem.json("/").build().getString("type"));
  }

  @ParameterizedTest
  @CsvSource({
    "a.b, a.b, true",
    "a.*, *.b, true",
    "a.**, *.b.c, true",
    "**, a, true",
    "a.**, a, false",
    "a.*, a.b.c, false",
    "a.**, b.**, false"
  })
  void patternsOverlapIfANameMatchesBoth(String one, String other, boolean expected) {
    assertEquals(expected, Patterns.intersection(one, other).isPresent());
    assertEquals(expected, Patterns.intersection(other, one).isPresent());
  }

  private void sell() {
    call("usage.a", "acme", "'model':'x','tokens':1");
    String json = "{'type':'call','at':'2027-03-31T22:30:00Z','model':'x','tokens':%s}";
    append("usage.a", SampleCopy.from("berlin", "acme"), json.formatted(10));
    append("usage.b", SampleCopy.from("berlin", "zeta"), json.formatted(20));
    append("usage.a", SampleCopy.from("paris", "acme"), json.formatted(100));
    append("usage.a", SampleCopy.from("paris", "acme"), json.formatted("'many'"));
  }

  /** Each filter reads other sums, and the last one reads single rows. */
  @ParameterizedTest
  @ValueSource(strings = {"from=2027-01-01", "field.model=x", "from=2027-03-31T22:29:00Z"})
  void totalsAreGroupedAndSelectedBySite(String filter) throws IOException {
    sell();
    assertEquals(
        "site;calls;tokens\n;1;1\nberlin;2;30\nparis;1;100\n",
        csv(ViewCsv::totals, PARTIAL, filter, "by=site"));
    assertEquals(
        "key;calls;tokens\nacme;1;10\nzeta;1;20\n",
        csv(ViewCsv::totals, PARTIAL, filter, "site=berlin", "by=key"));
    assertEquals("calls;tokens\n1;1\n", csv(ViewCsv::totals, PARTIAL, filter, "missing=site"));
    assertEquals("calls;tokens\n4;131\n", csv(ViewCsv::totals, PARTIAL, filter));
    assertEquals(
        "calls;tokens\n", csv(ViewCsv::totals, PARTIAL, filter, "site=berlin", "missing=site"));
    List<JsonObject> totals = items(parse(query(PARTIAL, filter, "by=site").totals()));
    assertTrue(totals.get(0).isNull("site"));
    assertEquals("berlin", totals.get(1).getString("site"));
  }

  @Test
  void entriesNameTheirSiteAndAreFoundByIt() throws IOException {
    sell();
    assertEquals(List.of("zeta", "acme"), column(query("site=berlin").entries(), "key"));
    assertEquals(List.of("paris"), column(query("site=paris", "key=acme").entries(), "site"));
    assertEquals(List.of("paris"), column(query().rejected(), "site"));
    assertEquals(List.of(), column(query("site=rome").entries(), "site"));
    assertEquals(
        List.of(false),
        items(parse(query("missing=site").entries())).stream()
            .map(item -> item.containsKey("site"))
            .toList());
    assertTrue(csv(ViewCsv::entries, "site=paris").contains(";acme;usage.a;paris;x;100;"));
    assertTrue(csv(ViewCsv::rejected).contains(";acme;usage.a;paris;rejected;"));
    assertProblem(400, "site: got \"\"", () -> query("site=").totals());
  }

  @Test
  void aNodeThatIsFarBehindRefusesTotalsUnlessTheyMayBePartial() {
    call("usage.a", "acme", "'model':'m','tokens':1");
    views.reportLagOf(() -> Optional.of(new ReplicaLag(95_000, 5, true)));
    ViewType type = new ViewType(views, statements, rights);
    assertProblem(503, "view \"usage\": this node is far behind", () -> query().totals());
    assertProblem(503, "has 5 %", () -> type.requireFetched("unknown", true));
    assertProblem(503, "lacks 95000", () -> type.ifAbsent("true").putting("unknown", "{}"));
    assertTrue(parse(query("partial=true").totals()).getBoolean("partial"));
    assertTrue(parse(query("partial=true").entries()).getBoolean("partial"));

    views.reportLagOf(() -> Optional.of(new ReplicaLag(95_000, 5, false)));
    assertProblem(503, "far behind", () -> query().totals());
    JsonObject totals = parse(query("partial=true").totals());
    assertTrue(totals.getJsonObject("omitted").getBoolean("behind"));
    assertTrue(totals.getJsonArray("warnings").getString(0).contains("far behind"));
  }

  @Test
  void aDeletionIsUncheckedIfThePeriodsCannotBeRead() {
    commit(definitions().put("bill", bytes("{'streams':'usage.a','period':'month'}")));
    BilledPeriods failing =
        (BilledPeriods)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BilledPeriods.class},
                (proxy, method, arguments) -> {
                  throw new IllegalStateException("The archive is unavailable");
                });
    ViewDeletion deletion = new ViewDeletion(views, failing, "bill");
    assertTrue(deletion.losses().get(0).contains("cannot be read now"));
    assertEquals(Optional.of("unknown"), deletion.unbilled());
  }

  @Test
  void aLinkIsUncheckedIfItsViewIsBehindOrCannotBeRead() {
    LinkWarnings warnings = new LinkWarnings(views, statements, data.wholeLog(), rights);
    Function<String, List<String>> codes =
        view ->
            warnings
                .of(
                    new Scope(List.of(view), List.of("a", "b"), List.of(), Instant.MAX),
                    Supplier::get)
                .stream()
                .map(Warning::code)
                .toList();
    assertEquals(List.of("link-unknown-key", "link-unknown-key"), codes.apply("usage"));
    assertEquals(List.of("link-unchecked"), codes.apply("deleted"));
    views.reportLagOf(() -> Optional.of(new ReplicaLag(95_000, 5, true)));
    assertEquals(List.of("link-unchecked"), codes.apply("usage"));
  }

  @Test
  void aNewNodeWaitsUntilItsViewsHaveReadTheLog() {
    call("usage.a", "acme", "'model':'m','tokens':1");
    assertTrue(apps.components().unread(writes.state().version()) > 0);
    query().totals();
    assertEquals(0, apps.components().unread(writes.state().version()));
  }

  @Test
  void entriesAreSortedByAValueAcrossPagesWithinTheCallersRights() throws IOException {
    commit(
        definitions()
            .put("usage", bytes(DEFINITION.replace("'/tokens'", "'/tokens','optional':true"))));
    for (String one : List.of("a9", "bnull", "c10.0", "d-1", "e1e30", "f10", "gnull")) {
      call("usage.a", one.substring(0, 1), "'tokens':" + one.substring(1));
    }
    call("usage.b", "x", "'tokens':50");
    rights = EntryFilter.ALL.inStreams(List.of(new StreamPattern("usage.a")));
    assertEquals(List.of("e", "f"), column(query("sort=-tokens", "limit=2").entries(), "viewKey"));
    assertEquals(
        List.of("d", "a", "f", "c", "e", "g", "b"),
        csv(ViewCsv::entries, "sort=tokens", "limit=1")
            .lines()
            .skip(1)
            .map(line -> line.split(";", -1)[1])
            .toList());
    String next = parse(query("sort=tokens", "limit=1").entries()).getString("next");
    assertProblem(400, "after", () -> query("sort=-tokens", "after=" + next).entries());
    assertProblem(400, "[tokens]", () -> query("sort=calls").entries());
  }

  private static byte[] summing(String formula, String more) {
    return bytes(
        "{'streams':'s','computed':{'vat':'1.19','x':'%s'},'values':{'x':{'sum':'x'}}%s}"
            .formatted(formula.replace("'", "\\u0027"), more));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      value = {
        "round(sum(Tip)/sum(Amount),4) # --derive",
        "round(Tip / nullif(Amount, 0), 4) # added up row by row",
        "round(amount / exchange_rate, 2) #",
        "round(gross / (1 + vatRate), 2) #",
        "round(cost / generated, 2) # added up row by row",
        "case when coupon = '' then 10 else 8 end # can never be true",
        "case trim(coupon) when 'NULL' then 1 end # coupon is null",
        "case when coalesce(coupon, '') = '' then round(Amount / vat) end #"
      })
  void aDefinitionAndItsDryRunWarnOfAMisleadingFormula(String formula, String warning) {
    byte[] json = summing(formula, "");
    commit(definitions().put("b", json));
    byte[] dryRun =
        DryRun.of(
            new ViewType(views, statements, rights), "b", json, null, (filter, max) -> List.of());
    for (byte[] response : List.of(dryRun, Json.bytes(definitions().one("b")))) {
      String said = String.valueOf(parse(response).get("warnings"));
      assertTrue(warning == null ? !said.contains("computed.x") : said.contains(warning), said);
    }
  }

  @Test
  void aQueryWarnsOfAnEmptyTextAndANegativeNumber() {
    commit(definitions().put("usage", bytes("{'streams':'s','fields':{'f':'/f'},'text':'/f'}")));
    String said = new String(query("filter=f in ('', 'a')", "q=login -404").totals(), UTF_8);
    assertTrue(said.contains("f is null") && said.contains("excludes nothing"), said);
  }

  @Test
  void anEarlierViewGetsTimeZonesOnlyByNamingTheirRules() {
    commit(definitions().put("b", summing("1", ",'rules':2")));
    String hour = "extract(hour from t at time zone 'Asia/Tokyo')";
    assertProblem(400, "Add \"rules\":4", () -> definitions().put("b", summing(hour, "")));
    assertProblem(400, "want 3", () -> definitions().put("b", summing(hour, ",'rules':2")));
    commit(definitions().put("b", summing(hour, ",'rules':3")));
    assertEquals(3, views.get("b").definition().rules());
  }
}
