package io.parley.app.view.formula;

import io.parley.app.view.payload.WrittenTime;
import io.parley.json.UnreadableException;
import io.parley.text.internal.Spelling;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Reads dates and times. {@code extract} takes their parts as they are written, and only {@code at
 * time zone} depends on a zone's rules.
 */
final class Extract {
  private static final List<String> PARTS =
      List.of("year", "month", "day", "hour", "minute", "second", "dow", "isodow", "epoch");

  /** The only spellings that formulas read without {@link Scope.Rules#compareTimes}. */
  private static final Pattern EARLIER_FORM =
      Pattern.compile(
          "\\d{4}[-/]\\d\\d?[-/]\\d\\d?(?:[T ]\\d\\d?:\\d\\d(?::[0-5]\\d(?:\\.\\d+)?)?"
              + "(?: ?(?:Z|UTC|[+-]\\d\\d(?::?\\d\\d)?))?)?");

  private static final DateTimeFormatter LOCAL =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd ")
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .toFormatter(Locale.ROOT);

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
          OffsetDateTime time = withOffset(parse(operand, value, scope));
          BigDecimal whole = BigDecimal.valueOf(part(name, time));
          return time.getNano() > 0
                  && (name.equals("second") || name.equals("epoch"))
                  && scope.rules().keepFractions()
              ? whole.add(BigDecimal.valueOf(time.getNano(), 9).stripTrailingZeros())
              : whole;
        });
  }

  /**
   * Finds a zone by its name. Offsets and abbreviations are refused, because PostgreSQL, Java and
   * browsers read them differently.
   */
  static ZoneId zone(Lexer.Token name) {
    return ZoneId.getAvailableZoneIds().stream()
        .filter(
            id ->
                name.kind() == Lexer.Kind.TEXT
                    && Lexer.lowerAscii(id).equals(Lexer.lowerAscii(name.text())))
        // Accept only UTC, GMT and names with a region, apart from Java's legacy SystemV ones.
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
    Node text = Convert.toText(operand);
    Node.Evaluation evaluation =
        scope -> {
          if (!(text.in(scope) instanceof String value)) {
            return null;
          }
          WrittenTime written = parse(operand, value, scope);
          boolean hasOffset = written.offset() != null;
          ZonedDateTime time =
              hasOffset
                  ? withOffset(written).atZoneSameInstant(zone)
                  : withOffset(written)
                      .atZoneSimilarLocal(zone)
                      .withLaterOffsetAtOverlap()
                      .withZoneSameInstant(ZoneOffset.UTC);
          if (time.getYear() < 1 || time.getYear() > 9999) {
            throw operand.blame(UnreadableException.of(value, "a year from 1 to 9999"));
          }
          return LOCAL.format(time) + (hasOffset ? "" : "+00");
        };
    return new Node(Type.TEXT, operand.at(), evaluation, null, null, text.paths(), List.of(), zone);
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

  private static WrittenTime parse(Node operand, String text, Scope scope)
      throws UnreadableException {
    WrittenTime time = WrittenTime.orNull(text);
    if (time == null
        || !(scope.rules().compareTimes() || EARLIER_FORM.matcher(text.strip()).matches())) {
      throw operand.blame(UnreadableException.of(text, "a time such as 2027-01-31 09:30:00"));
    }
    return time;
  }

  /** A time without an offset gets that of UTC. */
  private static OffsetDateTime withOffset(WrittenTime time) {
    return time.local().atOffset(Objects.requireNonNullElse(time.offset(), ZoneOffset.UTC));
  }
}
