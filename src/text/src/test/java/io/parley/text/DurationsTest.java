package io.parley.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.text.internal.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource({
    "30s,PT30S",
    "10m,PT10M",
    "500ms,PT0.5S",
    "1.5h,PT90M",
    "1h30m,PT90M",
    "1h 30min,PT90M",
    "2d,PT48H",
    "' 30 Seconds ',PT30S",
    "250us,PT0.00025S",
    "0s,PT0S",
    "1h0m0s,PT1H",
    "PT0.5S,PT0.5S",
    "pt10m,PT10M",
    "P1DT2H,PT26H",
    "-PT2H,PT-2H",
    "1H30M,PT90M",
    "5M30S,PT330S",
    "6MIN,PT6M",
    "PT6M,PT6M",
    "2w,P14D",
    "P2W,P14D",
    "1mo,P31D",
    "6mo,P184D",
    "6 Months,P184D",
    "P6M,P184D",
    "p6m,P184D",
    "0.5y,P184D",
    "P0.5Y,P184D",
    "1y,P366D",
    "12mo,P366D",
    "P1Y,P366D",
    "10y,P3653D",
    "1y6mo,P550D",
    "P1Y6M1W1DT6M,P558DT6M",
    "-P1M,-P31D",
    "'PT0,5S',PT0.5S"
  })
  void readsUnitsAndIso8601(String text, Duration expected) {
    assertEquals(expected, Durations.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "30",
        "s",
        "-5s",
        "1h30",
        "1m1m",
        "5s1h",
        "1,500s",
        "1d1y",
        "P1M1Y",
        "P1MT",
        "P99999999999Y",
        "00:30",
        "0.5ns",
        "999999999999d",
        "P1H"
      })
  void rejectsAmbiguousAndMalformedText(String text) {
    assertEquals(
        "got \"" + text + "\", want " + Durations.FORMS,
        assertThrows(DateTimeParseException.class, () -> Durations.parse(text)).getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"6M", " 6 M ", "0.5M", "1Y6M", "1y 6m"})
  void refusesAnMThatMayMeanMonths(String text) {
    String message =
        assertThrows(DateTimeParseException.class, () -> Durations.parse(text)).getMessage();
    assertTrue(message.contains("ambiguous"), message);
  }

  @Test
  void anMMeansMinutesWhereSoManyMonthsAreTooLong() {
    Duration year = Duration.ofDays(365);
    assertEquals(Duration.ofMinutes(1), DurationText.parse("1M", DurationText.TIMEOUT).longest());
    assertEquals(Duration.ofMinutes(13), DurationText.parse("13M", year).longest());
    assertThrows(DateTimeParseException.class, () -> DurationText.parse("12M", year));
  }

  @Test
  void monthsAreNeverShorterThanOnTheCalendar() {
    for (int months = 1; months <= 121; months++) {
      long days = Durations.parse(months + "mo").toDays();
      for (LocalDate day = LocalDate.of(2095, 1, 1); day.getYear() < 2101; day = day.plusDays(1)) {
        assertFalse(day.plusDays(days).isBefore(day.plusMonths(months)));
        assertFalse(day.minusDays(days).isAfter(day.minusMonths(months)));
      }
    }
  }

  @Test
  void agoFollowsTheCalendar() {
    assertEquals(
        Instant.parse("2027-02-28T11:00:00Z"),
        DurationText.parse("1mo1h", DurationText.UNLIMITED)
            .before(Instant.parse("2027-03-28T12:00:00Z")));
  }

  @Test
  void aLimitOf365DaysTakesAYear() {
    Duration year = Duration.ofDays(365);
    assertEquals(year, DurationText.parse("1y", year).within(year));
    assertEquals(Duration.ofDays(366), DurationText.parse("366d", year).within(year));
  }
}
