package io.parley.app.view.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.columns.IndexClosedException;
import io.parley.app.view.index.GeneratedLog.Event;
import io.parley.app.view.query.Selection;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.segment.Pages;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Views with more rows than the simulations have, in several segments. */
class LargeViewTest {
  private static final String VIEW =
      "{'streams':'s','time':'/t','period':'month','values':{'n':{'count':true},'sum':{'sum':'/v'},'users':{'unique':'/u'}}}";

  /** 2027-01-15T08:00:00Z. */
  private static final long TIME = 1_800_000_000;

  private static Event event(long id, String key, Object value, Object user) {
    return new Event(
        "id" + id, key, "{'t':" + (TIME + id % 5000) + ",'v':'" + value + "','u':'" + user + "'}");
  }

  private static List<String> all(GeneratedLog log, ViewReader reader) {
    return log.totals(reader, "window=month", 10).get(0).values();
  }

  @Test
  void aSegmentWithMoreKeysThanAScanHoldsIsPagedInOrder() {
    // The last two prefixes sort the other way round as UTF-8.
    List<String> prefixes = List.of("k", "\ud83d\ude00", "\uff21");
    LongFunction<String> keys = i -> prefixes.get((int) (i % 3)) + i * 7919 % 66_600;
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, keys.apply(i), 2, "u" + i % 7));
    ViewReader reader = log.readUpTo(70_000);
    Map<String, Long> counts =
        LongStream.range(0, 70_000)
            .mapToObj(keys)
            .collect(Collectors.groupingBy(key -> key, TreeMap::new, Collectors.counting()));
    assertEquals(
        counts.entrySet().stream()
            .map(one -> one.getKey() + List.of(one.getValue(), 2 * one.getValue(), one.getValue()))
            .toList(),
        log.totals(reader, "by=key", 10_000).stream()
            .map(one -> one.group().get(0) + one.values())
            .toList());
  }

  @Test
  void repeatsAreFoundInEverySegmentAndSumsStayExact() {
    List<String> values = List.of("99999999999999999", "0.01", "1" + "0".repeat(30), "-0.010");
    LongFunction<Event> events =
        i ->
            event(
                i,
                "k",
                i < 3000 ? values.get(0) : values.get((int) (i % 4)),
                "user-with-a-long-name-" + i % 900);
    GeneratedLog log = new GeneratedLog(VIEW, i -> events.apply(i % 4000));
    for (int size = 1000; size < 4000; size += 1000) {
      assertEquals(Integer.toString(size), all(log, log.readUpTo(size)).get(0));
    }
    BigDecimal sum =
        new BigDecimal(values.get(0))
            .multiply(BigDecimal.valueOf(3250))
            .add(new BigDecimal(values.get(2)).multiply(BigDecimal.valueOf(250)));
    assertEquals(List.of("4000", sum + ".000", "900"), all(log, log.readUpTo(9000)));
    assertEquals(new Counts(4000, 5000, 0, 0), log.indexer.counts(stream -> true));
  }

  @Test
  void uniqueCountsUpToItsLimitInEachGroupAndRefusesMore() {
    GeneratedLog log =
        new GeneratedLog(
            "{'streams':'s','values':{'users':{'unique':'/u'}}}", i -> event(i, "b", 1, "other"));
    ViewReader reader = log.readUpTo(1);
    // A closed period supplies the many values, because indexing them would take seconds.
    List<String> users = IntStream.range(0, ViewLimits.UNIQUE).mapToObj(Integer::toString).toList();
    ViewRow many =
        ViewRow.of(
            log.indexer.definition(),
            log.entry(0),
            new Reading(0, "a", List.of(), List.of(users), null));
    log.closed =
        new ViewReader.ClosedPeriods(
            new TreeMap<>(Map.of(0L, 1L)), (start, cells, rows) -> rows.accept(many));

    assertEquals(
        List.of(List.of(Integer.toString(ViewLimits.UNIQUE)), List.of("1")),
        log.totals(reader, "by=key", 10).stream().map(one -> one.values()).toList());
    String refusal =
        assertThrows(InvalidInputException.class, () -> log.totals(reader, "by=stream", 10))
            .getMessage();
    assertTrue(refusal.contains("more than 1000000 unique values"), refusal);
  }

  @Test
  void closedPeriodsKeepOneSpanAndStillCountEveryRow() {
    GeneratedLog log =
        new GeneratedLog(VIEW.replace("'s',", "'s.*',"), i -> event(i, "k" + i % 3, 1, i));
    log.streams = i -> "s." + i % 100;
    // The streams up to s.9 have a row that the statement does not cover.
    ViewReader reader = log.readUpTo(310);
    assertEquals(100, new PeriodRows(reader).spans().size());
    settle(log, reader, 1, 300);
    assertEquals(11, new PeriodRows(reader).spans().size());

    // The streams up to s.19 now have rows in a span of their own and in the joined one.
    log.readUpTo(320);
    log.erase("k0");
    log.readUpTo(320);
    log.restart();
    reader = log.readUpTo(320);
    // Each of the seven traces has a span too, until a statement takes it over.
    assertEquals(18 + 7, new PeriodRows(reader).spans().size());
    assertEquals(
        Fates.of(Fate.UNBILLED, 213).plus(Fates.of(Fate.ERASED, 7)),
        new PeriodRows(reader)
            .spans().stream().map(PeriodRows.Span::fates).reduce(Fates.NONE, Fates::plus));

    settle(log, reader, 2, 320);
    assertEquals(1, new PeriodRows(log.readUpTo(320)).spans().size());
    log.erase("k1");
    log.erase("k2");
    assertEquals(List.of(), new PeriodRows(log.readUpTo(320)).spans());
  }

  private static void settle(GeneratedLog log, ViewReader reader, long serial, long version) {
    Period period = log.indexer.definition().periodAt(TIME * 1_000_000);
    VersionVector cursor = VersionVector.of(Map.of(GeneratedLog.ORIGIN, version));
    assertTrue(
        log.indexer.apply(reader, new Ruling.Settle("s" + serial, serial, period, cursor, cursor)));
  }

  @Test
  void aRestartReadsOnlyWhatTheLastCommitLacks() {
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, "k" + i % 2, 1, i));
    log.readUpTo(100);
    log.indexer.flush();
    log.readUpTo(130);
    log.restart();
    assertEquals(List.of("130", "130", "130"), all(log, log.readUpTo(130)));
    assertEquals(160, log.entriesRead);
    log.erase("k1");
    log.readUpTo(130);
    assertTrue(log.isPurged());
    log.restart();
    ViewReader reader = log.readUpTo(130);
    assertEquals(List.of("65", "65", "65"), all(log, reader));
    assertEquals(65, new PeriodRows(reader).spans().get(1).gone().count(Fate.ERASED));
    assertEquals(160, log.entriesRead);
  }

  @Test
  void i21AnEntryForWhichRetentionNeedNotWaitIsCommittedFirst() {
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, "k", i < 10 ? 1 : "no number", i));
    assertTrue(log.indexer.secure(log.readUpTo(10)));
    assertEquals(Map.of(), log.pages.sizes(), "unbilled entries cannot expire");
    assertTrue(log.indexer.secure(log.readUpTo(11)));
    log.restart();
    log.readUpTo(11);
    assertEquals(new Counts(10, 0, 0, 1), log.indexer.counts(stream -> true));
    assertEquals(11, log.entriesRead);
  }

  @Test
  void blocksWithinAWindowAndAcrossItsEndsGiveTheSameFigures() {
    GeneratedLog log =
        new GeneratedLog(
            "{'streams':'s','time':'/t','values':{'n':{'count':true},'last':{'latest':'/v'},'users':{'unique':'/v'}}}",
            // Each row is a second earlier than the one before, so the log's order does not find
            // the latest.
            i -> new Event("id" + i, "k", "{'t':" + (TIME + 7199 - i) + ",'v':'" + i + "'}"));
    assertEquals(
        List.of(List.of("3000", "3600", "3000"), List.of("3600", "0", "3600")),
        log.totals(log.readUpTo(7200), "window=hour&from=2027-01-15T08:10:00Z", 10).stream()
            .map(one -> one.values())
            .toList());
  }

  @Test
  void manyNewRowsAreCommittedOnceNoMoreArrive() {
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, "k", 1, i % 11));
    log.readUpTo(100);
    log.readUpTo(100);
    log.readUpTo(9000);
    assertEquals(Map.of(), log.pages.sizes());
    log.readUpTo(9000);
    log.restart();
    assertEquals(List.of("9000", "9000", "11"), all(log, log.readUpTo(9000)));
    assertEquals(9000, log.entriesRead);
  }

  @Test
  void anIndexThatIsAheadOfTheLogIsBuiltAgain() {
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, "k", 1, i));
    log.readUpTo(100);
    log.indexer.flush();
    log.restart();
    assertEquals(List.of("60", "60", "60"), all(log, log.readUpTo(60)));
  }

  @Test
  void damageToAnyFileGivesNoWrongTotal() {
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, "k" + i % 9, 3, i % 11));
    log.readUpTo(50);
    log.indexer.flush();
    for (int i = 0; i < log.pages.files("view.v").size(); i++) {
      long file = List.copyOf(log.pages.files("view.v").keySet()).get(i);
      byte[] content = log.pages.read("view.v", file, 0, 1).get(0).content().clone();
      content[content.length / 2] ^= 1;
      log.pages.write(
          "view.v", Set.of(), List.of(new Pages.Page(file, 0, content)), Pages.Mode.LAZY);
      log.restart();
      assertEquals(List.of("50", "150", "11"), all(log, log.readUpTo(50)));
      log.indexer.flush();
    }
    assertTrue(log.entriesRead > 50);
  }

  @Test
  void damageThatAQueryMeetsFailsItAndBeginsABuild() {
    GeneratedLog log = new GeneratedLog(VIEW, i -> event(i, "k", 1, i % 11));
    log.readUpTo(3000);
    log.indexer.flush();
    log.restart();
    ViewReader reader = log.readUpTo(3000);
    log.pages.files("view.v").keySet().forEach(file -> log.pages.truncate("view.v", file, 1));
    assertThrows(IndexClosedException.class, () -> reader.search(Selection.ALL, null, 3000));
    assertFalse(reader.isCurrent());
    assertEquals(3000, log.readUpTo(3000).search(Selection.ALL, null, 3000).items().size());
  }
}
