package io.parley.app.view.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.EventTime;
import io.parley.crdt.VersionVector;
import io.parley.segment.SegmentIndex;
import io.parley.segment.Segments;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RereadingTest {
  private static final int MONTH = 5000;
  private static final long FEBRUARY = EventTime.micros(Instant.parse("2027-02-01T00:00:00Z"));
  private static final String CALLS = "'where':{'/kind':'call'}";

  /** Every tenth entry is no call. */
  private final GeneratedLog log =
      new GeneratedLog(
          price(1, CALLS),
          i ->
              new GeneratedLog.Event(
                  "id" + i,
                  "k" + i % 2,
                  "{'t':'2027-0%d-15T00:00:00Z','n':1,'kind':'%s'}"
                      .formatted(1 + i / MONTH, i % 10 == 0 ? "sms" : "call")));

  private static String price(int factor, String more) {
    return "{'streams':'s','time':'/t','period':'month','computed':{'cost':'n * %d'},'values':{'cost':{'sum':'cost'}},%s}"
        .formatted(factor, more);
  }

  private ViewReader finish() {
    return log.readUpTo(2 * MONTH);
  }

  private String months(ViewReader rows, String more) {
    return log.totals(rows, "window=month" + more, 10).stream()
        .map(one -> one.values().get(0))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aChangeReadsOnlyItsPeriods() {
    ViewReader old = finish();
    assertEquals("4500 4500", months(old, ""));
    String field = "'fields':{'kind':'/kind'}";
    log.change(price(3, field), "2027-03");
    assertEquals("4500 4500", months(finish(), "&by=kind&missing=kind"));
    assertEquals(0, log.entriesRead);
    assertFalse(old.isCurrent());

    log.change(price(2, field), "2027-02");
    assertEquals("4500 9000 1000", months(finish(), "&by=kind"));
    assertTrue(log.entriesRead <= MONTH + Indexer.PAGE_ENTRIES, () -> log.entriesRead + " entries");
  }

  @Test
  void earlierPeriodsAnswerMeanwhileAndARestartGoesOn() {
    finish();
    log.change(price(2, CALLS), "2027-02");
    assertEquals("4500", months(log.readBefore(FEBRUARY), "&to=2027-02-01"));
    assertEquals(0, log.entriesRead);
    log.indexer.step(log.indexer.cursor(), Tolerance.NONE);
    log.indexer.flush();
    log.restart();
    log.erase("k0");
    assertEquals("2500", months(log.readBefore(FEBRUARY), "&to=2027-02-01"));
    assertTrue(log.indexer.reader(VersionVector.EMPTY, FEBRUARY + 1).isEmpty());
    assertEquals("2500 5000", months(finish(), ""));
    assertTrue(log.entriesRead <= MONTH, () -> log.entriesRead + " entries");
  }

  @Test
  void aSecondChangeTakesOverWhatTheFirstHasLeft() {
    finish();
    log.change(price(2, "'where':{}"), "2027-02");
    log.indexer.step(VersionVector.EMPTY, Tolerance.NONE);
    assertTrue(log.indexer.rereading(EventTime.MAX).isPresent());
    log.change(price(3, "'where':{}"), "2027-03");
    assertEquals("4500 10000", months(finish(), ""));
  }

  @Test
  void afterAnUpgradeTheOldRowsAnswerQueriesButNoClosing() throws IOException {
    finish();
    log.indexer.flush();
    log.change(price(2, CALLS), "2027-02");
    // The index claims that a release with other rules for the zone has made these rows.
    Recipe old = new Recipe(Keys.FORMAT, log.indexer.definition().stored(), 0, 7, 0);
    restartFrom(old);
    assertEquals("4500 4500", months(log.readBefore(EventTime.MAX), ""));
    log.change(price(3, CALLS), "2027-03");
    assertEquals("4500 4500", months(log.readBefore(EventTime.MAX), ""));
    assertEquals(0, log.entriesRead);
    assertTrue(log.indexer.reader(VersionVector.EMPTY).isEmpty());
    assertEquals("4500 9000", months(finish(), ""));
  }

  private void restartFrom(Recipe old) throws IOException {
    try (SegmentIndex index = new Segments(log.pages).open("view.v", config -> {})) {
      Map<String, String> data = new HashMap<>(index.committed());
      data.put("recipe", Base64.getEncoder().encodeToString(old.write().toBytes()));
      data.put("fingerprint", old.fingerprint(0, RemovalSet.Erasures.NONE.narrowed).toString());
      index.commit(data);
    }
    log.restart();
  }

  @Test
  void oldWordsAreReadAgainAcrossARestartWhileTotalsGoOn() throws IOException {
    log.change(price(1, "'text':'/kind'"), "2027-02");
    Recipe now = finish().build.recipe;
    log.indexer.flush();
    restartFrom(new Recipe(now.format(), now.definition(), 0, now.zoneRules(), 0));
    assertEquals("4500 5000", months(log.readBefore(EventTime.MAX), ""));
    log.indexer.step(log.indexer.cursor(), Tolerance.NONE);
    log.indexer.flush();
    log.restart();
    assertTrue(log.readBefore(EventTime.MAX).hasOldWords());
    assertFalse(finish().hasOldWords());
    assertEquals("500", months(finish(), "&q=sms"));
  }

  @Test
  void aLaterPeriodsTextsAndZoneReadNothingAgain() {
    int before = finish().build.recipe.zoneRules();
    log.change(
        price(1, "'text':'/kind','filter':'t at time zone \\u0027Asia/Tokyo\\u0027 > t'"),
        "2027-03");
    assertNotEquals(before, finish().build.recipe.zoneRules());
    assertEquals(0, log.entriesRead);
  }
}
