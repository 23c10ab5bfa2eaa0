package io.parley.cli.support;

import java.io.PrintStream;
import java.util.Locale;
import java.util.function.Supplier;

/** One line on standard error that redraws itself, and is erased at the end. */
public final class ProgressBar implements AutoCloseable {
  /** The total of work whose end is not known. */
  public static final long UNKNOWN = Long.MAX_VALUE;

  private static final int CELLS = 20;

  /**
   * The width of the line. It fits a terminal of 80 columns, because a line that wraps cannot be
   * redrawn.
   */
  private static final int COLUMNS = 79;

  private static final long REDRAW_NANOS = 100_000_000;

  private final PrintStream err;
  private final boolean visible;
  private final String label;
  private long total;
  private final long start = System.nanoTime();

  /** When the line was last drawn. It begins in the past, so that the first call draws. */
  private long drawn = start - REDRAW_NANOS;

  public ProgressBar(PrintStream err, boolean visible, String label, long total) {
    this.err = err;
    this.visible = visible && total > 0;
    this.label = label;
    this.total = total;
  }

  /** Shows a count and its rate. */
  public void show(long done) {
    show(done, () -> String.format(Locale.ROOT, "of %,d  %,.0f/s", total, rate(done)));
  }

  /** Shows the share that is done, if the total is known, and a text. */
  public void show(long done, Supplier<String> text) {
    long now = System.nanoTime();
    if (!visible || (now - drawn < REDRAW_NANOS && done != total)) {
      return;
    }
    drawn = now;
    double share = Math.min(1, (double) done / total);
    int filled = (int) (share * CELLS);
    String bar =
        "[%s%s] %3s%% "
            .formatted("#".repeat(filled), "-".repeat(CELLS - filled), (int) (100 * share));
    draw((total == UNKNOWN ? "" : bar) + text.get() + "  " + Terminal.escaped(label));
  }

  /** For work whose total becomes known on the way. */
  public void showOf(long done, long all) {
    total = all;
    show(done);
  }

  /** Shows a size and its rate. */
  public void showBytes(long done) {
    show(done, () -> "%s  %s/s".formatted(Units.bytes(done), Units.bytes((long) rate(done))));
  }

  private double rate(long done) {
    return done * 1e9 / Math.max(1, System.nanoTime() - start);
  }

  private void draw(String line) {
    err.print((line + " ".repeat(COLUMNS)).substring(0, COLUMNS) + "\r");
    err.flush();
  }

  @Override
  public void close() {
    if (visible) {
      draw("");
    }
  }
}
