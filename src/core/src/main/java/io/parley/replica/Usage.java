package io.parley.replica;

import io.parley.replica.internal.field.Checks;

/**
 * The space that cells take in the store. Every change updates it, so the cells never need
 * counting.
 *
 * @param names shares of counters, and registers that hold a value
 * @param bytes the weights of entries, counters and registers, deleted ones included, and the
 *     states of checkpoints as if they had no chunk in common
 */
public record Usage(long names, long bytes) {
  /** Nothing. */
  public static final Usage NONE = new Usage(0, 0);

  /** Refuses negative numbers. */
  public Usage {
    Checks.atLeast("names", names, 0);
    Checks.atLeast("bytes", bytes, 0);
  }

  Usage plus(Usage other) {
    return new Usage(names + other.names, bytes + other.bytes);
  }

  /**
   * Subtracts, but not below zero. The database counted the initial usage, and it may measure text
   * differently.
   */
  Usage minus(Usage other) {
    return new Usage(Math.max(0, names - other.names), Math.max(0, bytes - other.bytes));
  }
}
