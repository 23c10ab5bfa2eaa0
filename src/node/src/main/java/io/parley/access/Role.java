package io.parley.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a caller may do. */
public enum Role {
  /** Scrape metrics and read the node's status. */
  MONITOR,
  /** Read signed heads, tiles and receipts, but no entry's body. */
  AUDITOR,
  /** Read everything but users and the audit. */
  READER,
  /** Read, and write to the log, counters, registers, and submit states to checkpoints. */
  WRITER,
  /** What a writer may, and void or replace events. */
  CORRECTOR,
  /** Everything. */
  ADMIN;

  /** The role's name in user accounts, tokens and files, such as {@code parley-reader}. */
  public String label() {
    return "parley-" + name().toLowerCase(Locale.ROOT);
  }

  /** The role of this label. */
  public static Optional<Role> of(String label) {
    return Arrays.stream(values()).filter(role -> role.label().equals(label)).findFirst();
  }

  /**
   * Whether this role allows everything that the other does. Each role includes the ones before it,
   * except that an auditor is no monitor.
   */
  public boolean includes(Role other) {
    return this == AUDITOR ? other == AUDITOR : compareTo(other) >= 0;
  }
}
