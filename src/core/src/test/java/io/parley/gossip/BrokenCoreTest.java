package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokenCoreTest {
  @ParameterizedTest
  @CsvSource({
    "I1, 5 ms: I1 is broken, true",
    "I1, 5 ms: I10 is broken, false",
    "I2|I3, 5 ms: I22 is broken, false",
    "I3, 5 ms: I2/I3 is broken, true",
    "equal, unequal, false"
  })
  void aViolationIsNamedInWholeWords(String violation, String message, boolean named) {
    assertEquals(named, BrokenCore.names(message, violation));
  }
}
