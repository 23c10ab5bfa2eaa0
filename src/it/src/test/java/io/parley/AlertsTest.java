package io.parley;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.it.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Has Prometheus evaluate the alerts on the series of {@code alerts-test.yml}. */
@Tag(Tier.FULL)
class AlertsTest {
  @Test
  void alertsFireOnlyInTheirCases() throws Exception {
    assumeTrue(Program.works("promtool", "--version"), "promtool is not on the path");
    String report =
        Program.output(
            Path.of("src/test/resources"), "promtool", "test", "rules", "alerts-test.yml");
    assertTrue(report.contains("SUCCESS"), report);
  }
}
