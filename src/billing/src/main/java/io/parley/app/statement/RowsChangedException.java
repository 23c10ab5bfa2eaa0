package io.parley.app.statement;

/** A view has lost rows that mattered while a period was read. It is safe to retry. */
public final class RowsChangedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public RowsChangedException(String message) {
    super(message);
  }
}
