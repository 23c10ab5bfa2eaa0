package io.parley.app.load.table;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the values of {@code --date} that can read a column, so that the user can choose one. For
 * 01/02/2027 they are d/M/yyyy and M/d/yyyy. If another cell has 13/02/2027, only the first
 * remains.
 */
final class DateChoices {
  /** A time at a cell's end, with the words around it, as in "às 09:15 hs." or "9h15". */
  private static final Pattern WORDY_TIME =
      Pattern.compile(
          "(?i)(?<=\\d)([^\\d'=:]{1,10})\\d\\d?([:h])\\d\\d(:\\d\\d)?( ?[AP]M)?( ?(?:h|hs|hrs?|horas?|uhr|uur)\\.?)?$");

  /** The patterns that are offered for a date, if they can read it. */
  private static final List<String> DATES =
      List.of(
          "d.M.yyyy",
          "d. M. yyyy",
          "d/M/yyyy",
          "M/d/yyyy",
          "d-M-yyyy",
          "M-d-yyyy",
          "d.M.yy",
          "d/M/yy",
          "M/d/yy",
          "d-M-yy",
          "M-d-yy",
          "d MMM yyyy",
          "d. MMM yyyy",
          "d 'de' MMM 'de' yyyy",
          "d 'de' MMM yyyy",
          "d-MMM-yyyy",
          "d-MMM-yy",
          "MMM d, yyyy");

  private static final List<String> TIMES =
      List.of(
          "",
          " H:mm",
          " H:mm:ss",
          " h:mm a",
          " h:mm:ss a",
          ", H:mm",
          ", H:mm:ss",
          ", h:mm a",
          ", h:mm:ss a",
          " H:mm z",
          " H:mm:ss z",
          " h:mm a z",
          " h:mm:ss a z");

  private DateChoices() {}

  /** Returns the patterns that read the cell and all the others, each with a label. */
  static Map<String, String> reading(String cell, List<String> others) {
    List<String> times = timesOf(cell);
    Map<String, String> fitting = new LinkedHashMap<>();
    for (String date : DATES) {
      for (String time : times) {
        // Any zone will do, since the user is asked for it once the pattern is known.
        DatePattern pattern = new DatePattern(date + time, new ZoneNames("UTC"));
        if (pattern.reads(cell) && others.stream().allMatch(pattern::reads)) {
          LocalDate day = LocalDate.parse(pattern.iso(cell).substring(0, "2027-01-31".length()));
          fitting.putIfAbsent(
              date + time,
              "%s is %s (%s)"
                  .formatted(
                      cell,
                      DateTimeFormatter.ofPattern("d MMMM yyyy", Locale.US).format(day),
                      date + time));
          break;
        }
      }
    }
    return fitting;
  }

  /**
   * The patterns to try for the time of day. One made from the cell's own words, such as "Uhr",
   * comes first, so that these are not taken for a zone's name.
   */
  private static List<String> timesOf(String cell) {
    var time = WORDY_TIME.matcher(cell.replaceAll("\\h", " "));
    if (!time.find()) {
      return TIMES;
    }
    String own =
        literal(time.group(1))
            + (time.group(4) == null ? "H" : "h")
            + literal(time.group(2))
            + (time.group(3) == null ? "mm" : "mm:ss")
            + Objects.toString(time.group(4), "").replaceFirst("\\S+", "a")
            + literal(Objects.toString(time.group(5), ""));
    return Stream.concat(Stream.of(own), TIMES.stream()).toList();
  }

  private static String literal(String text) {
    return text.replaceAll("[^ ,:]+", "'$0'");
  }
}
