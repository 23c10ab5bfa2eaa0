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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A view without periods whose index is of a release that forgot expired corrections. */
@NullMarked
class LostVoidsTest {
  private static final int SIZE = 10;

  private final GeneratedLog log =
      new GeneratedLog("{'streams':'s'}", i -> new GeneratedLog.Event("id" + i, "k", "{}"));

  @ParameterizedTest
  @CsvSource({
    "true, 3, false, true",
    "false, 3, true, true",
    "false, 3, false, false",
    "true, 0, false, false"
  })
  void anUpgradeFlagsItOnlyIfACorrectionMayHaveExpired(
      boolean corrected, int expired, boolean definedLater, boolean flagged) throws IOException {
    log.defined = definedLater ? Long.MAX_VALUE : 0;
    log.restart();
    log.readUpTo(SIZE).build.hasCorrections = corrected;
    if (expired > 0) {
      log.expire(expired);
    }
    assertFalse(log.readUpTo(SIZE).mayCountVoided(EventTime.MIN));
    log.indexer.flush();
    try (SegmentIndex index = new Segments(log.pages).open("view.v", config -> {})) {
      Map<String, String> data = new HashMap<>(index.committed());
      data.remove("keepsVoids");
      index.commit(data);
    }

    log.entriesRead = 0;
    log.restart();
    ViewReader upgraded = log.readUpTo(SIZE);
    assertEquals(flagged, upgraded.mayCountVoided(EventTime.MIN));
    assertFalse(upgraded.mayCountVoided(Long.MAX_VALUE));

    log.indexer.flush();
    log.expire(5);
    log.restart();
    assertEquals(flagged, log.readUpTo(SIZE).mayCountVoided(EventTime.MIN), "after a later expiry");
    assertEquals(0, log.entriesRead);
  }
}
