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
}
