package io.parley.app.view;

import java.util.Locale;

/**
 * What has become of an entry in a view's period. Each entry has exactly one fate, so the counts of
 * all fates, the period's <b>account</b>, add up to the entries that were received.
 */
public enum Fate {
  /** It is in a statement, and no correction has voided it since. */
  BILLED,
  /** It counts, and is in no statement yet. */
  UNBILLED,
  /** Another entry with its identity and content has counted. */
  REPEATED,
  /** The view cannot read it. */
  REJECTED,
  /** Another entry with its identity, but other content, has counted. */
  CONFLICT,
  /**
   * A correction has voided or replaced it. If it was billed, a statement has credited it, or will.
   */
  VOIDED,
  /** It was erased before a statement had read it. */
  ERASED,
  /** Its body was gone while a statement still needed it, as under a hard retention limit. */
  LOST;

  /** The name of its count in JSON. */
  public String label() {
    return this == CONFLICT ? "conflicts" : name().toLowerCase(Locale.ROOT);
  }
}
