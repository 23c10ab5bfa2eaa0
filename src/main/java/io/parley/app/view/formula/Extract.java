package io.parley.app.view.formula;

import io.parley.json.UnreadableException;
import io.parley.text.internal.Spelling;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes a part of a date and time as it is written, so that no zone's rules can change the result.
 */
final class Extract {
  private static final List<String> PARTS =
      List.of("year", "month", "day", "hour", "minute", "dow", "isodow", "epoch");
  private static final Pattern FORM =
      Pattern.compile(
          "(\\d{4})[-/](\\d\\d?)[-/](\\d\\d?)(?:[T ](\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:\\.\\d+)?)?"
              + "(?: ?(?:Z|UTC|([+-]\\d\\d(?::?\\d\\d)?)))?)?");

  private Extract() {}

  static Node of(Lexer.Token part, Node operand) {
    String name = Lexer.lowerAscii(part.text());
    if (part.kind() != Lexer.Kind.WORD || !PARTS.contains(name)) {
      throw new FormulaException(
          part.at(),
          "unknown part of a time %s; %s".formatted(part.shown(), Spelling.hint(name, PARTS)));
    }
    return Node.strict(
        Type.NUMBER,
        part.at(),
        List.of(Convert.toText(operand)),
        values -> {
          try {
            return BigDecimal.valueOf(part(name, parse((String) values[0])));
          } catch (UnreadableException e) {
            throw operand.blame(e);
          }
        });
  }

  private static long part(String name, OffsetDateTime time) {
    return switch (name) {
      case "year" -> time.getYear();
      case "month" -> time.getMonthValue();
      case "day" -> time.getDayOfMonth();
      case "hour" -> time.getHour();
      case "minute" -> time.getMinute();
      case "dow" -> time.getDayOfWeek().getValue() % 7;
      case "isodow" -> time.getDayOfWeek().getValue();
      default -> time.toEpochSecond();
    };
  }

  private static OffsetDateTime parse(String text) throws UnreadableException {
    Matcher form = FORM.matcher(text.strip());
    try {
      if (form.matches() && number(form, 1) > 0) {
        return OffsetDateTime.of(
            number(form, 1),
            number(form, 2),
            number(form, 3),
            number(form, 4),
            number(form, 5),
            number(form, 6),
            0,
            form.group(7) == null ? ZoneOffset.UTC : ZoneOffset.of(form.group(7)));
      }
    } catch (DateTimeException e) {
      // As for any other text.
    }
    throw UnreadableException.of(text, "a time such as 2027-01-31 09:30:00");
  }

  private static int number(Matcher form, int group) {
    return form.group(group) == null ? 0 : Integer.parseInt(form.group(group));
  }
}
