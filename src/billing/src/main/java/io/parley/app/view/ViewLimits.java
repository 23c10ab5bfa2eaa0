package io.parley.app.view;

/** The limits of views. All nodes must share them, or their totals would differ. */
public final class ViewLimits {
  public static final int VIEWS = 64;
  public static final int FIELDS = 16;
  public static final int VALUES = 16;
  public static final int CONDITIONS = 16;
  public static final int COMPUTED = 16;
  public static final int TEXTS = 16;

  /** The formulas over totals in one query, and those that a view stores. */
  public static final int DERIVED = 16;

  /** The groups whose last rows a query keeps for {@code previous} and {@code running}. */
  public static final int SERIES = 100_000;

  public static final int UNIT_CHARS = 32;

  /** The characters of a key, a field's value and a latest or unique value. */
  public static final int TEXT_CHARS = 512;

  /**
   * The characters of all arrays that a view takes from one entry; by strict rules, of all texts.
   */
  public static final int ROW_CHARS = 8192;

  /** The elements of an array. */
  public static final int ELEMENTS = 256;

  /** The groups that one entry can be in, when several of its fields are arrays. */
  public static final int COMBINATIONS = 4096;

  /** The groups in one page of totals. */
  public static final int GROUPS = 10_000;

  /** The distinct values that totals can count in one group. */
  public static final int UNIQUE = 1_000_000;

  /** The distinct values that a line of a statement can count. Signed statements depend on it. */
  public static final int DISTINCT = 250_000;

  /** The entries and sums that one page may read. */
  public static final int ROWS_READ = 200_000_000;

  /** The longest grace, which is a hundred years. */
  public static final int GRACE_DAYS = 36_600;

  private ViewLimits() {}
}
