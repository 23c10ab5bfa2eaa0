package io.parley.node;

import io.parley.node.writer.NodeClock;
import io.parley.node.writer.NodeClock.Memory;
import io.parley.persistence.admin.LocalRows;
import io.parley.persistence.transaction.SettingRow;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.Arrays;
import java.util.Map;

/**
 * Carries {@link NodeClock#surelyPassed} across restarts, so that a node which starts with its
 * clock ahead deletes nothing early.
 */
record StoredClock(NodeClock clock, LocalRows rows) {

  /** Call it before anything expires. A database without a stored time goes by its last write. */
  void resume(ReplicaState state) {
    rows.setting(SettingRow.CLOCK)
        .map(StoredClock::parse)
        .or(
            () ->
                state.origins().values().stream()
                    .map(OriginState::timestamp)
                    .filter(timestamp -> timestamp > 0)
                    .max(Long::compare)
                    .map(Memory::at))
        .ifPresent(clock::resume);
  }

  private static Memory parse(String text) {
    long[] numbers = Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
    return new Memory(numbers[0], numbers[1], numbers[2], numbers[3]);
  }

  /** Call it at the start, and then every minute. */
  void save() {
    Memory now = clock.memory();
    String text = now.time() + " " + now.age() + " " + now.todayLag() + " " + now.yesterdayLag();
    rows.set(Map.of(SettingRow.CLOCK, text));
  }
}
