package io.parley.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.replica.CellKinds;
import io.parley.replica.internal.CounterExpiry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class IdleCountersTest {
  private static final long HOUR = TimeUnit.HOURS.toMicros(1);

  @Test
  void anIncrementThatIsUnderWayWhileItsCounterExpiresSurvives() {
    LocalNetwork network = new LocalNetwork(1_700_000_000_000_000L, 1);
    LocalNode leader = network.join("n1");
    LocalNode other = network.join("n2");
    String name = CounterExpiry.definitionName("rate/");
    String rule = new CounterExpiry("rate/", HOUR).json();
    leader.write(batch -> batch.increment("rate/ann", 5));
    other.write(batch -> batch.increment("rate/ann", 7));
    network.advanceTo(network.time() + 2 * HOUR);
    network.clean();
    network.clean();

    // No message arrives between these three steps.
    leader.write(
        batch ->
            batch.write(
                stamp -> CellKinds.definitions().cell(stamp, CounterExpiry.KIND, name, rule)));
    other.write(batch -> batch.increment("rate/ann", 1));
    leader.clean();
    assertEquals(0, leader.counter("rate/ann").value().intValue());
    assertEquals(13, other.counter("rate/ann").value().intValue());

    network.clean();
    for (LocalNode node : List.of(leader, other)) {
      assertEquals(1, node.counter("rate/ann").value().intValue());
    }
  }
}
