package io.parley.api.body;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeCallsTest {
  private final List<String> told = new ArrayList<>();
  private long nanos;
  private final LargeCalls calls = new LargeCalls(() -> nanos);

  private LargeCalls.Ticket asks(String call) {
    return asks("ann", call);
  }

  private LargeCalls.Ticket asks(String caller, String call) {
    LargeCalls.Ticket turn =
        calls.turn(caller, () -> told.add(call), () -> told.add("not " + call));
    turn.ask();
    return turn;
  }

  private void passes(Duration time) {
    nanos += time.toNanos();
    calls.look();
  }

  @Test
  void oneGoesOnAndTheOthersInTheirOrder() {
    LargeCalls.Ticket a = asks("a");
    LargeCalls.Ticket b = asks("b");
    LargeCalls.Ticket c = asks("c");
    LargeCalls.Ticket d = asks("d");
    assertEquals(List.of("a"), told);
    c.end(); // its client has gone
    a.end();
    a.end();
    assertEquals(List.of("a", "b"), told);
    b.end();
    d.end();
    asks("e");
    asks("f");
    assertEquals(List.of("a", "b", "d", "e"), told);
  }

  @Test
  void oneThatTakesLongHoldsUpNobodyAndNobodyWaitsForEver() {
    LargeCalls.Ticket a = asks("a");
    asks("b");
    passes(LargeCalls.LONGEST_TURN);
    assertEquals(List.of("a"), told);
    passes(Duration.ofMillis(1));
    assertEquals(List.of("a", "b"), told);
    a.end();
    LargeCalls.Ticket c = asks("c");
    assertEquals(List.of("a", "b"), told);
    nanos += LargeCalls.LONGEST_WAIT.toNanos();
    passes(Duration.ofMillis(1));
    assertEquals(List.of("a", "b", "not c"), told);
    c.end();
    asks("d");
    assertEquals(List.of("a", "b", "not c", "d"), told);
  }

  @Test
  void whoHasManyDoesNotHoldUpWhoHasOne() {
    LargeCalls.Ticket first = asks("ann", "a1");
    LargeCalls.Ticket second = asks("ann", "a2");
    asks("ann", "a3");
    LargeCalls.Ticket other = asks("bob", "b1");
    asks("bob", "b2");
    first.end();
    other.end();
    second.end();
    assertEquals(List.of("a1", "b1", "a2", "b2"), told);
  }
}
