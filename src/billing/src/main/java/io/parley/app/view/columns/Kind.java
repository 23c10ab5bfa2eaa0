package io.parley.app.view.columns;

/** The kinds of documents in a view's index. Their codes are stored. */
public enum Kind {
  /** A row that is in totals and searches. */
  COUNTED(0),
  /** Any other row. */
  UNCOUNTED(1),
  /** A trace of a removed entry, without the columns of a row. Only an upgrade reads it. */
  TRACE(2);

  final int code;

  Kind(int code) {
    this.code = code;
  }
}
