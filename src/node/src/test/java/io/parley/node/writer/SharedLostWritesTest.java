package io.parley.node.writer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.LostWrites;
import org.junit.jupiter.api.Test;

class SharedLostWritesTest {
  @Test
  void aQuestionReachesGossipInEachRoundUntilWritesArrive() {
    Origin origin = new Origin("a", 1);
    SharedLostWrites shared = new SharedLostWrites();
    LostWrites all = (any, after, upTo) -> true;

    assertFalse(shared.isLost(origin, 0, 5));
    shared.update(all, VersionVector.EMPTY);
    assertTrue(shared.isLost(origin, 0, 5));
    assertFalse(shared.isLost(origin, 0, 4));
    shared.update(all, VersionVector.EMPTY.with(origin, 1));
    assertFalse(shared.isLost(origin, 0, 5));
  }
}
