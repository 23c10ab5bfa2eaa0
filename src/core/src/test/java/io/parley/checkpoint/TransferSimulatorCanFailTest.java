package io.parley.checkpoint;

import io.parley.gossip.BrokenCore;
import org.junit.jupiter.api.Test;

/** Breaks transfers in known ways. The simulator must detect and name each fault. */
class TransferSimulatorCanFailTest {
  private static final int SEEDS = 150;

  @Test
  void aChunkThatIsStoredUncheckedIsNoticed() throws Exception {
    assertNoticed(new BrokenCore().returns(Chunk.class, "intact", true), "stores a wrong chunk");
  }

  @Test
  void aListThatIsStoredUncheckedIsNoticed() throws Exception {
    assertNoticed(new BrokenCore().returns(Manifest.class, "matches", true), "stores a wrong list");
  }

  @Test
  void aDamagedChunkThatIsNeitherHeldBackNorReportedIsNoticed() throws Exception {
    assertNoticed(new BrokenCore().omits(Fetch.class, "doubt"), "other bytes");
  }

  @Test
  void aSilentPeerThatIsWaitedForForEverIsNoticed() throws Exception {
    assertNoticed(new BrokenCore().returns(Fetch.class, "silent", false), "not whole");
  }

  private static void assertNoticed(BrokenCore broken, String violation) throws Exception {
    broken.assertNoticed(TransferWorld.class, 0, SEEDS, violation);
  }
}
