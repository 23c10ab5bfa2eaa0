package io.parley.tlog;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.function.Executable;

/** Asserts the kind of a failure, and that its message names the cause. */
final class Failures {
  private Failures() {}

  static void assertMalformed(String cause, Executable reading) {
    assertNames(cause, assertThrowsExactly(IllegalArgumentException.class, reading));
  }

  static void assertRejected(String cause, Executable check) {
    assertNames(cause, assertThrowsExactly(VerificationException.class, check));
  }

  /** The result, or empty after a failure with a message of one printable line. */
  static <T> Optional<T> unlessRefused(Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (IllegalArgumentException | VerificationException e) {
      assertFalse(e instanceof NumberFormatException, e::toString);
      assertTrue(e.getMessage().matches("\\P{Cc}+"), e::toString);
      return Optional.empty();
    }
  }

  private static void assertNames(String cause, Exception failure) {
    assertTrue(failure.getMessage().contains(cause), () -> cause + " in " + failure);
  }
}
