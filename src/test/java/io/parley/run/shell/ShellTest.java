package io.parley.run.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ShellTest {
  @TempDir Path folder;

  @Test
  void aShellGetsEachNodeAndShopWhateverTheFolderIsCalled() throws Exception {
    Path home = Files.createDirectory(folder.resolve("ann's $HOME"));
    var nodes = Map.of("n1", "http://127.0.0.1:8080", "berlin", "http://127.0.0.1:8180");
    String load = new Shell(nodes, home, folder, Optional.of(home.resolve("pw"))).write();

    String output =
        Program.output(folder, "sh", "-c", load + "; echo \"$BERLIN $B $PARLEY_PASSWORD_FILE\"");

    assertEquals(
        "http://127.0.0.1:8180 http://127.0.0.1:8080/parley/api/v1 " + home.resolve("pw"),
        output.strip());
  }

  @Test
  void withTheUsersOwnAccountsItSetsNoLogin() throws Exception {
    new Shell(Map.of("n1", "http://127.0.0.1:8080"), folder, folder, Optional.empty()).write();

    assertFalse(Files.readString(folder.resolve("env")).contains("PARLEY_USER"));
  }
}
