package io.parley.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BillingSettingsTest {
  @Test
  void theManualsListEachSettingOfTheNodeAndOfBilling() throws IOException {
    assertTrue(Settings.ALL.containsAll(new BillingSettings().all()));
    List<String> lines =
        new ArrayList<>(Files.readAllLines(Path.of("src/docs/reference/settings.md")));
    lines.addAll(Files.readAllLines(Path.of("src/docs/billing/reference.md")));
    for (Setting<?> setting : Settings.ALL) {
      String defaultValue =
          setting.defaultValue().isEmpty() ? " | | " : " | `" + setting.defaultValue() + "` | ";
      String row =
          "| `"
              + setting.name()
              + "`"
              + defaultValue
              + setting.allowed()
              + " | "
              + setting.purpose()
              + " |";
      assertTrue(lines.contains(row), "the manuals lack the row " + row);
    }
  }
}
