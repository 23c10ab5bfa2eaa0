package io.parley.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests which data folder {@code sudo parley-server install} chooses. */
@EnabledOnOs(OS.LINUX)
class InstallFolderTest {
  @TempDir Path folder;

  /** The named folders' disk is missing, so the script ends before it changes anything. */
  private String install(String variable, String options) throws Exception {
    String script =
        """
        set -eu
        INSTALL_ROOT=$1 home=$1/parley unit=$1/parley.service SUDO_USER=ann PARLEY_DATA=%s
        fail() { echo "$1"; exit 2; }
        id() { echo 0; }
        systemctl() { false; }
        getent() { echo "ann:x:1:1::$INSTALL_ROOT/ann:"; }
        set -- install %s
        . src/dist/lib/install.sh
        """
            .formatted(variable, options);
    Process process =
        new ProcessBuilder("sh", "-c", script, "sh", folder.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertTrue(process.waitFor() == 2, output);
    return output;
  }

  private static void assertHas(String part, String output) {
    assertTrue(output.contains(part), output);
  }

  @Test
  void theFirstInstallationTakesNoDefaultFolderEvenIfThatHasANode() throws Exception {
    Files.createDirectories(folder.resolve("ann/parley-data/n1"));
    assertHas("needs --data FOLDER", install("", ""));
    assertHas("needs --data FOLDER", install("", "--join n2.join"));
  }

  @Test
  void anOptionOrAPreservedVariableNamesTheFolder() throws Exception {
    String named = "cannot give " + folder.resolve("disk/data");
    assertHas(named, install("", "--data \"$1/disk/data\""));
    assertHas(named, install("$1/disk/data", "--join n2.join"));
  }

  @Test
  void aLaterInstallationKeepsTheServicesFolder() throws Exception {
    Files.writeString(folder.resolve("parley.service"), "# Data folder: " + folder.resolve("gone"));
    assertHas("the service's data is not in " + folder.resolve("gone"), install("", ""));
  }
}
