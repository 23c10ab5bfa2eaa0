package io.parley.cli.support;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers, sizes and times as people read and type them. */
public final class Units {
  private static final String PREFIXES = "kMGTPE";
  private static final Pattern SIZE =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?) *(?:([KMGTP])(I)?)?B");

  private Units() {}

  public static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  public static String entries(long count) {
    return number(count) + (count == 1 ? " entry" : " entries");
  }

  /** In powers of 1,000. */
  public static String bytes(long count) {
    if (count < 1000) {
      return count + " B";
    }
    double value = count / 1000.0;
    int prefix = 0;
    // From 999.95 on, one decimal would round to "1000.0 kB" instead of "1.0 MB".
    for (; value >= 999.95; prefix++) {
      value /= 1000;
    }
    return String.format(Locale.ROOT, "%.1f %cB", value, PREFIXES.charAt(prefix));
  }

  /** The bytes of a size such as {@code 10GB} or {@code 1.5 GiB}; empty for any other text. */
  public static Optional<BigInteger> parseBytes(String text) {
    Matcher size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      return Optional.empty();
    }
    int power =
        size.group(2) == null ? 0 : PREFIXES.toUpperCase(Locale.ROOT).indexOf(size.group(2)) + 1;
    BigDecimal unit = BigDecimal.valueOf(size.group(3) == null ? 1000 : 1024).pow(power);
    return Optional.of(new BigDecimal(size.group(1)).multiply(unit).toBigInteger());
  }

  /** Shortens an ISO 8601 duration to a form such as {@code 30d} or {@code 1h30m}. */
  public static String duration(String iso) {
    Duration duration = Duration.parse(iso);
    long days = duration.toDays();
    Duration rest = duration.minusDays(days);
    String time = rest.toString().substring(2).toLowerCase(Locale.ROOT);
    return days == 0 ? time : days + "d" + (rest.isZero() ? "" : time);
  }

  /** An RFC 3339 time without the fraction of its second. */
  public static String time(String time) {
    return time.replaceFirst("\\.[0-9]+", "");
  }
}
