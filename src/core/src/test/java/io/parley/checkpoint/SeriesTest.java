package io.parley.checkpoint;

import static io.parley.checkpoint.Facts.head;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.CheckpointRefusedException.Reason;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.replica.AbortCell;
import io.parley.replica.BarrierCell;
import io.parley.replica.CellKinds;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CheckpointCells;
import io.parley.replica.HeaderCell;
import io.parley.replica.Limits;
import io.parley.replica.RemovalCell;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SeriesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final long AFTER = Replicas.NOW + 2_000_000;
  private static final long LONG_AFTER = AFTER + Limits.MAX_TIMEOUT_MICROS;
  private static final SortedSet<String> A = new TreeSet<>(List.of("a"));

  private final Replica a = Replicas.open("a");

  private void open(String series, String id) {
    Replicas.write(a, batch -> Checkpoints.open(batch, series, id, A, SECOND, false));
  }

  private void submit(String id, long logicalTime) {
    Replicas.write(a, batch -> Checkpoints.submit(batch, id, "a", logicalTime, head(1)));
  }

  private void complete(String series, String id, long logicalTime) {
    open(series, id);
    submit(id, logicalTime);
  }

  private List<String> left() {
    return Checkpoint.all(a.state().checkpoints()).stream().map(Checkpoint::id).toList();
  }

  private static String refused(Reason reason, Executable call) {
    CheckpointRefusedException refusal = assertThrows(CheckpointRefusedException.class, call);
    assertEquals(reason, refusal.reason());
    return refusal.getMessage();
  }

  private static Stamp stamp(long timestamp) {
    return new Stamp(new Origin("a", 1), timestamp, timestamp);
  }

  private static BarrierCell barrier(long timestamp, String series, String id) {
    return new BarrierCell(stamp(timestamp), id, A, 1_000, false, series);
  }

  @Test
  void eachSeriesHasItsOwnLogicalTimesAndRetention() {
    complete("shop", "shop-1", 1);
    complete(null, "plain-1", 500);
    for (int i = 0; i < 7; i++) {
      complete("mailer", "mailer-" + i, 1000 + i);
    }
    complete("shop", "shop-2", 2);
    complete(null, "plain-2", 501);
    open("shop", "shop-3");
    refused(Reason.STALE, () -> submit("shop-3", 1));

    Replicas.write(
        a, AFTER, batch -> Retention.apply(batch, 1, series -> series.equals("shop") ? 3 : 2, 99));

    assertEquals(List.of("shop-3", "plain-2", "shop-2", "mailer-6", "mailer-5", "shop-1"), left());
  }

  @Test
  void anIdBelongsToOneSeries() {
    open("shop", "x");
    open("shop", "x");
    open(null, "y");
    assertTrue(refused(Reason.CONFLICT, () -> open("mailer", "x")).contains("in another series"));
    assertTrue(refused(Reason.CONFLICT, () -> open(null, "x")).contains("in a series"));
    assertTrue(refused(Reason.CONFLICT, () -> open("shop", "y")).contains("without a series"));
    assertEquals(2, a.state().checkpoints().all().size());
  }

  @Test
  void twoSeriesThatOpenOneIdAtOnceConflictUntilOneIsRemoved() {
    BarrierCell mailer = barrier(2, "mailer", "x");
    CheckpointCells both =
        CheckpointCells.of(
            List.of(barrier(1, "shop", "x"), mailer, new AbortCell(stamp(3), "x", 1, "shop")));
    Checkpoint first = Checkpoint.of(both, "x").orElseThrow();
    assertEquals(Checkpoint.Status.CONFLICTED, first.status(4));
    assertEquals("shop", first.series());

    CheckpointCells after = both.add(new RemovalCell(stamp(4), "x", 3, "shop")).after();

    assertEquals(mailer, Checkpoint.of(after, "x").orElseThrow().barrier());
    assertEquals(Checkpoint.Status.COLLECTING, Checkpoint.of(after, "x").orElseThrow().status(5));
  }

  @Test
  void noRemovalOfAReleasedNodeReachesASeries() {
    complete("shop", "shop-1", 1);
    complete(null, "shop-2", 1);
    for (String ids : new String[] {"shop-1", "shop*", null}) {
      Replicas.write(a, AFTER, batch -> batch.remove(ids, AFTER - 1));
    }
    assertEquals(List.of("shop-1"), left());
    assertTrue(Checkpoint.of(a.state().checkpoints(), "shop-1").orElseThrow().complete());
  }

  @Test
  void aSeriesCombinesOnlyItsOwnRemovals() {
    complete("shop", "a", 1);
    complete(null, "b", 1);
    for (int i = 0; i < 100; i++) {
      complete("mailer", "c" + i, i);
    }
    Replicas.write(a, LONG_AFTER, batch -> Retention.apply(batch, 1, 1000));

    assertEquals(List.of("c99", "b", "a"), left());
    assertEquals(0, SharedRemovals.singles(a.state().checkpoints()).count());
    assertFalse(Retention.due(a.state().checkpoints(), 1, LONG_AFTER));
  }

  @Test
  void aFullSeriesBlocksNobodyElse() {
    IntStream.range(0, Room.MAX_IN_SERIES).forEach(i -> open("mailer", "mailer-" + i));
    assertTrue(refused(Reason.TOO_MANY, () -> open("mailer", "more")).contains("mailer"));
    open("shop", "shop-1");
    open(null, "plain");
    assertEquals(List.of("plain", "shop-1"), left().subList(0, 2));
  }

  @Test
  void theRemovalsOfOneSeriesBlockNobodyElse() {
    CheckpointCells cells =
        CheckpointCells.of(
            IntStream.range(0, Room.MAX_REMOVED_IN_SERIES)
                .mapToObj(i -> new RemovalCell(stamp(i + 2), "m" + i, 1, "mailer"))
                .toList());
    refused(Reason.TOO_MANY, () -> Room.requireInSeries(cells, "mailer"));
    Room.requireInSeries(cells, "shop");
    Room.requireForCallers(cells);
  }

  @Test
  void tooManySeriesBlockOnlyANewOne() {
    IntStream.range(0, Room.MAX_SERIES).forEach(i -> open("s" + i, "s" + i));
    refused(Reason.TOO_MANY, () -> open("new", "new"));
    open("s0", "again");
    assertEquals("again", left().get(0));
  }

  @Test
  void theOpeningBindsTheSeries() {
    SortedSet<String> both = new TreeSet<>(List.of("a", "b"));
    assertEquals(
        "2db68ac6a67c3610a84739fbf80b01b91a4fc4f06273cd8af62f115de2098610",
        new Opening("shop-1", both, 1_000_000, false, "shop").hash().hex());
  }

  @Test
  void theSeriesIsTheLastField() {
    BarrierCell barrier = barrier(1, "s", "x");
    List<CheckpointCell> cells = new ArrayList<>(List.of(barrier));
    cells.add(new HeaderCell(stamp(2), "x", 1, barrier.opening(), "a", 0, 1, head(1).root(), "s"));
    cells.add(new AbortCell(stamp(3), "x", 1, "s"));
    cells.add(new RemovalCell(stamp(4), null, 1, "s"));
    for (CheckpointCell cell : cells) {
      assertEquals(cell, CellKinds.read(cell.stamp(), cell.content()));
      assertEquals("s", cell.at(stamp(9), 1).series());
    }
    assertEquals("860461788161611903e8f46173", HexFormat.of().formatHex(barrier.content()));
    assertEquals("840461788161611903e8", HexFormat.of().formatHex(barrier(1, null, "x").content()));
  }

  @Test
  void aBadNameAndAnAutomaticCheckpointAreRefused() {
    for (String name : List.of("", "*", "a b", "/a", "a".repeat(129))) {
      assertThrows(InvalidInputException.class, () -> open(name, "x"), name);
    }
    assertThrows(
        InvalidInputException.class,
        () -> Replicas.write(a, batch -> Checkpoints.open(batch, "shop", "x", A, SECOND, true)));
    open("berlin/shop:1", "x");
    assertEquals(List.of("x"), left());
  }
}
