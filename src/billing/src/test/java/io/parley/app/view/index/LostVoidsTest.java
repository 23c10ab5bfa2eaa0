package io.parley.app.view.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.app.view.EventTime;
import io.parley.segment.SegmentIndex;
import io.parley.segment.Segments;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A view without periods whose index is of a release that forgot expired corrections. */
@NullMarked
class LostVoidsTest {
  private static final int SIZE = 10;

  private final GeneratedLog log =
      new GeneratedLog("{'streams':'s'}", i -> new GeneratedLog.Event("id" + i, "k", "{}"));

  @ParameterizedTest
  @CsvSource({"3, true", "0, false"})
  void anUpgradeFlagsItOnlyIfEntriesHaveExpired(int expired, boolean flagged) throws IOException {
    log.readUpTo(SIZE);
    if (expired > 0) {
      log.expire(expired);
    }
    assertFalse(log.readUpTo(SIZE).mayCountVoided(EventTime.MIN));
    ViewReader upgraded = upgrade();
    assertEquals(flagged, upgraded.mayCountVoided(EventTime.MIN));
    assertFalse(upgraded.mayCountVoided(Long.MAX_VALUE));

    log.indexer.flush();
    log.expire(5);
    log.restart();
    assertEquals(flagged, log.readUpTo(SIZE).mayCountVoided(EventTime.MIN), "after a later expiry");
    assertEquals(0, log.entriesRead);
  }

  @Test
  void anErasureBeforeTheUpgradeDoesNotFlagItWhileNoCorrectedEventCounts() throws IOException {
    log.readUpTo(SIZE);
    log.erase("k");
    log.readUpTo(SIZE);
    ViewReader upgraded = upgrade();
    assertFalse(upgraded.mayCountVoided(EventTime.MIN));
  }

  @Test
  void anErasureAfterTheUpgradeDoesNotFlagIt() throws IOException {
    log.readUpTo(SIZE);
    upgrade();
    log.erase("k");
    assertFalse(log.readUpTo(SIZE).mayCountVoided(EventTime.MIN));
  }

  private ViewReader upgrade() throws IOException {
    log.indexer.flush();
    try (SegmentIndex index = new Segments(log.pages).open("view.v", config -> {})) {
      Map<String, String> data = new HashMap<>(index.committed());
      data.remove("keepsVoids");
      index.commit(data);
    }
    log.entriesRead = 0;
    log.restart();
    return log.readUpTo(SIZE);
  }
}
