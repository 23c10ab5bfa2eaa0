package io.parley.cli.view.column;

import io.parley.cli.remote.Fields;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Labels the windows of totals. A window that {@code periodStart} shifts is labelled with its
 * start, because a label such as {@code 2026-03} would pass for the calendar month.
 */
public final class WindowColumn {
  private final String unit;
  private final boolean shiftsDay;
  private final boolean shiftsTime;

  /** The definition must be in its stored form, which leaves out a default day or time. */
  public WindowColumn(String unit, Fields definition) {
    Fields start = definition.object("periodStart");
    // A number is a day of the month, and shifts months, quarters and years. Any other day is a
    // weekday, and shifts only weeks.
    boolean dayOfMonth = start.text("day").matches("[0-9]+");
    this.unit = unit;
    this.shiftsTime = start.has("time") && !unit.equals("minute") && !unit.equals("hour");
    this.shiftsDay =
        switch (unit) {
          case "week" -> start.has("day") && !dayOfMonth;
          case "month", "quarter", "year" -> dayOfMonth;
          default -> false;
        };
  }

  public String heading() {
    return unit.toUpperCase(Locale.ROOT) + (shiftsDay || shiftsTime ? " FROM" : "");
  }

  /** A minute and an hour keep their offset, because clocks repeat an hour. */
  public String cell(String start) {
    if (shiftsDay || shiftsTime) {
      return format(start, shiftsTime ? "uuuu-MM-dd'T'HH:mm" : "uuuu-MM-dd");
    }
    return switch (unit) {
      case "year" -> format(start, "uuuu");
      case "quarter" -> format(start, "uuuu-'Q'Q");
      case "month" -> format(start, "uuuu-MM");
      case "week" ->
          DateTimeFormatter.ISO_WEEK_DATE
              .format(OffsetDateTime.parse(start).toLocalDate())
              .replaceFirst("-[1-7]$", "");
      case "day" -> format(start, "uuuu-MM-dd");
      default -> start;
    };
  }

  private static String format(String start, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).format(OffsetDateTime.parse(start));
  }
}
