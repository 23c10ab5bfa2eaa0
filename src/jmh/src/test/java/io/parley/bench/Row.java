package io.parley.bench;

import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * One line of the table.
 *
 * @param met null if the row is only for comparison
 */
public record Row(
    String line, String ours, String baseline, String ratio, String target, Boolean met) {

  public static Row atLeast(
      String line, String ours, String baseline, double ratio, double target) {
    return new Row(line, ours, baseline, number(ratio), "≥ " + plain(target), ratio >= target);
  }

  public static Row atMost(String line, String ours, String baseline, double ratio, double target) {
    return new Row(line, ours, baseline, number(ratio), "≤ " + plain(target), ratio <= target);
  }

  /** Returns a row without a target. */
  public static Row toCompare(String line, String ours, String baseline, String ratio) {
    return new Row(line, ours, baseline, ratio, "", null);
  }

  /** Returns the row for a failed measurement. */
  public static Row failed(String line, Throwable failure) {
    return new Row(line, "failed: " + failure, "", "", "", false);
  }

  /** Prints this row at once, because a run is long and a later part may fail. */
  public Row printed() {
    System.out.println(String.join(" | ", line, ours, baseline, ratio));
    return this;
  }

  String verdict() {
    return met == null ? "" : met ? "yes" : "**no**";
  }

  public static double median(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** Rounds to the precision of a noisy measurement. */
  public static String number(double value) {
    double size = Math.abs(value);
    String format = size >= 100 ? "%,.0f" : size >= 10 ? "%.1f" : size >= 0.1 ? "%.2f" : "%.4f";
    return String.format(Locale.ROOT, format, value);
  }

  private static String plain(double value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }
}
