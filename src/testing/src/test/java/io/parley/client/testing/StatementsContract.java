package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.refused;
import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.Codec;
import io.parley.client.PartialResultException;
import io.parley.client.PeriodWaitingException;
import io.parley.client.Receipt;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.RetentionLimits;
import io.parley.client.StatementLine;
import io.parley.client.StreamRetention;
import io.parley.client.Thresholds;
import io.parley.client.TrustPolicy;
import io.parley.client.View;
import io.parley.client.ViewPeriod;
import io.parley.client.ViewStatement;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The part of the contract about statements. A test may leave a view named {@code name("view")}.
 * Real nodes take seconds for a closing, so further cases are in {@link InMemoryStatementsTest}.
 */
public interface StatementsContract extends ClientContract {
  /** As {@link RetentionContract#advance}. */
  void advance(Duration time);

  private View view(String node) {
    return client(node).view(name("view"));
  }

  private View define(String members) {
    String definition =
        """
        {'streams':['%s'],'time':'/at','zone':'Europe/Berlin','fields':{'model':'/model'},
         'values':{'cost':{'sum':'/cost'}}%s}\
        """;
    view("n1")
        .withLevel(ReplicationLevel.ALL)
        .define(definition.formatted(name("usage.*"), members).replace('\'', '"'));
    return view("n1");
  }

  private Appended use(String node, String day, String key, String model, String cost) {
    String event = "{\"at\":\"%sT12:00:00Z\",\"model\":\"%s\",\"cost\":%s}";
    return client(node).stream(name("usage.eu"))
        .append(
            event.formatted(day, model, cost), Codec.json(), AppendOptions.DEFAULT.withKey(key));
  }

  private static List<String> costs(Stream<StatementLine> lines) {
    return lines.map(line -> line.key().orElseThrow() + " " + line.values().get("cost")).toList();
  }

  private static JsonObject parse(String file) {
    try (JsonReader reader = Json.createReader(new StringReader(file))) {
      return reader.readObject();
    }
  }

  private ViewStatement awaitFinal(String node, String period) {
    eventually(
        "the statement is final at " + node,
        () ->
            assertEquals(
                List.of(true),
                view(node).period(period).statements().stream()
                    .map(ViewStatement::isFinal)
                    .toList()));
    return view(node).period(period).statements().get(0);
  }

  @Test
  default void unbilledAmountsThatLeaveAnEntryOutAreRefused() {
    View view = define(",'period':'month'");
    use("n1", "2020-01-05", "ada", "x", "5");
    use("n1", "2020-01-06", "ada", "x", "\"n/a\"");

    assertThrows(PartialResultException.class, () -> view.unbilled("2020-01"));
    assertEquals(1, view.period("2020-01").rejected());
    assertThrows(PartialResultException.class, view.period("2020-01")::unbilledValues);
    assertEquals(List.of("ada 5"), costs(view.allowPartial().unbilled("2020-01")));
    assertEquals(Map.of("cost", "5"), view.allowPartial().period("2020-01").unbilledValues());
  }

  @Test
  default void thresholdsAreSetAndComparedWithTotals() {
    Thresholds thresholds = define(",'period':'month'").thresholds();
    thresholds.set("plan", "cost", new BigDecimal("100.0"));
    thresholds.setForKey("trial", "cost", BigDecimal.ONE, "a b");
    client("n1").stream(name("usage.eu"))
        .append(
            "{\"at\":\"2200-01-05\",\"cost\":2.5}",
            Codec.json(),
            AppendOptions.DEFAULT.withKey("a b"));

    assertEquals(
        List.of("1 2.5 true", "100 2.5 false"),
        thresholds.usage("a b", "2200-01").stream()
            .map(one -> one.threshold().at() + " " + one.total() + " " + one.crossed())
            .toList());
    assertEquals(BigDecimal.ZERO, thresholds.usage("other").get(0).total());
    thresholds.delete("plan");
    assertEquals(List.of("a b"), thresholds.list().map(one -> one.key().orElseThrow()).toList());
    assertThrows(RefusedException.class, () -> thresholds.set("x", "model", BigDecimal.ONE));
    view("n1").confirmed().delete();
  }

  @Test
  default void aClosedMonthKeepsItsFiguresAndACustomerGetsAFile(@TempDir Path folder)
      throws IOException {
    View view = define(",'period':'month'");
    String ada = "ada&co +ü";
    Appended first = use("n1", "2020-01-05", ada, "x", "0.10");
    Appended second = use("n1", "2020-01-06", ada, "y", "0.20");
    use("n1", "2020-01-07", "bob", "x", "5");
    use("n1", "2020-02-01", "bob", "x", "70");
    List<StatementLine> unbilled = view.unbilled("2020-01").toList();
    assertEquals(List.of(ada + " 0.30", "bob 5"), costs(unbilled.stream()));

    ViewStatement made = view.closePeriod("2020-01");
    assertEquals("2020-01", made.period());
    assertEquals(1, made.number());
    assertEquals(List.of(3L, 2L, 0L), List.of(made.entries(), made.keys(), made.rejected()));
    assertEquals(Map.of("cost", "5.30"), made.values());
    assertFalse(made.forced() || made.partial());
    assertTrue(made.closedBy().isPresent());
    ViewStatement statement = awaitFinal("n2", "2020-01");
    assertEquals(made.closed(), statement.closed());
    assertEquals(made.id(), view("n2").closePeriod("2020-01").id());

    use("n1", "2020-01-31", "bob", "x", "1000");
    assertEquals(unbilled, made.lines().toList());
    assertEquals(List.of("bob 1000"), costs(view.unbilled("2020-01", "model")));
    assertEquals(
        List.of("2020-02 waiting 0 1", "2020-01 closed 3 1"),
        view.periods()
            .map(one -> one.name() + " " + one.state() + " " + one.billed() + " " + one.unbilled())
            .toList());

    assertEquals(List.of("bob 5"), costs(statement.linesOf("bob")));
    assertEquals(List.of(), costs(statement.linesOf("cem")));
    List<StatementLine> split = statement.linesOf(ada, "stream", "model").toList();
    assertEquals(
        List.of(Map.of("model", "x"), Map.of("model", "y")),
        split.stream().map(StatementLine::fields).toList());
    assertEquals(Optional.of(name("usage.eu")), split.get(1).stream());
    assertEquals(Optional.of(new BigDecimal("0.20")), split.get(1).number("cost"));
    assertEquals(1, split.get(1).entries());

    Path path = folder.resolve("ada.statement.json");
    statement.file(ada).withEntries().withWitnesses(1).save(path);
    JsonObject file = parse(Files.readString(path));
    assertEquals("0.30", file.getJsonObject("values").getString("cost"));
    TrustPolicy policy = client("n2").receipts().suggestedPolicy();
    assertEquals(
        Set.of(first, second),
        file.getJsonArray("entryReceipts").getValuesAs(JsonString.class).stream()
            .map(proof -> Receipt.parse(proof.getString()).verify(policy).id())
            .collect(Collectors.toSet()));

    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    refused("unknown-name", () -> statement.file("cem").writeTo(bytes));
    statement.file("bob").writeTo(bytes);
    assertEquals("bob", parse(bytes.toString(UTF_8)).getString("key"));
    assertFalse(parse(bytes.toString(UTF_8)).containsKey("entryReceipts"));

    statement.file("bob").totalsOnly().withWitnesses(1).save(path);
    assertEquals("parley-statement-totals@v1", parse(Files.readString(path)).getString("format"));
  }

  @Test
  default void aClosingNamesTheMissingNodesUnlessItIsForced() {
    View view = define(",'period':'day'");
    ViewStatement forced;
    try {
      split();
      use("n1", "2020-01-05", "ada", "x", "1");
      use("n3", "2020-01-05", "ada", "x", "20");
      List<String> missing = List.of("n2", "n3");
      assertEquals(
          missing,
          assertThrows(PeriodWaitingException.class, () -> view.closePeriod("2020-01-05"))
              .missing());
      assertEquals(missing, view.period("2020-01-05").missing());

      forced = view.forceClosePeriod("2020-01-05");
      assertTrue(forced.forced());
      assertFalse(forced.isFinal());
      assertEquals(missing, forced.missing());
    } finally {
      heal();
    }
    assertEquals(forced.id(), awaitFinal("n3", "2020-01-05").id());
    assertEquals(List.of("ada 1"), costs(forced.lines()));
    assertEquals(List.of("ada 20"), costs(view.unbilled("2020-01-05")));
  }

  @Test
  default void aPeriodIsOpenUntilItsEndAndDueAfterItsGrace() {
    View view = define("");
    refused("invalid-request", view::periods);
    define(",'period':'month','grace':'P3D'");
    use("n1", "2999-01-05", "ada", "x", "1");

    ViewPeriod period = view.period("2999-01");
    assertEquals("open", period.state());
    assertEquals(OffsetDateTime.parse("2999-01-01T00:00:00+01:00"), period.start());
    assertEquals(OffsetDateTime.parse("2999-02-01T00:00:00+01:00"), period.end());
    assertEquals(period.end().plusDays(3).toInstant(), period.due().orElseThrow().toInstant());
    assertFalse(period.overdue());
    assertEquals(0, period.rejected());
    assertEquals(List.of(), period.statements());
    assertEquals(Optional.empty(), view.period("2999-02").due());

    refused("period-open", () -> view.closePeriod("2999-01"));
    refused("invalid-request", () -> view.period("2999-01-05"));
    refused("invalid-request", () -> view.unbilled("2999-01", "colour"));
    assertThrows(IllegalArgumentException.class, () -> view.closePeriod("2999/01"));
  }

  @Test
  default void retentionNamesTheViewWhoseStatementItWaitsFor() {
    define(",'period':'month'");
    use("n1", "2020-01-05", "ada", "x", "1");
    use("n1", "2020-01-06", "ada", "x", "2");
    StreamRetention retention = client("n1").retention(name("usage.eu"));
    retention.confirmed().keep(RetentionLimits.ofEntries(1));
    advance(Duration.ofSeconds(1));
    eventually(
        "the view holds the stream",
        () ->
            assertEquals(
                List.of("statement " + name("view")),
                retention.policy().heldBy().stream()
                    .map(hold -> hold.kind() + " " + hold.name())
                    .toList()));
    retention.inherit();
  }
}
