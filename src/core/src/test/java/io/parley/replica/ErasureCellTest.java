package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What an erasure's record keeps when it is written again. */
class ErasureCellTest {
  private final ErasureCell imported =
      new ErasureCell(at(1, 1000), "asked", null, ErasureCell.hashOf("ann"), null, List.of(), null);

  private static Stamp at(long incarnation, long timestamp) {
    return new Stamp(new Origin("a", incarnation), 1, timestamp);
  }

  @Test
  void aNarrowedRecordStillReplacesTheWiderOneAfterARestampingAndAFork() {
    ErasureCell restamped = imported.sparing(List.of("audit"), at(2, 1005)).copy(at(3, 958));
    assertTrue(restamped.replaces(imported));
    assertFalse(restamped.coversKeyAt("sales", 958));

    ErasureCell forked = restamped.copy(at(4, 1030));
    assertTrue(forked.replaces(imported), "or else the wider record erases in the locked stream");
    assertFalse(forked.coversKeyAt("sales", 1000));
    assertFalse(forked.coversKeyAt("audit", 1));
  }

  @Test
  void theCopyOfAnOrdinaryRecordErasesNothingThatWasWrittenSinceItsRestamping() {
    ErasureCell forked = imported.copy(at(2, 958)).copy(at(3, 1030));
    assertTrue(forked.coversKeyAt("sales", 957));
    assertFalse(forked.coversKeyAt("sales", 958));
  }
}
