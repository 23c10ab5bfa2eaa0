package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private static final long STEP = History.STEP.toNanos() / 1000;
  private final History history = new History(0);

  private void step(long number, long messages) {
    history.look(number * STEP, number, new Traffic(messages, 0, 0, 0, Map.of()));
  }

  @Test
  void aStepHasItsOwnRatesAndTimesAlone() {
    for (int millis = 1; millis <= 100; millis++) {
      history.answered(TimeUnit.MILLISECONDS.toNanos(millis));
    }
    history.committed(60, 1);
    history.committed(40, 1);
    step(1, 50);
    step(2, 50);
    List<History.Sample> samples = history.after(0);
    assertEquals(20, samples.get(0).figures().get(Figure.WRITES));
    assertEquals(50, samples.get(0).figures().get(Figure.ANSWER_MEDIAN), 1);
    assertEquals(99, samples.get(0).figures().get(Figure.ANSWER_P99), 1);
    assertEquals(10, samples.get(0).figures().get(Figure.SENT));
    assertEquals(0, samples.get(1).figures().get(Figure.WRITES));
    assertEquals(0, samples.get(1).figures().get(Figure.SENT));
    assertFalse(samples.get(1).figures().containsKey(Figure.ANSWER_MEDIAN));
  }

  @Test
  void ratesHoldWhenALookIsLate() {
    history.committed(1, 1);
    history.look(STEP - 1, 0, new Traffic(0, 0, 0, 0, Map.of()));
    assertEquals(List.of(), history.after(0));
    history.look(4 * STEP, 0, new Traffic(0, 0, 0, 0, Map.of()));
    assertEquals(1 / 20.0, history.after(0).get(0).figures().get(Figure.WRITES));
  }

  @Test
  void anHourIsKeptAndWhatIsNewCanBeAskedFor() {
    for (int i = 1; i <= History.KEPT + 10; i++) {
      step(i, 0);
    }
    assertEquals(History.KEPT, history.after(0).size());
    assertEquals(11, history.after(0).get(0).number());
    assertEquals(
        List.of(History.KEPT + 9L, History.KEPT + 10L),
        history.after(History.KEPT + 8).stream().map(History.Sample::number).toList());
    assertEquals(List.of(), history.after(History.KEPT + 10));
    assertEquals(
        History.KEPT, history.after(1_000_000).size(), "it was told by an earlier process");
  }

  @Test
  void refusalsAreKeptByReason() {
    history.look(STEP, 1, new Traffic(0, 0, 0, 0, Map.of("gap", 5L, "split", 0L)));
    history.look(2 * STEP, 2, new Traffic(0, 0, 0, 0, Map.of("gap", 5L, "split", 10L)));
    assertEquals(
        List.of(Map.of("gap", 1.0), Map.of("split", 2.0)),
        history.after(0).stream().map(History.Sample::refused).toList());
  }
}
