package io.parley.app.view.formula;

/** What a part of a formula gives, unless it gives null. */
public enum Type {
  /** A {@link java.math.BigDecimal}. */
  NUMBER,
  /** A number that may have no finite decimal form: a {@link Fraction} or a decimal. */
  FRACTION,
  TEXT,
  BOOLEAN,
  /** A value of a JSON tree. The operator that takes it decides how it is read. */
  ANY;

  boolean isNumeric() {
    return this == NUMBER || this == FRACTION;
  }
}
