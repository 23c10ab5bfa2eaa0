package io.parley.app.load.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.jspecify.annotations.Nullable;

/** Spells the cells of a workbook as views read them, whatever their display format. */
final class SheetCells {
  /** Spreadsheets show 15 digits, and those beyond are the noise of binary fractions. */
  private static final MathContext SHOWN = new MathContext(15);

  /** Texts, escapes, colours and locales, whose letters are no part of a date. */
  private static final Pattern LITERAL =
      Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+\\])[^\\]]*\\]|general|am/pm|a/p");

  /** How xlsx writes a character that XML cannot hold. */
  private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

  private final SerialDates days;
  private final Map<String, String> letters = new HashMap<>();

  SheetCells(boolean from1904) {
    this.days = from1904 ? SerialDates.FROM_1904 : SerialDates.FROM_1900;
  }

  /** A formula gives the value that was saved with it. */
  String text(@Nullable Cell cell) {
    Object value = cell == null ? null : cell.getValue();
    if (cell != null && value instanceof BigDecimal number) {
      return spelled(number, format(cell));
    }
    return value == null
        ? ""
        : ESCAPE
            .matcher(value.toString())
            .replaceAll(
                code ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(code.group(1), 16))))
            .replaceAll("\r\n?", "\n")
            .strip();
  }

  /** The format's first section, without literals. */
  private String format(Cell cell) {
    int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
    String written = cell.getDataFormatString();
    // Files do not spell out the formats that are built in. These are East Asian ones.
    if (written == null && ((id >= 27 && id <= 36) || (id >= 50 && id <= 58))) {
      return id == 32 || id == 33 ? "h:mm" : "yyyy";
    }
    return letters.computeIfAbsent(
        Objects.requireNonNullElse(written, ""),
        format ->
            LITERAL.matcher(format.toLowerCase(Locale.ROOT)).replaceAll("").split(";", -1)[0]);
  }

  private String spelled(BigDecimal number, String format) {
    boolean hasTime = format.contains("h") || format.contains("s");
    boolean hasDate =
        format.contains("y") || format.contains("d") || (format.contains("m") && !hasTime);
    if ((hasDate || hasTime) && number.signum() >= 0 && number.doubleValue() < 2_958_466) {
      LocalDateTime time = days.time(number);
      if (!hasDate && (format.contains("[") || number.longValue() < 2)) {
        // It is a time of day, or a duration, whose hours may exceed a day.
        long hours = Duration.between(days.time(BigDecimal.ZERO), time).toHours();
        return String.format(Locale.ROOT, "%02d", hours)
            + DateTimeFormatter.ISO_LOCAL_TIME.format(time).substring(2);
      }
      return hasTime || !time.toLocalTime().equals(LocalTime.MIDNIGHT)
          ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
          : time.toLocalDate().toString();
    }
    BigDecimal exact = number.stripTrailingZeros();
    BigDecimal shown = exact.scale() <= 0 ? exact : exact.round(SHOWN).stripTrailingZeros();
    String plain = Math.abs((long) shown.scale()) > 100 ? shown.toString() : shown.toPlainString();
    // A format such as 00000 shows the leading zeros of a postcode or an article number.
    return format.matches("0{2,}") && plain.matches("[0-9]+")
        ? "0".repeat(Math.max(0, format.length() - plain.length())) + plain
        : plain;
  }
}
