package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.ClockStatus;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ReadinessProblemsTest {
  @Test
  void aWrongClockAndItsTimestampsEachNameTheNextStep() {
    List<String> problems = ReadinessProblems.of(new ClockStatus(1, true, OptionalLong.of(1)));
    assertEquals(2, problems.size());
    assertTrue(problems.get(0).contains("NTP"), problems.get(0));
    assertTrue(problems.get(1).contains("Correcting timestamps"), problems.get(1));
  }
}
