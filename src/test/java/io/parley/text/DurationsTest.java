package io.parley.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.format.DateTimeParseException;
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
        "1mo",
        "00:30",
        "0.5ns",
        "999999999999d",
        "P1M"
      })
  void rejectsAmbiguousAndMalformedText(String text) {
    assertEquals(
        "got \"" + text + "\", want " + Durations.FORMS,
        assertThrows(DateTimeParseException.class, () -> Durations.parse(text)).getMessage());
  }
}
