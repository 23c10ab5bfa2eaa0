package io.parley.app.view.formula;

import io.parley.json.UnreadableException;
import io.parley.text.internal.Spelling;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads dates and times. {@code extract} takes their parts as they are written, and only {@code at
 * time zone} depends on a zone's rules.
 */
final class Extract {
  private static final List<String> PARTS =
      List.of("year", "month", "day", "hour", "minute", "second", "dow", "isodow", "epoch");
  private static final Pattern FORM =
      Pattern.compile(
          "(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)(?:[T ](\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:\\.(\\d+))?)?"
              + "(?: ?(Z|UTC|([+-]\\d\\d(?::?\\d\\d)?)))?)?");

  private static final DateTimeFormatter LOCAL =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd ")
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .toFormatter(Locale.ROOT);

  /** A time without an offset has that of UTC. */
  private record Written(OffsetDateTime time, boolean hasOffset) {}

  private Extract() {}

  static Node of(Lexer.Token part, Node operand) {
    String name = Lexer.lowerAscii(part.text());
    if (part.kind() != Lexer.Kind.WORD || !PARTS.contains(name)) {
      throw new FormulaException(
          part.at(),
          "unknown part of a time %s; %s".formatted(part.shown(), Spelling.hint(name, PARTS)));
    }
    Node text = Convert.toText(operand);
    return Node.of(
        Type.NUMBER,
        part.at(),
        List.of(text),
        scope -> {
          if (!(text.in(scope) instanceof String value)) {
            return null;
          }
          OffsetDateTime time = parse(operand, value).time();
          BigDecimal whole = BigDecimal.valueOf(part(name, time));
          return time.getNano() > 0
                  && (name.equals("second") || name.equals("epoch"))
                  && scope.useFractionsOfSeconds()
              ? whole.add(BigDecimal.valueOf(time.getNano(), 9).stripTrailingZeros())
              : whole;
        });
  }

  /** It refuses offsets and abbreviations, which PostgreSQL, Java and browsers read differently. */
  static ZoneId zone(Lexer.Token name) {
    return ZoneId.getAvailableZoneIds().stream()
        .filter(
            id ->
                name.kind() == Lexer.Kind.TEXT
                    && Lexer.lowerAscii(id).equals(Lexer.lowerAscii(name.text())))
        .filter(id -> id.matches("UTC|GMT|(?!SystemV).+/.+"))
        .findAny()
        .map(ZoneId::of)
        .orElseThrow(
            () ->
                new FormulaException(
                    name.at(),
                    "got %s, want a time zone in single quotes, such as 'America/New_York' or 'UTC'"
                        .formatted(name.shown())));
  }

  /** Gives the zone's local time for a time with an offset, and the time in UTC for a local one. */
  static Node atZone(Node operand, ZoneId zone) {
    return Node.strict(
        Type.TEXT,
        operand.at(),
        List.of(Convert.toText(operand)),
        values -> {
          Written written = parse(operand, (String) values[0]);
          ZonedDateTime time =
              written.hasOffset()
                  ? written.time().atZoneSameInstant(zone)
                  : written
                      .time()
                      .atZoneSimilarLocal(zone)
                      .withLaterOffsetAtOverlap()
                      .withZoneSameInstant(ZoneOffset.UTC);
          if (time.getYear() < 1 || time.getYear() > 9999) {
            throw operand.blame(UnreadableException.of(values[0], "a year from 1 to 9999"));
          }
          return LOCAL.format(time) + (written.hasOffset() ? "" : "+00");
        });
  }

  private static long part(String name, OffsetDateTime time) {
    return switch (name) {
      case "year" -> time.getYear();
      case "month" -> time.getMonthValue();
      case "day" -> time.getDayOfMonth();
      case "hour" -> time.getHour();
      case "minute" -> time.getMinute();
      case "second" -> time.getSecond();
      case "dow" -> time.getDayOfWeek().getValue() % 7;
      case "isodow" -> time.getDayOfWeek().getValue();
      default -> time.toEpochSecond();
    };
  }

  private static Written parse(Node operand, String text) throws UnreadableException {
    Matcher form = FORM.matcher(text.strip());
    try {
      if (form.matches() && number(form, 1) > 0) {
        OffsetDateTime time =
            OffsetDateTime.of(
                number(form, 1),
                number(form, 2),
                number(form, 3),
                number(form, 4),
                number(form, 5),
                number(form, 6),
                form.group(7) == null ? 0 : Integer.parseInt(form.group(7) + "00000000", 0, 9, 10),
                form.group(9) == null ? ZoneOffset.UTC : ZoneOffset.of(form.group(9)));
        return new Written(time, form.group(8) != null);
      }
    } catch (DateTimeException e) {
      // As for any other text.
    }
    throw operand.blame(UnreadableException.of(text, "a time such as 2027-01-31 09:30:00"));
  }

  private static int number(Matcher form, int group) {
    return form.group(group) == null ? 0 : Integer.parseInt(form.group(group));
  }
}
