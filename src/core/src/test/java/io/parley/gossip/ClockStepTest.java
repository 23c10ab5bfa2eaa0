package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.local.MemoryStore;
import io.parley.replica.RegisterCell;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All clocks step back together, while timestamps cannot. */
class ClockStepTest {
  private static final long SECOND = 1_000_000;
  private static final long HOUR = 3_600 * SECOND;

  private final List<Server> group = Server.group(3);

  @ParameterizedTest
  @ValueSource(longs = {90 * SECOND, HOUR, 10_000 * HOUR})
  void replicationAndReadinessContinue(long step) {
    group.forEach(Server::append);
    rounds(1);
    stepBack(step);
    assertHealthy();
  }

  @Test
  void aWriteWhosePushWasLostBeforeTheStepArrives() {
    pass(HOUR);
    group.get(0).append();
    group.get(0).take();
    stepBack(HOUR);
    assertHealthy();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void allNodesRestartAfterTheStepAndOnlyOneHadWritten(int size) {
    group.subList(size, group.size()).clear();
    group.get(0).append();
    rounds(1);
    stepBack(HOUR);
    for (int i = 0; i < size; i++) {
      restart(i, group.get(i).store);
    }
    rounds(4);
    assertHealthy();
  }

  @Test
  void anEmptyNodeFetchesManyPagesFromBeforeTheStep() {
    for (int i = 0; i < 10; i++) {
      pass(HOUR);
      group.get(0).turn(batch -> batch.append("text/plain", new byte[200_000]));
    }
    rounds(1);
    stepBack(24 * HOUR);
    restart(2, new MemoryStore());
    rounds(20);
    assertEquals(10, group.get(2).replica.state().entries());
    assertHealthy();
  }

  @Test
  void i5OneWrongClockIsStillRefusedAndOnlyItsWriteIsRestamped() {
    group.forEach(Server::append);
    rounds(1);
    stepBack(HOUR);
    Server wrong = group.get(0);
    wrong.turn(batch -> batch.append("text/plain", new byte[1]), 26 * HOUR);
    rounds(20);
    assertEquals(3, group.get(1).replica.state().entries());
    assertTrue(wrong.gossip.clock().written().isPresent());

    assertEquals(1, wrong.beginRestamping(new ArrayList<>()).count());
    Server.settle(group);
    wrong.restamp();
    rounds(20);
    assertHealthy();
  }

  @Test
  void i5OneFastClockCannotPullTheLimitAlong() {
    for (int i = 1; i <= 5; i++) {
      group.get(0).turn(batch -> batch.append("text/plain", new byte[1]), i * 50L * SECOND);
      rounds(2);
    }
    assertEquals(1, group.get(1).replica.state().entries());
  }

  private void assertHealthy() {
    for (Server server : group) {
      assertEquals(OptionalLong.empty(), server.gossip.clock().written(), server.id);
      assertFalse(server.gossip.clock().outlier(), server.id);
    }
    for (int i = group.size() - 1; i >= 0; i--) {
      byte value = (byte) i;
      Server writer = group.get(i);
      writer.turn(batch -> batch.put("r", "text/plain", new byte[] {value}));
      assertEquals(OptionalLong.empty(), writer.gossip.clock().written());
      Server.settle(group);
      for (Server server : group) {
        assertEquals(writer.replica.digest(), server.replica.digest(), server.id);
        assertEquals(value, server.store.only(RegisterCell.KIND, "r").orElseThrow().value()[0]);
      }
    }
  }

  private void restart(int index, MemoryStore store) {
    Server old = group.get(index);
    Server started = new Server(old.id, store, 10L + index);
    started.skew = old.skew + old.elapsed;
    group.set(index, started);
    Server.connect(group);
  }

  private void stepBack(long micros) {
    group.forEach(server -> server.skew -= micros);
    rounds(5);
  }

  private void pass(long micros) {
    group.forEach(server -> server.elapsed += micros);
    rounds(1);
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      Server.round(group);
    }
  }
}
