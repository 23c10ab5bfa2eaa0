package io.parley.app.view;

import static io.parley.json.DefinitionJson.wrong;

import io.parley.json.DefinitionJson;
import jakarta.json.JsonObjectBuilder;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When a view's days, weeks and months begin.
 *
 * @param day of the month. A shorter month begins on its last day
 */
public record PeriodStart(int day, DayOfWeek weekday, LocalTime time) {
  public static final PeriodStart USUAL = new PeriodStart(1, DayOfWeek.MONDAY, LocalTime.MIDNIGHT);

  private static final String FIELD = "periodStart";

  /**
   * Reads the member of a definition.
   *
   * @param period of that definition
   */
  static PeriodStart parse(@Nullable Object value, @Nullable Window period) {
    Map<String, @Nullable Object> all =
        DefinitionJson.only(
            FIELD + ".",
            DefinitionJson.members(FIELD, value, Integer.MAX_VALUE),
            List.of("day", "time"));
    LocalTime time = time(all.get("time"));
    Object day = all.get("day");
    if (day == null) {
      return new PeriodStart(1, DayOfWeek.MONDAY, time);
    }
    boolean weeks = period == Window.WEEK;
    int number = day.toString().matches("[1-9][0-9]?") ? Integer.parseInt(day.toString()) : 0;
    for (DayOfWeek weekday : DayOfWeek.values()) {
      if ((weeks && number == weekday.getValue())
          || ((weeks || period == null) && weekday.name().equalsIgnoreCase(day.toString()))) {
        return new PeriodStart(1, weekday, time);
      }
    }
    if (weeks || period == Window.DAY) {
      throw wrong(
          FIELD + ".day",
          day,
          weeks
              ? "a weekday such as sunday, or 1 for Monday to 7"
              : "only a time for the period day");
    }
    if (number < 1 || number > 31) {
      throw wrong(
          FIELD + ".day",
          day,
          "a day of the month from 1 to 31" + (period == null ? ", or a weekday" : ""));
    }
    return new PeriodStart(number, DayOfWeek.MONDAY, time);
  }

  private static LocalTime time(@Nullable Object value) {
    if (value == null) {
      return LocalTime.MIDNIGHT;
    }
    if (!value.toString().matches("([01][0-9]|2[0-3]):[0-5][0-9](:00)?")) {
      throw wrong(FIELD + ".time", value, "hours and minutes such as 04:00");
    }
    return LocalTime.parse(value.toString());
  }

  JsonObjectBuilder json() {
    JsonObjectBuilder json = DefinitionJson.object();
    if (day != USUAL.day) {
      json.add("day", day);
    }
    if (weekday != USUAL.weekday) {
      json.add("day", weekday.name().toLowerCase(Locale.ROOT));
    }
    return time.equals(USUAL.time) ? json : json.add("time", time.toString());
  }
}
