package io.parley.app.view.index;

/**
 * How the rows that a view has yet to remove affect its readers. Each constant is more severe than
 * those before it, and includes them.
 */
public enum Backlog {
  NONE,
  /** Expired rows. They still count, as at a node that has not heard of their expiry yet. */
  EXPIRED,
  /** Rows of erased keys, which totals and searches leave out. Accounts still count them. */
  MASKED,
  /** Rows that queries cannot mask, so that readers must wait for their removal. */
  ANY;

  boolean includes(Backlog other) {
    return compareTo(other) >= 0;
  }
}
