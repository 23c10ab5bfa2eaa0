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

  /** What its formula makes of the other cells of its own column. */
  enum Role {
    VALUE,
    SUM,
    /** Single cells with plus signs between them. */
    ADDITION,
    STATISTIC
  }

  /** Whether a view might add it up. An order's number looks the same. */
  boolean isAmount() {
    return type == Type.NUMBER
        || (type == Type.TEXT
            && !LocalValues.isDate(text)
            && !text.matches("\\d{4}-\\d.*")
            && Row.isNumberOrDate(DecimalMark.unpadded(text)));
  }
}
