package io.parley.run.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Program;
import io.parley.cli.CommandJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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
  void parleyStartsFromAnArchiveAndSilentlyIgnoresItAfterARebuild() throws Exception {
    assumeTrue(
        Program.works("java", "-Xshare:on", "-version"), "needs a JDK with class data sharing");
    Path jar = CommandJar.writeTo(folder);
    Path home = Files.createDirectory(folder.resolve("ann's $HOME"));
    String load =
        new Shell(Map.of("n1", "http://127.0.0.1:8080"), home, folder, Optional.empty()).write();

    // Unlike the other variables for options, this one overrides the command line.
    String logged = load + "; export _JAVA_OPTIONS=-Xlog:class+load; parley --version";
    assertTrue(
        Program.output(folder, "sh", "-c", logged)
            .contains("io.parley.cli.Main source: shared objects file"),
        "Main comes from the archive");

    Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
    String plain =
        load + "; unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; parley --version";
    assertEquals("Parley (not packaged)", Program.output(folder, "sh", "-c", plain).strip());
  }

  @Test
  void parleyUsesTheClustersPasswordOnlyOnThisMachine() throws Exception {
    CommandJar.writeTo(folder);
    // No password file exists, so each command ends before it connects, and says what it wanted.
    Optional<Path> password = Optional.of(folder.resolve("local-secret"));
    String load =
        new Shell(Map.of("n1", "http://127.0.0.1:8080"), folder, folder, password).write();
    Map<String, String> errors =
        Map.of(
            "parley status --url http://localhost:8081", "local-secret",
            "parley status --url https://hq.invalid", "needs --password-file",
            "parley status --url=https://hq.invalid", "needs --password-file",
            "PARLEY_URL=https://hq.invalid; parley status", "needs --password-file",
            "parley status --url https://hq.invalid; parley status", "local-secret",
            "PARLEY_PASSWORD_FILE=hq-secret; parley status --url https://hq.invalid", "hq-secret");

    for (var error : errors.entrySet()) {
      String output = Program.output(folder, "sh", "-c", load + "; " + error.getKey() + " 2>&1; :");
      assertTrue(output.contains(error.getValue()), error.getKey() + ": " + output);
    }
  }

  @Test
  void withTheUsersOwnAccountsItSetsNoLogin() throws Exception {
    new Shell(Map.of("n1", "http://127.0.0.1:8080"), folder, folder, Optional.empty()).write();

    assertFalse(Files.readString(folder.resolve("env")).contains("PARLEY_USER"));
  }
}
