package io.parley.client;

/**
 * Totals or a statement leave something out, such as entries that are rejected, in conflict or
 * expired, or lines that were erased. A retry does not help.
 *
 * @see ViewQuery#allowPartial
 * @see ViewStatement#allowPartial
 * @since 1.0.0
 */
public final class PartialResultException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** Takes a message that says what is missing. */
  public PartialResultException(String message) {
    super(message, null);
  }
}
