package io.parley.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Times;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1h30m                         | 1970-01-01T01:30:00.000000Z
          P30D                          | 1970-01-31T00:00:00.000000Z
          P1M                           | 1970-02-01T00:00:00.000000Z
          1ns                           | 1970-01-01T00:00:00.000001Z
          ' 2031-01-01T02:00:00+02:00 ' | 2031-01-01T00:00:00.000000Z
          Wed, 01 Jan 2031 00:00:00 GMT | 2031-01-01T00:00:00.000000Z
          9999-12-31T23:59:59Z          | 9999-12-31T23:59:59.000000Z
          """)
  void durationsAndTimesAreRead(String text, String time) {
    assertEquals(time, Times.rfc3339(ExpiryText.parse("expires", text).time(0)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "60",
        "never",
        "0s",
        "-5s",
        "PT-5S",
        "P999999999999D",
        "1s, 2s",
        "2031-01-01",
        "2031-01-01T00:00:00",
        "2031-02-30T00:00:00Z",
        "30 Feb 2031 00:00:00 GMT",
        "1970-01-01T00:00:00Z",
        "9999-12-31T23:59:59-01:00"
      })
  void anErrorNamesTheFieldAndTheValue(String text) {
    String message =
        assertThrows(RequestException.class, () -> ExpiryText.parse("expires", text)).getMessage();
    assertTrue(message.startsWith("expires: got \"" + text + "\", want a "), message);
  }
}
