package io.parley.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.remote.Fields;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalTimesTest {
  @Test
  void theBackupsTimeAndTheWarningsAreInOneZone() {
    Fields status =
        Fields.of(
            "upTo",
            "2027-03-01T13:30:00.250000Z",
            "warnings",
            List.of("from 2027-03-01 08:29:00 -05:00 on", "got 2027-13-01T00:00:00Z"));
    Fields shown = LocalTimes.in(ZoneId.of("Europe/Berlin"), status);
    assertEquals("2027-03-01T14:30:00.25+01:00", shown.text("upTo"));
    assertEquals(
        List.of("from 2027-03-01T14:29:00+01:00 on", "got 2027-13-01T00:00:00Z"),
        shown.texts("warnings"));
  }
}
