package io.parley.app.load.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** Spells the cells of a workbook as views read them, whatever their display format. */
final class SheetCells {
  /** Spreadsheets show 15 digits, and those beyond are the noise of binary fractions. */
  private static final MathContext SHOWN = new MathContext(15);

  /** Texts, escapes, colours and locales, whose letters are no part of a date. */
  private static final Pattern LITERAL =
      Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+\\])[^\\]]*\\]|general|am/pm|a/p");

  private static final Pattern DATE = Pattern.compile("\\d{4}-");

  /** How xlsx writes a character that XML cannot hold. */
  private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

  private static final BigDecimal MILLIS_PER_DAY = BigDecimal.valueOf(86_400_000);

  /** The day after 31 December 9999. */
  private static final int END_OF_DAYS = 2_958_466;

  /**
   * A cell whose format shows only a time is taken for a duration if it has fewer days than this,
   * and otherwise for a date with a time.
   */
  private static final int FIRST_DATE = 1000;

  private final List<String> strings = new ArrayList<>();

  /** The simplified number format of each style, by the style's index: see {@link #readStyles}. */
  private final List<String> formats = new ArrayList<>();

  private final SerialDates days;

  /** What every formula gives in place of its saved result; null to read the saved ones. */
  @Nullable String assumedResult;

  SheetCells(boolean from1904) {
    this.days = from1904 ? SerialDates.FROM_1904 : SerialDates.FROM_1900;
  }

  void readStrings(XmlPart xml) throws XMLStreamException {
    while (xml.nextIn("sst")) {
      if (xml.is("si")) {
        strings.add(xml.richText());
      }
    }
  }

  /** Keeps the first section of each style's format, without literals. */
  void readStyles(XmlPart xml) throws XMLStreamException {
    Map<String, String> written = new HashMap<>();
    List<String> ids = new ArrayList<>();
    while (xml.nextIn("styleSheet")) {
      // Conditional formats follow the styles, and may use the same ids for other formats.
      if (xml.is("numFmt") && ids.isEmpty()) {
        String code = xml.attribute("formatCode").toLowerCase(Locale.ROOT);
        written.put(
            xml.attribute("numFmtId"), LITERAL.matcher(code).replaceAll("").split(";", -1)[0]);
      } else if (xml.is("cellXfs")) {
        while (xml.nextIn("cellXfs")) {
          if (xml.is("xf")) {
            ids.add(xml.attribute("numFmtId"));
          }
        }
      }
    }
    for (String id : ids) {
      String own = format(id, written);
      // In a format with a digit placeholder (# or 0), letters are a unit, as in 0.00 USD.
      // They are masked, so that the s and d are not taken for seconds and days. The
      // lookahead spares real dates and times, which have a colon, yy, mmm, or fractions of
      // seconds as in ss.0.
      String format =
          own.matches("(?!.*(:|yy|mmm|s]?[.,]0)).*[#0].*") ? own.replaceAll("[ymdhs]", "_") : own;
      formats.add(format);
    }
  }

  /** Files do not spell out the formats that are built in. The last ones here are East Asian. */
  private static String format(String id, Map<String, String> written) {
    return switch (id) {
      case "14", "15", "16", "17" -> "ymd";
      case "18", "19", "20", "21", "45", "47" -> "hms";
      case "22" -> "ymd hms";
      case "46" -> "[h]";
      case "32", "33" -> written.getOrDefault(id, "hms");
      default -> written.getOrDefault(id, id.matches("2[7-9]|3[0-6]|5[0-8]") ? "ymd" : "");
    };
  }

  /**
   * Builds a cell from its type, style and value as the file has them. The types of xlsx are n or
   * none for a number, d for an ISO date, e for an error, b for a boolean, and s for the index of a
   * shared string. All others are text.
   */
  Cell cell(String type, String style, String value, Cell.Role role) {
    String format = formatOf(style);
    return switch (value.isEmpty() ? "str" : type) {
      case "", "n" -> {
        BigDecimal number = new BigDecimal(value.strip());
        String text = isDuration(number, format) ? duration(number) : spelled(number, format);
        yield new Cell(
            text, DATE.matcher(text).lookingAt() ? Cell.Type.DATE : Cell.Type.NUMBER, role);
      }
      case "d" -> new Cell(iso(value, format), Cell.Type.DATE, role);
      case "e" -> new Cell(value, Cell.Type.ERROR, role);
      case "b" -> new Cell(String.valueOf(value.matches("1|true")), Cell.Type.TEXT, role);
      case "s" -> new Cell(text(strings.get(Integer.parseInt(value))), Cell.Type.TEXT, role);
      default -> new Cell(text(value), Cell.Type.TEXT, role);
    };
  }

  private String formatOf(String style) {
    int index = style.isEmpty() ? formats.size() : Integer.parseInt(style);
    return index < formats.size() ? formats.get(index) : "";
  }

  /** Brackets mark elapsed time, as in [h]:mm or [mm]. */
  private static boolean showsOnlyTime(String format) {
    return (format.contains("[") || format.contains("h") || format.contains("s"))
        && !format.contains("y")
        && !format.contains("d");
  }

  /** A time of day is spelled as the duration since midnight. */
  private static boolean isDuration(BigDecimal number, String format) {
    return showsOnlyTime(format)
        && Math.abs(number.doubleValue()) < (format.contains("[") ? END_OF_DAYS : FIRST_DATE);
  }

  /** Spells a number of days as a duration, such as 36:00:00 for 1.5. */
  private static String duration(BigDecimal days) {
    long millis = days.multiply(MILLIS_PER_DAY).setScale(0, RoundingMode.HALF_UP).longValue();
    Duration length = Duration.ofMillis(Math.abs(millis));
    // The hours are written in full, and the formatter adds what follows its own two digits of
    // hours.
    return String.format(Locale.ROOT, "%s%02d", millis < 0 ? "-" : "", length.toHours())
        + DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(length)).substring(2);
  }

  private static String text(String value) {
    return ESCAPE
        .matcher(value)
        .replaceAll(
            code ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))))
        .replaceAll("\r\n?", "\n")
        .strip();
  }

  /** Spells an ISO date as if it were saved as a number, so that its row keeps its id. */
  private static String iso(String value, String format) {
    // A time without a date is saved with the spreadsheet's day zero, at the end of 1899,
    // or with a bare T. That prefix is dropped, and so are trailing zeros in a fraction of
    // a second.
    String text =
        value.replaceFirst("^(1899-12-3.)?T", "").replaceFirst("\\.?(?<=\\.\\d{0,9})0+$", "");
    return format.contains("h") ? text : text.replaceFirst("T00:00:00(\\.0+)?Z?$", "");
  }

  /**
   * Spells a number as an ISO date or time if its format shows one, and otherwise as plain digits.
   * In a format, m means the month unless hours or seconds are shown too.
   */
  private String spelled(BigDecimal number, String format) {
    boolean hasTime = format.contains("h") || format.contains("s");
    boolean hasDate =
        format.contains("y") || format.contains("d") || (format.contains("m") && !hasTime);
    if ((hasDate || hasTime) && number.signum() >= 0 && number.doubleValue() < END_OF_DAYS) {
      LocalDateTime time = days.time(number);
      return hasTime || !time.toLocalTime().equals(LocalTime.MIDNIGHT)
          ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
          : time.toLocalDate().toString();
    }
    BigDecimal exact = number.stripTrailingZeros();
    BigDecimal shown = exact.scale() <= 0 ? exact : exact.round(SHOWN).stripTrailingZeros();
    // An extreme number such as 1E+300 keeps its exponent, instead of hundreds of zeros.
    String plain = Math.abs((long) shown.scale()) > 100 ? shown.toString() : shown.toPlainString();
    // A format such as 00000 shows the leading zeros of a postcode or an article number.
    return format.matches("0{2,}") && plain.matches("[0-9]+")
        ? "0".repeat(Math.max(0, format.length() - plain.length())) + plain
        : plain;
  }
}
