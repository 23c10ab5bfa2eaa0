package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ShellTest {
  @TempDir Path folder;

  private static RunSettings given(Map<String, String> parameters) {
    Properties properties = new Properties();
    properties.putAll(parameters);
    return RunSettings.from(properties);
  }

  @Test
  void aShellGetsEachNodeAndShopWhateverTheFolderIsCalled() throws Exception {
    Path home = Files.createDirectory(folder.resolve("ann's $HOME"));
    RunSettings settings = given(Map.of("parley.run.sites", "1"));
    String load = new Shell(settings, home, folder, Optional.of(home.resolve("pw"))).write();

    String output =
        Program.output(folder, "sh", "-c", load + "; echo \"$BERLIN $B $PARLEY_PASSWORD_FILE\"");

    assertEquals(
        "http://127.0.0.1:8180 http://127.0.0.1:8080/parley/api/v1 " + home.resolve("pw"),
        output.strip());
  }

  @Test
  void withTheUsersOwnAccountsItSetsNoLogin() throws Exception {
    new Shell(given(Map.of()), folder, folder, Optional.empty()).write();

    assertFalse(Files.readString(folder.resolve("env")).contains("PARLEY_USER"));
  }
}
