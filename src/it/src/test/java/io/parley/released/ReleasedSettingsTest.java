package io.parley.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.cdi.ClientDefaults;
import io.parley.node.config.Settings;
import io.parley.run.RunDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedSettingsTest {
  @Test
  void everySettingKeepsItsNameAndDefault() throws Exception {
    Observations seen = new Observations();
    Settings.ALL.forEach(setting -> seen.add(setting.name() + "=" + setting.defaultValue()));
    RunDefaults.read().forEach((name, value) -> seen.add(name + "=" + value));
    ClientDefaults.read().forEach((name, value) -> seen.add(name + "=" + value));
    seen.assertCover("settings.properties");
  }

  /** These settings have no registry, so this searches the code that reads them. */
  @ParameterizedTest
  @CsvSource({
    "src/run/src/main/java/io/parley/run, \"parley.run.%s\","
        + " server nodes http.port management.port port.step hazelcast.port deadline demo",
    "src/client/src/main/java/io/parley/client, \"parley.client.%s\", nodes user password password-file",
    "server-config/wildfly/needed, ${parley.db.%s:, url user password",
    "server-config/wildfly/postgresql, ${parley.db.%s, url user password",
    "server-config/payara/needed, ${parley.db.%s}, url user password",
    "server-config/payara/postgresql, ${parley.db.%s}, url user password"
  })
  void everyOtherSettingIsStillRead(Path folder, String pattern, String names) throws IOException {
    StringBuilder code = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        code.append(Files.readString(file));
      }
    }
    for (String name : names.split(" ", -1)) {
      String use = pattern.formatted(name);
      assertTrue(code.indexOf(use) >= 0, () -> "nothing in " + folder + " reads " + use);
    }
  }
}
