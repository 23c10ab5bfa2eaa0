package io.parley.app.view.columns;

/** What a document is. */
public enum Kind {
  /** A row that is in totals and searches. */
  COUNTED(0),
  /** Any other row. */
  UNCOUNTED(1),
  /** It has only terms, a time and its content. */
  TRACE(2);

  final int code;

  Kind(int code) {
    this.code = code;
  }
}
