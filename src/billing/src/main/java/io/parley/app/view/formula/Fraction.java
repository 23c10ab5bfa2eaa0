package io.parley.app.view.formula;

import java.math.BigDecimal;

/**
 * The exact result of a division.
 *
 * @param denominator positive
 */
record Fraction(BigDecimal numerator, BigDecimal denominator) {
  /** Converts a {@link BigDecimal}, or returns a fraction as it is. */
  static Fraction of(Object number) {
    return number instanceof Fraction fraction
        ? fraction
        : new Fraction((BigDecimal) number, BigDecimal.ONE);
  }

  /** Compares fractions or decimals. */
  static int compare(Object one, Object other) {
    return one instanceof BigDecimal left && other instanceof BigDecimal right
        ? left.compareTo(right)
        : of(one).minus(of(other)).numerator.signum();
  }

  Fraction plus(Fraction other) {
    return new Fraction(
        numerator.multiply(other.denominator).add(other.numerator.multiply(denominator)),
        denominator.multiply(other.denominator));
  }

  Fraction minus(Fraction other) {
    return plus(other.negated());
  }

  Fraction negated() {
    return new Fraction(numerator.negate(), denominator);
  }

  Fraction times(Fraction other) {
    return new Fraction(
        numerator.multiply(other.numerator), denominator.multiply(other.denominator));
  }

  /** The other must not be zero. */
  Fraction over(Fraction other) {
    Fraction quotient = times(new Fraction(other.denominator, other.numerator.abs()));
    return other.numerator.signum() < 0 ? quotient.negated() : quotient;
  }

  /** The other must not be zero. */
  Fraction remainder(Fraction other) {
    BigDecimal left = numerator.multiply(other.denominator);
    BigDecimal right = other.numerator.multiply(denominator);
    return new Fraction(left.remainder(right), denominator.multiply(other.denominator));
  }
}
