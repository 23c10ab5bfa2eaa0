package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.node.group.Skipped;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.history.MovedRanges;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a table must have reached after its sink was rewound to a later start. */
class EarlierEpochsTest {
  private static final Origin OLD = new Origin("a", 1);
  private static final Origin NEW = new Origin("a", 2);

  private final Warehouse database = Warehouse.inMemory();
  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void itNeedsTheCopiesOfRestampedEntriesAndNotTheirOldVersions(@TempDir Path secrets) {
    SinkNode a = new SinkNode("a", network, secrets, null, database.source);
    network.settle();
    a.put("dwh", "{'streams':'sales','sql':{'dataSource':'jdbc/dwh','table':'t'}}");
    a.rewind("dwh", "now");

    // The versions 11 and 12 were delivered, restamped, and delivered again as 2 and 3.
    MovedRange range = new MovedRange(OLD, 10, 10, 12, 0, true);
    MovedRanges moved = new MovedRanges(List.of(new MovedRanges.Recorded(NEW, range)));
    VersionVector delivered = VersionVector.EMPTY.with(OLD, 12).with(NEW, 3);
    EarlierEpochs epochs =
        new EarlierEpochs(
            a.parts, a.sinks.status("dwh").group(), new Rewinds(0, delivered, Skipped.NONE, 0));
    assertEquals(VersionVector.EMPTY.with(OLD, 10).with(NEW, 3), epochs.requiredCursor(moved));
  }
}
