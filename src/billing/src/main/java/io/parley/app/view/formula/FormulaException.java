package io.parley.app.view.formula;

/** A formula is wrong, whatever it is applied to. */
final class FormulaException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The index in the formula's text. */
  final int at;

  FormulaException(int at, String message) {
    super(message, null, false, false);
    this.at = at;
  }
}
