package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static io.parley.replica.RetentionLimits.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.erasure.service.AssessedErasures;
import io.parley.app.erasure.service.Impact;
import io.parley.app.erasure.service.KeyRequest;
import io.parley.app.erasure.service.Scans;
import io.parley.app.statement.Line;
import io.parley.app.view.EventTime;
import io.parley.local.LocalNetwork;
import io.parley.replica.EntryAttributes;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which lines the erasure of mentions takes, and what totals make of a statement without them. */
class ErasedLinesTest {
  private static final String MARCH = "2027-03";

  private final LocalNetwork network =
      new LocalNetwork(EventTime.micros(Instant.parse("2027-04-02T12:00:00Z")), 1);
  private final StatementNode a = new StatementNode("a", network);

  @BeforeEach
  void define() {
    a.node.define(
        VIEW,
        "{'streams':'sales.*','time':'/t','period':'month','fields':{'ref':'/ref'},"
            + "'values':{'n':{'sum':'/n'}}}");
    sell("sales.berlin", "gus", 512, "x");
  }

  private void sell(String stream, String key, int amount, String ref) {
    a.node.append(
        stream, key, null, "{'t':'2027-03-05T10:00:00Z','n':%s,'ref':'%s'}".formatted(amount, ref));
  }

  private void passMinutes() {
    a.advance();
    network.advanceTo(network.time() + TimeUnit.MINUTES.toMicros(2));
    for (int round = 0; round < 12; round++) {
      network.round();
      a.advance();
    }
  }

  private void close() {
    a.close(MARCH, false);
    passMinutes();
  }

  private void expire(String stream) {
    a.limit(stream, new RetentionLimits(1_000_000, 0, 0), NONE);
    passMinutes();
  }

  private void lock(String stream) {
    a.node.local.write(
        batch -> {
          new StreamPolicy(stream, NONE, NONE, false).write(batch);
          return true;
        });
  }

  private Impact erase(String key, String stream, boolean mentions) {
    AssessedErasures.Assessed erasure =
        new AssessedErasures(a.node.data, a.node.views, a.statements, new Scans(Duration.ofDays(1)))
            .ofKey(new KeyRequest(key, stream, mentions), "asked", null);
    a.node.write(erasure.write());
    passMinutes();
    return erasure.impact();
  }

  private String total(String query) {
    ClosedTotals totals = a.closedTotals(query);
    String sum =
        a.totals(totals, 10).stream().map(one -> one.values().get(0)).collect(Collectors.joining());
    return (sum + (totals.isPartial() ? " partial" : "")).strip();
  }

  private List<String> keysOfLines() {
    return a.lines(a.books().chain().all().get(0)).stream().map(Line::key).toList();
  }

  private static int partition(String key) {
    return new EntryAttributes(key, null, null).partition();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theRowsOfAnErasedLineCountUntilTheyExpireAndAreThenReported(boolean sharesPartition) {
    String bob =
        Stream.iterate(0, i -> i + 1)
            .map(i -> "bob" + i)
            .filter(key -> (partition(key) == partition("ann")) == sharesPartition)
            .findFirst()
            .orElseThrow();
    sell("sales.hq", bob, 2, "x");
    sell("sales.hq", bob, 4, "x");
    sell("sales.hq", bob, 8, "ann");
    close();
    erase("ann", null, true);
    assertEquals(List.of("gus"), keysOfLines());

    expire("sales.berlin");
    assertEquals(List.of("518", "6"), List.of(total("values=n"), total("key=" + bob)));
    expire("sales.hq");
    assertEquals("512 partial", total("values=n"));
    assertEquals(
        List.of("partial", "512", ""),
        List.of(total("key=" + bob), total("key=gus"), total("key=nobody")));
  }

  @Test
  void aLineWhoseEntriesWereAllErasedIsNotMissed() {
    sell("sales.hq", "bob", 8, "ann");
    close();
    erase("ann", null, true);
    expire("sales.*");
    assertEquals("512", total("values=n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "mentions", "mentions after expiry", "key, then its line"})
  void anErasedCustomerDoesNotMarkTheTotals(String how) {
    sell("sales.hq", "ann", 1, "x");
    close();
    if (how.endsWith("expiry")) {
      expire("sales.*");
    }
    erase("ann", null, how.startsWith("mentions"));
    if (how.endsWith("line")) {
      erase("ann", StatementStreams.of(VIEW), false);
    }
    expire("sales.*");
    assertEquals(how.equals("key") ? List.of("ann", "gus") : List.of("gus"), keysOfLines());
    assertEquals(List.of("512", ""), List.of(total("values=n"), total("key=ann")));
  }

  @Test
  void aLineThatIsErasedWithoutItsEntriesIsMissed() {
    sell("sales.hq", "ann", 1, "x");
    close();
    erase("ann", StatementStreams.of(VIEW), false);
    expire("sales.berlin");
    assertEquals("513", total("values=n"));
    expire("sales.hq");
    assertEquals("512 partial", total("values=n"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLineThatBillsALockedStreamStays(boolean viewIsDeleted) {
    sell("sales.berlin", "bob", 2, "x");
    sell("sales.hq", "bob", 4, "gus");
    sell("sales.hq", "cy", 8, "gus");
    close();
    lock("sales.berlin");
    Books books = a.books();
    if (viewIsDeleted) {
      a.node.write(a.node.views.deleting(VIEW));
    }
    Map<Impact.Place, Long> remaining = erase("gus", null, true).remaining();
    assertEquals(1, remaining.get(new Impact.Place(VIEW, Impact.Holder.STATEMENTS, null, false)));
    assertEquals(
        List.of("bob", "gus"),
        books.reader().lines(books.chain().all().get(0), 0, 10).items().stream()
            .map(one -> one.line().key())
            .toList());
  }
}
