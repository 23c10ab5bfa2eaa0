package io.parley.text.internal;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import org.jspecify.annotations.Nullable;

/**
 * Reads the usual spelling of an RFC 3339 time, such as {@code 2027-01-31T09:30:00.5+01:00}. It is
 * many times as fast as a regular expression or a formatter, and the time of every event is read
 * three times.
 */
public final class UsualTime {
  /** A 0 stands for any digit. */
  private static final String DATE_AND_TIME = "0000-00-00T00:00:00";

  private static final String OFFSET = "00:00";
  private static final int MAX_DECIMALS = 9;

  private UsualTime() {}

  /** Returns null for any other text, which the caller's own parser then reads or refuses. */
  public static @Nullable Instant parse(String text) {
    if (!hasForm(text, 0, DATE_AND_TIME)) {
      return null;
    }
    int year = number(text, 0, 4);
    int month = number(text, 5, 7);
    int day = number(text, 8, 10);
    int hour = number(text, 11, 13);
    int minute = number(text, 14, 16);
    int second = number(text, 17, 19);
    if (!exists(year, month, day) || hour > 23 || minute > 59 || second > 59) {
      return null;
    }
    int at = DATE_AND_TIME.length();
    int nanos = 0;
    if (hasForm(text, at, ".0")) {
      at++;
      for (int place = 0; place < MAX_DECIMALS; place++) {
        nanos = 10 * nanos + (hasForm(text, at, "0") ? text.charAt(at++) - '0' : 0);
      }
    }
    long local =
        LocalDate.of(year, month, day).toEpochDay() * 86_400 + hour * 3600L + minute * 60L + second;
    return atOffset(text, at, local, nanos);
  }

  private static boolean exists(int year, int month, int day) {
    return month >= 1
        && month <= 12
        && day >= 1
        && day <= Month.of(month).length(Year.isLeap(year));
  }

  private static @Nullable Instant atOffset(String text, int at, long local, int nanos) {
    if (text.length() == at + 1 && text.charAt(at) == 'Z') {
      return Instant.ofEpochSecond(local, nanos);
    }
    if (text.length() != at + 1 + OFFSET.length() || !hasForm(text, at + 1, OFFSET)) {
      return null;
    }
    int sign = text.charAt(at) == '+' ? 1 : text.charAt(at) == '-' ? -1 : 0;
    int hours = number(text, at + 1, at + 3);
    int minutes = number(text, at + 4, at + 6);
    return sign == 0 || hours > 17 || minutes > 59
        ? null
        : Instant.ofEpochSecond(local - sign * (hours * 3600L + minutes * 60L), nanos);
  }

  private static boolean hasForm(String text, int at, String form) {
    if (text.length() < at + form.length()) {
      return false;
    }
    for (int i = 0; i < form.length(); i++) {
      char c = text.charAt(at + i);
      if (form.charAt(i) == '0' ? c < '0' || c > '9' : c != form.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static int number(String text, int from, int to) {
    int number = 0;
    for (int i = from; i < to; i++) {
      number = 10 * number + text.charAt(i) - '0';
    }
    return number;
  }
}
