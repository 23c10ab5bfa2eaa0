package io.parley.app.load.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** The two ways in which spreadsheets count days. A fraction is the time of day. */
enum SerialDates {
  FROM_1900(LocalDate.of(1899, 12, 30)),
  FROM_1904(LocalDate.of(1904, 1, 1));

  private static final Pattern SERIAL = Pattern.compile("[0-9]{1,6}([.,][0-9]{1,20})?");
  private static final BigDecimal MILLIS_PER_DAY = BigDecimal.valueOf(86_400_000);

  /** The count from 1900 includes a 29 February that the year did not have. */
  private static final int FALSE_LEAP_DAY = 60;

  private final LocalDate zero;

  SerialDates(LocalDate zero) {
    this.zero = zero;
  }

  static boolean isSerial(String cell) {
    return SERIAL.matcher(cell).matches();
  }

  /** A date if the number is whole, and otherwise a time. */
  String iso(String cell) {
    if (!isSerial(cell)) {
      throw new IllegalArgumentException("want a spreadsheet's number of a day, such as 46083");
    }
    BigDecimal days = new BigDecimal(cell.replace(',', '.'));
    // Round to the nearest second. Exports keep too few decimals to tell fractions of one.
    LocalDateTime time = time(days).plusNanos(500_000_000).withNano(0);
    return days.stripTrailingZeros().scale() <= 0
        ? time.toLocalDate().toString()
        : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
  }

  /** Rounded to milliseconds. */
  LocalDateTime time(BigDecimal days) {
    long millis = days.multiply(MILLIS_PER_DAY).setScale(0, RoundingMode.HALF_UP).longValue();
    // Day zero is chosen to suit the days after the false leap day, so earlier ones need one more.
    boolean early = this == FROM_1900 && days.longValue() < FALSE_LEAP_DAY;
    return zero.plusDays(early ? 1 : 0).atStartOfDay().plus(Duration.ofMillis(millis));
  }
}
