package io.parley.app.load.table;

/** A workbook's cell. Its text is spelled as views read it. */
record Cell(String text, Type type, Role role) {
  static final Cell EMPTY = new Cell("", Type.TEXT, Role.VALUE);

  enum Type {
    TEXT,
    NUMBER,
    DATE,
    ERROR,
    /** A formula that was saved without its result. */
    UNSAVED,
    /** A formula whose 0 may be its result, or a library's placeholder. */
    DOUBTFUL_ZERO
  }

  /**
   * How the cell's formula uses other cells of its own column. That helps to recognise a row of
   * totals, which must not be loaded as a record.
   */
  enum Role {
    /** The cell has no formula, or none of the kinds below. */
    VALUE,
    /** A function that adds cells, such as {@code SUM(B2:B9)} or {@code SUBTOTAL}. */
    SUM,
    /** Single cells with plus signs between them, such as {@code B2+B3}. */
    ADDITION,
    /** Another function of a range, such as {@code AVERAGE(B2:B9)}. */
    STATISTIC
  }

  /**
   * Whether the cell has a number, even as text, that a view might add up. A date is none. A code
   * such as an order's number cannot be told from an amount, and so counts as one.
   */
  boolean isAmount() {
    return type == Type.NUMBER
        || (type == Type.TEXT
            && !LocalValues.isDate(text)
            && !text.matches("\\d{4}-\\d.*")
            && Row.isNumberOrDate(DecimalMark.unpadded(text)));
  }
}
