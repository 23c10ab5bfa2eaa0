package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.JsonFault;
import io.parley.api.text.JsonMembers;
import io.parley.api.text.JsonText;
import io.parley.api.text.ParseLimit;
import io.parley.api.text.StrictText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Splits a body into JSON values, each validated and kept as it was written. */
public final class Lines {
  /** Begins each value of a JSON text sequence (RFC 7464), which may span several lines. */
  private static final byte RECORD_SEPARATOR = 0x1e;

  private Lines() {}

  /**
   * One value of a body.
   *
   * @param unit what {@code number} counts from 1: the body's lines, or an array's items
   */
  public record Line(String unit, int number, byte[] json) {
    /** Where the value is, for a message. */
    public String place() {
      return unit + " " + number;
    }
  }

  /**
   * The values of JSON Lines or a JSON text sequence, without line endings and byte order marks.
   * Blank lines are skipped.
   *
   * @param maxLines the maximum number of values
   * @param maxBytes the maximum length of a value
   */
  public static List<Line> split(byte[] body, int maxLines, int maxBytes) {
    return ParseLimit.parse(body, () -> lines(body, maxLines, maxBytes));
  }

  private static List<Line> lines(byte[] body, int maxLines, int maxBytes) {
    byte separator = separator(body);
    if (separator == '\r' && JsonText.fault(TextBody.text(body)).isEmpty()) {
      // The whole body is one value, so its CRs are white space. Splitting at LF keeps it whole.
      separator = '\n';
    }
    List<Line> lines = new ArrayList<>();
    int number = 1;
    for (int next = 0; next < body.length; ) {
      int from = TextBody.afterBom(body, next);
      int end = from;
      while (end < body.length && body[end] != separator) {
        end++;
      }
      if (afterBlanks(body, from, end) < end) {
        if (lines.size() == maxLines) {
          throw tooMany(maxLines, "lines");
        }
        lines.add(line(body, from, end, number, maxBytes));
      }
      // A value of a JSON text sequence may span lines, and messages name the line where it begins.
      number += separator == RECORD_SEPARATOR ? count(body, from, end, '\n') : 1;
      next = end + 1;
    }
    if (lines.isEmpty()) {
      throw RequestException.serialisation("body: got no line, want one JSON text a line");
    }
    return lines;
  }

  /** The items of a JSON array. */
  public static List<Line> ofArray(byte[] body, int maxItems) {
    return ParseLimit.parse(body, () -> items(body, maxItems));
  }

  private static List<Line> items(byte[] body, int maxItems) {
    String text = TextBody.text(body);
    TextBody.reject(JsonText.faultOfArray(text));
    if (firstByte(body) != '[') {
      throw new RequestException(
          ProblemKind.UNSUPPORTED_MEDIA_TYPE,
          "body: got %s that is not an array, want an array, or lines as %s"
              .formatted(MediaTypes.JSON, MediaTypes.LINES));
    }
    List<Line> items = new ArrayList<>();
    JsonMembers.forEach(
        text,
        item -> {
          if (items.size() == maxItems) {
            throw tooMany(maxItems, "items");
          }
          items.add(new Line("item", items.size() + 1, item.getBytes(StandardCharsets.UTF_8)));
        });
    if (items.isEmpty()) {
      throw RequestException.invalid("body: got an empty array, want at least one item");
    }
    return items;
  }

  /**
   * An upper limit on the objects that {@link #split} or {@link #ofArray} finds in a body. It
   * counts separators, or opening braces in an array, and does not parse.
   */
  public static int maxObjects(byte[] body) {
    return 1 + count(body, 0, body.length, firstByte(body) == '[' ? '{' : separator(body));
  }

  /** The byte between values. It is CR only in a body without any LF. */
  private static byte separator(byte[] body) {
    if (firstByte(body) == RECORD_SEPARATOR) {
      return RECORD_SEPARATOR;
    }
    byte separator = '\n';
    for (byte one : body) {
      if (one == '\n') {
        return one;
      }
      if (one == '\r') {
        separator = one;
      }
    }
    return separator;
  }

  private static Line line(byte[] body, int from, int end, int number, int maxBytes) {
    int to = body[end - 1] == '\n' ? end - 1 : end;
    to -= body[to - 1] == '\r' ? 1 : 0;
    if (to - from > maxBytes) {
      throw RequestException.tooLarge(
          "line %d: got %d bytes, want at most %d (parley.max-value)"
              .formatted(number, to - from, maxBytes));
    }
    Optional<String> text = StrictText.decode(body, from, to - from, StandardCharsets.UTF_8);
    Optional<JsonFault> fault = text.flatMap(JsonText::fault);
    if (text.isEmpty() || fault.isPresent()) {
      // If the body is not UTF-8, this throws and names its encoding, which one line cannot show.
      TextBody.text(body);
      // A first line of only opening brackets suggests pretty-printed JSON.
      boolean indented = number == 1 && text.orElseThrow().strip().matches("[\\[{]+");
      throw RequestException.serialisation(
          fault.orElseThrow().fromLine(number)
              + (indented ? "; put each value on one line, as jq -c does" : ""));
    }
    return new Line("line", number, Arrays.copyOfRange(body, from, to));
  }

  private static RequestException tooMany(int max, String units) {
    return RequestException.tooLarge(
        "body: got more than %d %s, want at most that (parley.max-lines)".formatted(max, units));
  }

  /** The first byte of content; -1 if there is none. */
  private static int firstByte(byte[] body) {
    int at = afterBlanks(body, TextBody.afterBom(body, 0), body.length);
    return at < body.length ? body[at] & 0xff : -1;
  }

  private static int afterBlanks(byte[] body, int from, int to) {
    int at = from;
    while (at < to
        && (body[at] == ' ' || body[at] == '\t' || body[at] == '\r' || body[at] == '\n')) {
      at++;
    }
    return at;
  }

  private static int count(byte[] body, int from, int to, int wanted) {
    int count = 0;
    for (int i = from; i < to; i++) {
      count += body[i] == wanted ? 1 : 0;
    }
    return count;
  }
}
