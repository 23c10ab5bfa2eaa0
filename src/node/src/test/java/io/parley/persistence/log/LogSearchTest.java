package io.parley.persistence.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LogSearchTest {
  private int looks;

  private long first(long wanted, long guess, long end) {
    looks = 0;
    return LogSearch.first(
        at -> {
          assertTrue(at >= 0 && at < end, "looked at " + at + " of " + end);
          looks++;
          return at >= wanted;
        },
        guess,
        end);
  }

  @Test
  void itFindsEveryPlaceFromEveryGuess() {
    for (long end = 0; end < 20; end++) {
      for (long wanted = 0; wanted <= end; wanted++) {
        for (long guess = 0; guess <= end + 1; guess++) {
          assertEquals(wanted, first(wanted, guess, end), guess + " of " + end);
        }
      }
    }
  }

  @Test
  void aGoodGuessIsFoundWithTwoLooksAndABadOneWithTwiceTheLogarithm() {
    assertEquals(700_000, first(700_000, 700_000, 1_000_000));
    assertTrue(looks <= 2, "looks: " + looks);
    assertEquals(1_000_000, first(1_000_000, 1_000_000, 1_000_000));
    assertTrue(looks <= 2, "looks: " + looks);
    assertEquals(3, first(3, 1_000_000, 1_000_000));
    assertTrue(looks <= 42, "looks: " + looks);
  }
}
