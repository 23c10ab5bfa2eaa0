package io.parley.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentCodingsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip|true",
        "br, GZIP;q=0.5|true",
        "*|true",
        "*;q=0, gzip|true",
        "''|false",
        "identity|false",
        "gzip; q=0.00|false",
        "gzip;q=0, *|false",
        "gzip br|false"
      })
  void gzipIsUsedOnlyIfItIsAccepted(String header, boolean accepted) {
    assertEquals(accepted, ContentCodings.acceptsGzip(List.of(header)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "identity|true|true",
        "GZIP|true|false",
        "x-gzip|true|false",
        "identity, gzip|true|false",
        "gzip, gzip|false|false",
        "deflate|false|false"
      })
  void aBodyMayBeCompressedOnceWhereGzipIsTaken(String header, boolean there, boolean elsewhere) {
    assertEquals(there, ContentCodings.problem(List.of(header), true).isEmpty());
    assertEquals(elsewhere, ContentCodings.problem(List.of(header), false).isEmpty());
  }
}
