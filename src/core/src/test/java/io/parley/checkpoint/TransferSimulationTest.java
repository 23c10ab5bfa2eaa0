package io.parley.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Runs real transfers in a simulated world. */
class TransferSimulationTest {
  @Test
  void whateverHappensEveryNodeGetsEveryStateWholeAndNeverStoresAWrongChunk(TestInfo test) {
    Seeds.of(test, Seeds.inTier()).runInParallel(seed -> new TransferWorld(seed).run());
  }

  @Test
  void i11TheSameSeedGivesTheSameRun() {
    for (long seed = 0; seed < 3; seed++) {
      TransferWorld.Outcome once = new TransferWorld(seed).run();
      assertEquals(once, new TransferWorld(seed).run());
      assertNotEquals(once.trace(), new TransferWorld(seed + 1).run().trace());
    }
  }
}
