package io.parley.app.view.index;

/** The rows that a view has yet to remove. Each constant includes those before it. */
public enum Backlog {
  NONE,
  /** Expired rows. They still count, as at a node that has not heard of their expiry yet. */
  EXPIRED,
  /** Rows of erased keys, which totals and searches leave out. Accounts still count them. */
  MASKED,
  /** Rows that no reader may see. */
  ANY;

  boolean includes(Backlog other) {
    return compareTo(other) >= 0;
  }
}
