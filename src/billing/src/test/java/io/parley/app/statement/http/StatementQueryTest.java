package io.parley.app.statement.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.parley.api.csv.CsvWriter;
import io.parley.api.csv.Separator;
import io.parley.api.log.LocalWrites;
import io.parley.api.problem.Problems;
import io.parley.app.Applications;
import io.parley.app.MemoryApplications;
import io.parley.app.statement.Records;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.SampleCopy;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.Views;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.state.Staging;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the in-memory cluster cannot show: rights, metrics and slow closings. */
class StatementQueryTest {
  private static final String PERIOD = "2020-01";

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

  @BeforeEach
  void fill() {
    store.afterCommit(
        changes -> {
          apps.committed(changes);
        });
    define("usage.*");
    append();
  }

  private void define(String streams) {
    String json = "{\"streams\":[\"%s\"],\"time\":\"/at\",\"period\":\"month\"}".formatted(streams);
    data.batches().commit(views.defining("usage", ViewDefinition.parse(json)));
  }

  private void append() {
    byte[] json = "{\"at\":\"2020-01-05T10:00:00Z\"}".getBytes(UTF_8);
    local.write(
        batch ->
            batch.append(
                new NewEntry(
                    "usage.a", "application/json", json, new EntryAttributes("acme", null, null))));
  }

  private void work() {
    for (int i = 0; i < 10; i++) {
      network.round();
      views.advance();
      statements.advance();
    }
  }

  private static EntryFilter rights(String... patterns) {
    return EntryFilter.ALL.inStreams(Stream.of(patterns).map(StreamPattern::new).toList());
  }

  private StatementQuery query(String... patterns) {
    return new StatementQuery(views, statements, rights(patterns), "usage", Map.of());
  }

  private int status(String... patterns) {
    try {
      return query(patterns).periods().get().length > 0 ? 200 : 500;
    } catch (RuntimeException e) {
      return Problems.of(e).status();
    }
  }

  private MeterRegistry scrape(String pattern) {
    MeterRegistry registry = new SimpleMeterRegistry();
    StatementMetrics.register(registry, views, statements, rights(pattern));
    return registry;
  }

  private void close() {
    CompletableFuture<Statements.Closed> closing = query("**").close(PERIOD, "admin");
    work();
    assertTrue(closing.getNow(null).created());
  }

  @Test
  void readingNeedsEveryStreamThatTheViewCanMatch() {
    assertEquals(200, status("usage.*"));
    assertEquals(200, status("other", "usage.**"));
    assertEquals(403, status("usage.a"));
    assertEquals(404, status("other"));
  }

  @Test
  void aNarrowerDefinitionDoesNotRevealEarlierStatements() {
    close();
    define("usage.a");
    work();
    assertEquals(403, status("usage.a"));
    assertEquals(List.of(), scrape("usage.a").getMeters());
    assertEquals(200, status("usage.*"));
    // The status hides warnings with this beginning from restricted callers.
    assertEquals(
        List.of(true),
        statements.warnings().stream().map(one -> one.startsWith("view \"")).toList());
  }

  @Test
  void metricsCountPeriodsAndLateEntries() {
    work();
    assertEquals(
        1, scrape("**").get("parley.view.periods").tag("state", "waiting").gauge().value());
    assertEquals(0, scrape("**").get("parley.view.unbilled.entries").gauge().value());
    close();
    append();
    work();
    MeterRegistry registry = scrape("usage.*");
    assertEquals(1, registry.get("parley.view.periods").tag("state", "closed").gauge().value());
    assertEquals(1, registry.get("parley.view.unbilled.entries").gauge().value());
    assertEquals(
        1, registry.get("parley.view.period.entries").tag("fate", "unbilled").gauge().value());
    assertEquals(
        0, registry.get("parley.view.unknown.periods").tag("fate", "lost").gauge().value());
    assertEquals(0, registry.get("parley.view.provisional.statements").gauge().value());
    assertEquals(List.of(), scrape("usage.a").getMeters());
  }

  @Test
  void aRepeatedRequestJoinsTheClosingThatGoesOn() {
    SlowClosings closings = new SlowClosings();
    List<Runnable> timers = new ArrayList<>();
    Supplier<CompletableFuture<Optional<Statements.Closed>>> post =
        () ->
            closings.await(
                new SlowClosings.Order("usage", PERIOD, false, false),
                () -> query("**").close(PERIOD, "admin"),
                task -> {
                  timers.add(task);
                  return new CompletableFuture<>();
                });
    var first = post.get();
    timers.get(0).run();
    assertEquals(Optional.empty(), first.getNow(null));
    var second = post.get();
    work();
    assertTrue(second.getNow(null).orElseThrow().created());
    var third = post.get();
    work();
    assertFalse(third.getNow(null).orElseThrow().created());
  }

  private List<String> items(String... parameters) {
    Map<String, List<String>> all = new HashMap<>();
    for (int i = 0; i < parameters.length; i += 2) {
      all.put(parameters[i], List.of(parameters[i + 1]));
    }
    byte[] json =
        new StatementQuery(views, statements, EntryFilter.ALL, "usage", all)
            .statement(PERIOD, "1")
            .get();
    return Records.read(
        json,
        page ->
            page.getJsonArray("items")
                .getValuesAs(
                    (JsonObject item) ->
                        item.getString("key")
                            + " "
                            + item.getString("site", "-")
                            + " "
                            + item.getInt("entries")));
  }

  @Test
  void aStatementIsSplitAndSelectedBySite() {
    byte[] json = "{\"at\":\"2020-01-05T10:00:00Z\"}".getBytes(UTF_8);
    for (EntryAttributes copy :
        List.of(
            SampleCopy.from("berlin", "acme"),
            SampleCopy.from("berlin", "acme"),
            SampleCopy.from("paris", "zeta"))) {
      local.write(batch -> batch.append(new NewEntry("usage.a", "application/json", json, copy)));
    }
    close();
    assertEquals(List.of("acme - 3", "zeta - 1"), items());
    assertEquals(List.of("acme - 1", "acme berlin 2", "zeta paris 1"), items("by", "site"));
    assertEquals(List.of("acme - 2"), items("site", "berlin"));
    assertEquals(List.of("acme - 1"), items("missing", "site"));
    assertEquals(List.of(), items("site", "berlin", "key", "zeta"));
    assertEquals(
        400, Problems.of(assertThrows(RuntimeException.class, () -> items("site", ""))).status());
    assertEquals(
        400,
        Problems.of(assertThrows(RuntimeException.class, () -> items("missing", "key"))).status());
  }

  @Test
  void theColumnsOfACsvAreDistinctAndCanIdentifyItsStatement() throws IOException {
    String json =
        "{'streams':'usage.*','time':'/at','period':'month','fields':{'status':'/s'},'values':{'number':{'count':true}}}";
    data.batches().commit(views.defining("usage", ViewDefinition.parse(json.replace('\'', '"'))));
    close();
    Map<String, List<String>> parameters = Map.of("by", List.of("status"), "ids", List.of("true"));
    StatementQuery query =
        new StatementQuery(views, statements, EntryFilter.ALL, "usage", parameters);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new StatementCsv(query).statement(PERIOD, "1").writeTo(new CsvWriter(out, Separator.COMMA));
    List<String> rows = out.toString(UTF_8).substring(1).lines().toList();
    assertEquals(
        "period,number,status,start,end,key,fields.status,values.number,statement.id,statement.opened",
        rows.get(0));
    JsonObject shown = Records.read(query.statement(PERIOD, "1").get(), same -> same);
    String end = ",acme,,1," + shown.getString("id") + "," + shown.getString("opened");
    assertTrue(rows.get(1).endsWith(end), rows.get(1));
  }
}
