package io.parley.app.statement.service;

import java.util.List;

/** A period was not closed, although {@code force} would close it. */
public final class ClosingRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String[] missing;

  ClosingRefusedException(String message, List<String> missing) {
    super(message);
    this.missing = missing.toArray(String[]::new);
  }

  /**
   * The nodes and sites that have not reported. Empty if the cause is that the period has not
   * ended.
   */
  public List<String> missing() {
    return List.of(missing);
  }
}
