package io.parley.client.testing;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.MONTHS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.AtomicBatch;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.PartialResultException;
import io.parley.client.RetentionLimits;
import io.parley.client.StatementLine;
import io.parley.client.View;
import io.parley.client.ViewStatement;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cases of {@link StatementsContract} that need several closings, or days to pass. */
class InMemoryStatementsTest {
  private static final String MONTH = "2020-01";

  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private final View view = cluster.client().view("usage");

  @BeforeEach
  void define() {
    view.define("{\"streams\":[\"usage\"],\"time\":\"/at\",\"period\":\"month\"}");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void use(String node, List<String> keys) {
    Parley parley = cluster.client(node);
    AtomicBatch batch = parley.batch();
    for (String key : keys) {
      batch.append(
          parley.stream("usage"),
          "{\"at\":\"2020-01-05T12:00:00Z\"}",
          Codec.json(),
          AppendOptions.DEFAULT.withKey(key));
    }
    batch.commit();
  }

  private static List<String> keys(Stream<StatementLine> lines) {
    return lines.map(line -> line.key().orElseThrow()).toList();
  }

  @Test
  void accountsAndTotalsCountWhatIsLeftOut() {
    use("n1", List.of("acme"));
    assertEquals(0, view.omissions().rejected());
    cluster.client().stream("usage").append("{\"at\":\"soon\"}", Codec.json());
    assertEquals(1, view.omissions().rejected());
    assertTrue(view.omissions().partial());
    assertThrows(PartialResultException.class, view::totals);
    assertThrows(PartialResultException.class, () -> view.closePeriod(MONTH));
    assertThrows(PartialResultException.class, () -> view.forceClosePeriod(MONTH));
    view.thresholds().set("many", "count", BigDecimal.TEN);
    assertThrows(PartialResultException.class, () -> view.thresholds().usage("acme"));
    assertTrue(view.allowPartial().thresholds().usage("acme").get(0).partial());
    assertEquals(1, view.allowPartial().totals().findFirst().orElseThrow().omissions().rejected());
    assertEquals(1, view.period(MONTH).account().unbilled().orElseThrow());
    ViewStatement statement = view.allowPartial().closePeriod(MONTH);
    assertEquals(1, statement.account().received().orElseThrow());
    assertEquals(1, statement.accountBySite().sites().get(0).billed().orElseThrow());
  }

  @Test
  void linesContinueBeyondAPageAndALateEntryMakesASupplement() {
    List<String> keys = IntStream.range(0, 1001).mapToObj("k%04d"::formatted).toList();
    use("n1", keys);
    assertEquals(keys, keys(view.unbilled(MONTH)));
    assertEquals(keys, keys(view.closePeriod(MONTH).lines()));

    use("n2", List.of("late"));
    ViewStatement supplement = view.closePeriod(MONTH);
    assertEquals(2, supplement.number());
    assertEquals(List.of("late"), keys(supplement.lines()));
    assertEquals(
        List.of(1001L, 1L),
        view.period(MONTH).statements().stream().map(ViewStatement::entries).toList());
  }

  @Test
  void aSupersededStatementNeverGivesTheLinesOfItsRival() {
    cluster.split();
    use("n1", List.of("ada"));
    use("n2", List.of("bob"));
    ViewStatement winner = view.forceClosePeriod(MONTH);
    cluster.advance(Duration.ofMinutes(1));
    ViewStatement loser = cluster.client("n2").view("usage").forceClosePeriod(MONTH);
    assertEquals(List.of("bob"), keys(loser.lines()));
    cluster.heal();

    assertEquals(List.of("ada"), keys(winner.lines()));
    assertThrows(IllegalStateException.class, loser::lines);
    assertThrows(
        IllegalStateException.class,
        () -> loser.file("ada").writeTo(OutputStream.nullOutputStream()));
  }

  @Test
  void totalsThatNoStatementHasAreRefusedOnceTheirEntriesExpire() {
    use("n1", List.of("ada", "bob"));
    view.closePeriod(MONTH);
    cluster.client().retention("usage").keep(RetentionLimits.ofAge(Duration.ofDays(1)));
    cluster.advance(Duration.ofDays(2));

    assertEquals(Map.of("count", "2"), view.totals(MONTHS).findFirst().orElseThrow().values());
    assertThrows(PartialResultException.class, () -> view.totals(DAYS));
    assertEquals(0, view.allowPartial().ofKey("ada").withValues("count").totals(DAYS).count());
  }

  @Test
  void aStatementThatAHardLimitHasOvertakenIsReadOnlyOnRequest() {
    use("n1", List.of("ada"));
    cluster
        .client()
        .retention("usage")
        .confirmed()
        .hardLimit(RetentionLimits.ofAge(Duration.ofDays(1)));
    cluster.advance(Duration.ofDays(2));
    use("n1", List.of("bob"));

    ViewStatement statement = view.allowPartial().closePeriod(MONTH);
    assertThrows(PartialResultException.class, statement::values);
    assertThrows(PartialResultException.class, statement::lines);
    assertEquals(List.of("bob"), keys(statement.allowPartial().lines()));
  }
}
