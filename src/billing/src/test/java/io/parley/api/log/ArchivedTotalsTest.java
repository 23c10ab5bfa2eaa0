package io.parley.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.archive.MemoryObjects;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.retention.CleanerStatus;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stream's totals while the node still has bodies that it has archived long before the last. */
class ArchivedTotalsTest {
  private final ArchivingNode node = new ArchivingNode("a", new MemoryObjects());

  private JsonObject stream() {
    return StreamJson.one(node.data, CleanerStatus.IDLE, Rights.ALL, "s").build();
  }

  @Test
  void manyEntriesOfOtherStreamsInBetweenChangeNothing() {
    node.append("s", 14_000);
    node.append("other", 70_000);
    node.append("s", 1000);
    node.patch("{'archive':{'entries':1}}", null);
    for (int second = 0; second < 20; second++) {
      node.run(1);
      JsonObject totals = stream();
      assertEquals(15_000, totals.getInt("entries"));
      assertFalse(totals.containsKey("warnings"));
    }
    assertTrue(stream().getJsonObject("archived").getInt("entries") > 14_000);
  }

  @Test
  void theTotalsWarnWhileTooManyBodiesAreInBothPlaces() {
    Entry first = node.append("s", 1000).get(0);
    node.patch("{'archive':{'entries':1}}", null);
    node.run(60);
    List<Entry> more = node.append("s", 69_000);

    recordAsArchived(first, more.get(59_999));
    assertEquals(70_000, stream().getInt("entries"));
    assertFalse(stream().containsKey("warnings"));

    recordAsArchived(first, more.get(68_999));
    assertEquals("[\"stream-totals-too-high\"]", String.valueOf(stream().get("warningCodes")));
  }

  /** Writes the record of a peer that has archived faster than this node drops its bodies. */
  private void recordAsArchived(Entry first, Entry last) {
    long count = last.sequence() - first.sequence() + 1;
    node.turn(
        batch ->
            batch.write(
                stamp ->
                    new ArchiveCell(
                        stamp,
                        "s",
                        EntryRef.of(last),
                        last.timestamp(),
                        first.version(),
                        first.timestamp(),
                        count,
                        2 * count)));
  }
}
