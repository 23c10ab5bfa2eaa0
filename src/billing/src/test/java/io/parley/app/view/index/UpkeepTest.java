package io.parley.app.view.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.index.GeneratedLog.Event;
import io.parley.segment.Pages;
import io.parley.segment.SegmentIndex;
import io.parley.segment.Segments;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.util.BytesRef;
import org.junit.jupiter.api.Test;

/** Rows that were removed from a view leave its segments. */
class UpkeepTest {
  private static final int ROWS = 2000;
  private static final int HOUR = 3600;

  /**
   * Lucene rewrites a segment by itself once a fifth of it is deleted, so each key has fewer rows.
   */
  private final GeneratedLog log =
      new GeneratedLog(
          "{'streams':'s','values':{'n':{'count':true}}}",
          i -> new Event("id" + i, i < 10 ? "early" : "k" + i % 25, "{}"));

  /** Decodes all documents of the last commit, including the deleted ones. */
  private Set<String> storedKeys() throws IOException {
    Set<String> keys = new HashSet<>();
    try (SegmentIndex index = new Segments(log.pages.copy()).open("view.v", config -> {})) {
      return index.read(
          reader -> {
            for (LeafReaderContext leaf : reader.leaves()) {
              StoredFields fields = leaf.reader().storedFields();
              for (int doc = 0; doc < leaf.reader().maxDoc(); doc++) {
                BytesRef content = fields.document(doc).getFields().get(0).binaryValue();
                keys.add(Documents.row(BytesRef.deepCopyOf(content).bytes).entryKey());
              }
            }
            return keys;
          });
    }
  }

  private long count() {
    return Long.parseLong(log.totals(log.readUpTo(ROWS), "values=n", 1).get(0).values().get(0));
  }

  private void rounds(int count) {
    for (int round = 0; round < count; ) {
      round += log.maintain(true) ? 0 : 1;
    }
  }

  @Test
  void expiredRowsLeaveWithinAnHourAlsoIfARestartComesBetween() throws IOException {
    log.readUpTo(ROWS);
    log.expire(10);
    assertEquals(ROWS - 10, count());
    rounds(HOUR - 10);
    assertTrue(storedKeys().contains("early"));

    log.restart();
    assertEquals(ROWS - 10, count());
    rounds(HOUR + 1);
    assertFalse(storedKeys().contains("early"));
    assertEquals(ROWS - 10, count());
  }

  @Test
  void laterExpiriesDoNotPutTheRemovalOff() throws IOException {
    log.readUpTo(ROWS);
    log.indexer.flush();
    assertTrue(storedKeys().contains("early"));
    for (int expired = 10; expired < 14; expired++) {
      log.expire(expired);
      log.hide();
      rounds(HOUR / 4 + 1);
    }
    assertFalse(storedKeys().contains("early"));
    assertEquals(ROWS - 13, count());
  }

  private void restartWithSmallSegments() {
    log.restart(new Segments(log.pages, 1 << 20, 32 << 10));
  }

  @Test
  void aPurgeInSeveralStepsOutlastsARestartAndAnotherErasure() throws IOException {
    restartWithSmallSegments();
    for (int size = 250; size <= ROWS; size += 250) {
      log.readUpTo(size);
      log.indexer.flush();
    }
    log.erase("k10");
    log.hide();
    assertTrue(log.maintain(true));
    log.indexer.flush();
    assertFalse(log.isPurged());
    assertTrue(storedKeys().containsAll(List.of("k10", "k11")));

    restartWithSmallSegments();
    log.hide();
    assertTrue(log.maintain(true));
    assertTrue(log.maintain(true));
    log.erase("k11");
    log.hide();
    for (int steps = 0; log.maintain(true); steps++) {
      assertFalse(log.isPurged());
      assertTrue(steps < 8, "Each segment is rewritten once");
    }

    assertTrue(log.isPurged());
    Set<String> keys = storedKeys();
    assertFalse(keys.contains("k10") || keys.contains("k11"));
    assertEquals(24, keys.size());
    assertEquals(ROWS - 2 * 80, count());
    assertEquals(ROWS, log.entriesRead);
  }

  @Test
  void aKeyThatAnotherThreadRemovesDuringAMergeGetsItsOwnPurge() throws IOException {
    AtomicBoolean armed = new AtomicBoolean();
    Pages pages =
        (Pages)
            Proxy.newProxyInstance(
                Pages.class.getClassLoader(),
                new Class<?>[] {Pages.class},
                (proxy, method, arguments) -> {
                  if (StackWalker.getInstance()
                      .walk(
                          all ->
                              armed.get()
                                  && all.anyMatch(
                                      one -> one.getClassName().endsWith("SegmentMerger")))) {
                    armed.set(false);
                    log.erase("k11");
                    CompletableFuture.runAsync(log::hide)
                        .thenRunAsync(log.indexer::flush)
                        .get(1, TimeUnit.MINUTES);
                  }
                  return method.invoke(log.pages, arguments);
                });
    log.restart(new Segments(pages, 0));
    log.readUpTo(ROWS);
    log.indexer.flush();
    log.erase("k10");
    log.hide();
    armed.set(true);
    assertTrue(log.maintain(true));
    assertFalse(armed.get());
    assertTrue(log.maintain(true));
    assertFalse(log.isPurged() || storedKeys().contains("k10"));
    assertEquals(ROWS - 2 * 80, count());
    assertTrue(log.isPurged());
    assertFalse(storedKeys().contains("k11"));
  }

  @Test
  void aQueryTakesOnlyOneStepOfALargeExpiry() {
    log.readUpTo(9000);
    log.expire(8990);
    for (int query = 0; query < 3; query++) {
      assertEquals(Indexer.Step.DONE, log.indexer.step(log.indexer.cursor(), Tolerance.EXPIRED));
      assertTrue(log.indexer.counts(stream -> true).entries() > 4000);
    }
    log.hide();
    assertEquals(10, log.indexer.counts(stream -> true).entries());
  }

  @Test
  void expiriesThatKeepArrivingDoNotStarveAQuery() {
    log.readUpTo(100);
    AtomicLong expired = new AtomicLong();
    log.meanwhile = () -> log.expire(expired.incrementAndGet());
    assertEquals(Indexer.Step.DONE, log.indexer.step(log.indexer.cursor(), Tolerance.EXPIRED));
  }
}
