package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of a content's bytes (RFC 9110, section 14).
 *
 * @param from inclusive
 * @param to exclusive; at most {@code from} if the content has none of the bytes that were asked
 *     for
 */
public record ByteRange(long from, long to) {
  private static final Pattern ONE = Pattern.compile("[ \t]*([0-9]*)-([0-9]*)[ \t]*");

  /** Enough digits for any real size. */
  private static final int MAX_DIGITS = 18;

  public static ByteRange all(long size) {
    return new ByteRange(0, size);
  }

  public boolean isEmpty() {
    return from >= to;
  }

  public long length() {
    return to - from;
  }

  /**
   * Parses a single byte range. Empty for another unit or several ranges, where the whole content
   * is a valid response.
   *
   * @throws RequestException if it is malformed
   */
  public static Optional<ByteRange> asked(String header, long size) {
    int equals = header.indexOf('=');
    if (equals < 0) {
      throw malformed(header);
    }
    if (!header.substring(0, equals).equalsIgnoreCase("bytes") || header.indexOf(',') >= 0) {
      return Optional.empty();
    }
    Matcher range = ONE.matcher(header.substring(equals + 1));
    if (!range.matches() || range.group().strip().equals("-")) {
      throw malformed(header);
    }
    String first = range.group(1);
    String last = range.group(2);
    if (first.isEmpty()) {
      return Optional.of(new ByteRange(Math.max(0, size - number(last)), size));
    }
    if (!last.isEmpty() && number(last) < number(first)) {
      throw malformed(header);
    }
    long to = last.isEmpty() ? size : Math.min(size, number(last) + 1);
    return Optional.of(new ByteRange(number(first), to));
  }

  /**
   * Parses a position, which may be absurdly large. It is then capped one below the maximum, so
   * that the caller can add 1 without overflow.
   */
  private static long number(String digits) {
    String significant = digits.replaceFirst("^0+", "0");
    return significant.length() > MAX_DIGITS ? Long.MAX_VALUE - 1 : Long.parseLong(significant);
  }

  private static RequestException malformed(String header) {
    return RequestException.invalid(
        "Range: got %s, want one such as bytes=0-99, bytes=100- or bytes=-100"
            .formatted(Quoted.of(header)));
  }
}
