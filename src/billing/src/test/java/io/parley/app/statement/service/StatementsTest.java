package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static io.parley.replica.RetentionLimits.NONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.service.PeriodStatus.State;
import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.local.LocalNetwork;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.ErasureForbiddenException;
import io.parley.retention.Hold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementsTest {
  private static final String JANUARY = "2027-01";
  private static final String STREAM = "_statements.usage";
  private static final RetentionLimits ONE = new RetentionLimits(0, 1, 0);

  private final LocalNetwork network = new LocalNetwork(micros("2027-02-01T12:00:00Z"), 1);
  private final StatementNode a = new StatementNode("a", network);
  private final List<StatementNode> nodes = new ArrayList<>(List.of(a));

  private static long micros(String time) {
    return EventTime.micros(Instant.parse(time));
  }

  private static String definition(String more) {
    return "{'streams':'use','time':'/t','zone':'Europe/Berlin','period':'month',%s".formatted(more)
        + "'fields':{'m':'/m'},'values':{'n':{'sum':'/n'},'users':{'unique':'/u','optional':true}}}";
  }

  private void define(String more) {
    a.node.define(VIEW, definition(more));
    network.settle();
  }

  private StatementNode join(String id) {
    nodes.add(new StatementNode(id, network));
    network.settle();
    return nodes.get(nodes.size() - 1);
  }

  private static Entry use(StatementNode at, String key, String id, int amount, String user) {
    return at.node.append(
        "use",
        key,
        id,
        "{'t':'2027-01-05T10:00:00Z','m':'x','n':%d,'u':'%s'}".formatted(amount, user));
  }

  private void pass(Duration time) {
    network.advanceTo(network.time() + TimeUnit.MICROSECONDS.convert(time));
    for (int round = 0; round < 12; round++) {
      network.round();
      nodes.forEach(StatementNode::advance);
    }
  }

  private String closed(boolean force) {
    return lines(a.close(JANUARY, force).statement());
  }

  private String lines(Statement statement) {
    return a.lines(statement).stream()
        .map(line -> line.key() + line.values())
        .collect(Collectors.joining(" "));
  }

  private List<List<String>> totals(StatementNode at, String query, boolean partial) {
    ClosedTotals totals = at.closedTotals(query);
    List<List<String>> values =
        at.totals(totals, 10).stream().map(total -> total.values()).toList();
    assertEquals(partial, totals.isPartial());
    return values;
  }

  @Test
  void aLateEntryIsUnbilledAndGoesIntoASupplement() {
    define("");
    use(a, "acme", "1", 1363, "ann");
    use(a, null, null, 5, "bob");
    Statements.Closed first = a.close(JANUARY, false);
    assertTrue(first.created() && first.statement().isSealed());
    var before = a.node.state().version();
    assertEquals(
        new Statements.Closed(first.statement(), false, List.of()), a.close(JANUARY, false));
    assertEquals(before, a.node.state().version());

    use(a, "acme", "2", 1000, "ann");
    use(a, "acme", "3", 1, "cat");
    use(a, "acme", "1", 1363, "ann");
    assertEquals(2, a.status(JANUARY).unbilled());
    assertEquals("acme[1001, 1]", closed(false));
    assertEquals("null[5, 1] acme[1363, 1]", lines(first.statement()));
    assertEquals(4, a.status(JANUARY).billed());
    List<Long> billed = new ArrayList<>();
    a.books().forEachEntry(first.statement(), "acme", row -> billed.add(row.sequence()));
    assertEquals(List.of(0L), billed);
  }

  @Test
  void closingNamesTheMissingNodeAndItsEntriesFollowAForcedStatement() {
    StatementNode b = join("b");
    define("");
    network.split(List.of(Set.of("b")));
    use(a, "acme", null, 1, "ann");
    use(b, "acme", null, 2, "ann");
    assertEquals(
        List.of("b"), assertThrows(ClosingRefusedException.class, () -> closed(false)).missing());
    assertEquals(State.WAITING, a.status(JANUARY).state());
    Statement forced = a.close(JANUARY, true).statement();
    assertEquals(List.of("b"), forced.summary().missing());
    assertFalse(forced.isSealed());
    network.split(List.of());
    pass(Duration.ZERO);
    assertTrue(b.status(JANUARY).statements().get(0).isSealed());
    assertEquals("acme[2, 0]", closed(false));
  }

  @Test
  void anEntryThatHasNotArrivedYetIsWaitedFor() {
    StatementNode b = join("b");
    define("");
    network.cutOff("b");
    use(b, "acme", null, 2, "ann");
    var result = a.order(JANUARY, false);
    for (int round = 0; round < 3; round++) {
      a.advance();
      network.round();
    }
    network.reconnect("b");
    pass(Duration.ZERO);
    assertEquals("acme[2, 1]", lines(result.join().statement()));
  }

  @Test
  void aNodeThatHasMetNoPeerYetDoesNotCloseAlone() {
    define("");
    a.node.minNodes = 3;
    assertEquals(
        List.of("*"), assertThrows(ClosingRefusedException.class, () -> closed(false)).missing());
  }

  @Test
  void aRunningPeriodClosesOnlyByForce() {
    define("");
    assertEquals(
        List.of(),
        assertThrows(ClosingRefusedException.class, () -> a.close("2027-02", false)).missing());
    assertTrue(a.close("2027-02", true).created());
    assertThrows(InvalidInputException.class, () -> a.close("2027-02-01", true));
  }

  @Test
  void aPeriodClosesAfterItsGraceAndItsSupplementWithTheNextOne() {
    StatementNode b = join("b");
    define("'grace':'P3D',");
    use(a, "acme", null, 1, "ann");
    pass(Duration.ofDays(2));
    assertEquals(State.OPEN, a.status(JANUARY).state());
    network.split(List.of(Set.of("b")));
    pass(Duration.ofDays(1));
    assertEquals(
        List.of(
            "view \"usage\": a statement of period 2027-01 is overdue, and waits for the nodes [b]"),
        a.statements.warnings());
    network.split(List.of());
    pass(Duration.ZERO);
    assertEquals(State.CLOSED, b.status(JANUARY).state());
    assertEquals(List.of(), a.statements.warnings());

    use(b, "acme", null, 2, "bob");
    pass(Duration.ofDays(20));
    assertEquals(micros("2027-03-03T23:00:00Z"), b.status(JANUARY).due().orElseThrow());
    pass(Duration.ofDays(8));
    assertEquals("acme[2, 1]", lines(b.status(JANUARY).statements().get(1)));
  }

  @Test
  void aPeriodThatIsLoadedAfterItsGraceWaitsForAPause() {
    define("'grace':'1h',");
    for (int i = 0; i < 5; i++) {
      use(a, "acme", null, 1, "ann");
      pass(Duration.ofSeconds(30));
    }
    assertEquals(State.WAITING, a.status(JANUARY).state());
    pass(Duration.ofSeconds(30));
    assertEquals("acme[5, 1]", lines(a.status(JANUARY).statements().get(0)));
  }

  @Test
  void retentionWaitsForTheStatementWhichOutlivesItsEntries() {
    define("");
    a.limit("**", new RetentionLimits(TimeUnit.DAYS.toMicros(30), 0, 0), NONE);
    use(a, "acme", "1", 7, "ann");
    pass(Duration.ofDays(40));
    assertEquals(
        List.of("STATEMENT usage"),
        a.node.local.cleanerStatus().holds().stream()
            .filter(hold -> hold.kind() != Hold.Kind.STREAM)
            .map(hold -> hold.kind() + " " + hold.name())
            .toList());
    closed(false);
    pass(Duration.ofDays(800));
    StatementNode late = join("late");
    pass(Duration.ZERO);
    assertEquals(0, late.node.views.get(VIEW).status(stream -> true).counts().entries());
    assertEquals(List.of(List.of("7")), totals(late, "window=year&by=key,m&values=n", false));
    assertEquals(List.of(List.of("7")), totals(late, "key=acme&values=n", false));
    assertEquals(List.of(), totals(late, "window=day&values=n", true));

    use(a, "acme", "1", 7, "ann");
    assertEquals(0, a.status(JANUARY).unbilled(), "the first copy is gone, but was billed");
    use(a, "acme", "2", 1, "ann");
    use(a, "new", "3", 2, "ann");
    assertEquals(List.of(List.of("10")), totals(a, "values=n", false));
    assertEquals("acme[1, null] new[2, 1]", closed(false));
  }

  @Test
  void aViewWithoutTimeDoesNotBillAnIdAgainMonthsAfterItsEntryHasExpired() {
    a.node.define(VIEW, "{'streams':'use','period':'month','values':{'n':{'sum':'/n'}}}");
    a.limit("**", new RetentionLimits(TimeUnit.DAYS.toMicros(30), 0, 0), NONE);
    use(a, "acme", "1", 7, "ann");
    assertEquals("acme[7]", lines(a.close("2027-02", true).statement()));
    pass(Duration.ofDays(130));
    assertEquals(0, a.node.views.get(VIEW).status(stream -> true).counts().entries());

    use(a, "acme", "1", 7, "ann");
    use(a, "acme", "2", 1, "ann");
    Statement june = a.close("2027-06", true).statement();
    assertEquals("acme[1]", lines(june));
    assertEquals(1, june.summary().figures().repeats());
    assertEquals(0, a.status("2027-06").unbilled());
  }

  @Test
  void aRejectedEntryCountsInThePeriodOfItsTimeAndWaitsForItsStatement() {
    define("");
    a.limit("use", ONE, NONE);
    a.node.append("use", "acme", null, "{'t':'2027-01-05T10:00:00Z','n':'1,5'}");
    a.node.append("use", "acme", null, "{'t':'soon','n':1}");
    use(a, "acme", null, 1, "ann");
    assertEquals(1, a.status("2027-02").rejected());
    assertEquals(1, a.close(JANUARY, false).statement().summary().figures().rejected());
    pass(Duration.ZERO);
    assertEquals(2, a.node.data.wholeLog().local().streams().get("use").entries());
    assertEquals(1, a.close("2027-02", true).statement().summary().figures().rejected());
    pass(Duration.ZERO);
    assertEquals(1, a.node.data.wholeLog().local().streams().get("use").entries());
  }

  @Test
  void aStatementSaysThatAHardLimitDidNotWait() {
    define("");
    a.limit("use", NONE, ONE);
    use(a, "acme", null, 1, "ann");
    use(a, "acme", null, 2, "ann");
    pass(Duration.ZERO);
    assertTrue(a.close(JANUARY, false).statement().summary().partial());
    assertEquals(List.of(List.of("2")), totals(a, "values=n", true));
  }

  @Test
  void aStatementSaysThatEntriesExpiredBeforeTheViewWasDefined() {
    a.limit("use", ONE, NONE);
    use(a, "acme", null, 1, "ann");
    use(a, "acme", null, 2, "ann");
    pass(Duration.ZERO);
    define("");
    assertTrue(a.close(JANUARY, false).statement().summary().partial());
  }

  @Test
  void entriesAreNotBilledAgainAfterTheirStatementHasExpired() {
    define("");
    use(a, "acme", null, 1, "ann");
    closed(false);
    a.limit(STREAM, new RetentionLimits(1, 0, 0), NONE);
    pass(Duration.ofMinutes(2));
    assertThrows(MergeConflictException.class, () -> closed(false));
  }

  @Test
  void anErasureLeavesAStatementUnlessItNamesItsStream() {
    define("");
    use(a, "acme", null, 1, "ann");
    use(a, "other", null, 2, "ann");
    Statement statement = a.close(JANUARY, false).statement();
    var retention = a.node.data.retention();
    assertEquals(
        List.of(STREAM),
        a.node.write(retention.erasingKey("acme", null, "asked", null)).skippedStreams());
    assertEquals("acme[1, 1] other[2, 1]", lines(statement));
    a.node.write(retention.erasingKey("acme", STREAM, "asked", null));
    assertEquals("other[2, 1]", lines(statement));
    assertEquals(1, a.books().reader().lines(statement, 0, 10).removed());
    assertFalse(a.close(JANUARY, false).created());
    assertThrows(
        ErasureForbiddenException.class,
        () ->
            a.node.write(
                retention.erasing(
                    statement.stamp().origin(),
                    statement.sequence(),
                    "asked",
                    null,
                    state -> null)));
  }

  @Test
  void aUsersEntryInTheStreamIsNoStatement() {
    define("");
    use(a, "acme", null, 1, "ann");
    Statement statement = a.close(JANUARY, false).statement();
    byte[] forged =
        Records.bytes(statement.summary().json().add("serial", 2).add("previous", statement.id()));
    a.node.local.write(
        batch ->
            batch.append(
                new NewEntry(
                    STREAM, Records.MEDIA_TYPE, forged, new EntryAttributes(null, null, "bob"))));
    assertEquals(List.of(statement), a.books().chain().all());
  }

  @Test
  void onlyTheGraceChangesOnceThereAreStatements() {
    define("");
    closed(false);
    a.statements.requireDefinable(VIEW, parse(definition("'grace':'P1D',")));
    String other = definition("'key':'/u',");
    assertThrows(
        MergeConflictException.class, () -> a.statements.requireDefinable(VIEW, parse(other)));
    assertThrows(
        InvalidInputException.class, () -> a.statements.requireDefinable("a.", parse(other)));

    // As from the other side of a split.
    a.node.define(VIEW, other);
    use(a, "acme", null, 1, "ann");
    assertThrows(MergeConflictException.class, () -> closed(false));
    assertTrue(a.statements.warnings().get(0).contains("another definition"));
  }

  private static ViewDefinition parse(String json) {
    return ViewDefinition.parse(json.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'period':'year' | period: got \"year\", want day, week, month or quarter",
        "'grace':'P3D' | grace: got \"P3D\", want it only together with a period",
        "'period':'day','grace':3 | grace: got \"3\", want a duration"
      })
  void aWrongPeriodOrGraceIsNamed(String members, String message) {
    String json = "{'streams':'use'," + members + "}";
    String actual = assertThrows(InvalidInputException.class, () -> parse(json)).getMessage();
    assertTrue(actual.startsWith(message), actual);
  }

  @Test
  void moreGroupsThanFitInMemoryTakeSeveralPassesAndAKeyWithTooManyLosesItsFields() {
    a.node.define(VIEW, "{'streams':'use','period':'month','fields':{'m':'/m'}}");
    String padding = "x".repeat(500);
    for (int key = 0; key < 20; key++) {
      String name = "k" + (char) ('a' + key);
      int groups = key == 0 ? 1001 : 900;
      a.node.local.write(
          batch ->
              IntStream.range(0, groups)
                  .mapToObj(
                      i ->
                          batch.append(
                              new NewEntry(
                                  "use",
                                  "application/json",
                                  ("{\"m\":\"" + padding + i + "\"}").getBytes(UTF_8),
                                  new EntryAttributes(name, null, null))))
                  .toList());
    }
    List<Line> lines = a.lines(a.close("2027-02", true).statement());
    assertEquals(20, lines.size());
    assertEquals(1001 + 19 * 900, lines.stream().mapToLong(Line::entries).sum());
    assertEquals(Line.Detail.STREAMS, lines.get(0).detail());
    assertEquals(900, lines.get(19).groups().size());
  }
}
