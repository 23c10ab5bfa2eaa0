package io.parley.cli.support;

import java.io.PrintStream;
import java.util.Locale;

/** One line on standard error that redraws itself, and is erased at the end. */
public final class ProgressBar implements AutoCloseable {
  private static final int CELLS = 20;

  /** A line that wraps cannot be redrawn. */
  private static final int COLUMNS = 79;

  private static final long REDRAW_NANOS = 100_000_000;

  private final PrintStream err;
  private final boolean visible;
  private final String label;
  private final long total;
  private final long start = System.nanoTime();
  private long drawn = start - REDRAW_NANOS;

  public ProgressBar(PrintStream err, boolean visible, String label, long total) {
    this.err = err;
    this.visible = visible && total > 0;
    this.label = label;
    this.total = total;
  }

  public void show(long done) {
    long now = System.nanoTime();
    if (!visible || (now - drawn < REDRAW_NANOS && done < total)) {
      return;
    }
    drawn = now;
    double share = (double) done / total;
    int filled = (int) (share * CELLS);
    draw(
        String.format(
            Locale.ROOT,
            "[%s%s] %3d%% of %,d  %,.0f/s  %s",
            "#".repeat(filled),
            "-".repeat(CELLS - filled),
            (int) (100 * share),
            total,
            done * 1e9 / Math.max(1, now - start),
            label));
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
