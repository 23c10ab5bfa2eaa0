package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewerModulesTest {
  @TempDir private Path folder;

  private Path write(String path, String content) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content);
  }

  /** The launcher and {@code install.sh} must do the same. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void jacksonIsReplacedAcrossMinorVersionsInAModuleOfSeveralJars(boolean script) throws Exception {
    Path home = write("wildfly/jboss-modules.jar", "").getParent();
    String older = "jackson-a-2.20.jar jackson-b-2.20.1.jar jackson-c-2.22.0.jar web-1.0.1.jar";
    String newer = "jackson-a-2.21.jar jackson-b-2.21.9.jar jackson-c-2.21.9.jar web-1.1.2.jar";
    String wanted = "jackson-a-2.21.jar jackson-b-2.21.9.jar jackson-c-2.22.0.jar web-1.0.1.jar";
    write("wildfly/modules/system/layers/base/json/module.xml", older);
    for (String jar : older.split(" ", -1)) {
      write("wildfly/modules/system/layers/base/json/" + jar, "");
    }
    for (String jar : newer.split(" ", -1)) {
      write("wildfly-lib/" + jar, "");
    }
    if (script) {
      assumeTrue(OS.LINUX.isCurrentOs(), "needs Linux");
      String override =
          "set -eu; . server-config/install-common.sh; root_alone() { :; };"
              + " for run in 1 2; do override_modules \"$1/wildfly-lib\" \"$1/wildfly/modules\"; done";
      Program.output(Path.of("."), "sh", "-c", override, "sh", folder.toString());
    } else {
      NewerModules.put(new WildFly(Installation.of(home)));
    }
    Path module = home.resolve("modules/json");
    assertEquals(wanted, Files.readString(module.resolve("module.xml")));
    assertEquals(Set.of((wanted + " module.xml").split(" ", -1)), Set.of(module.toFile().list()));
  }

  @Test
  void onlyAFileThatDiffersIsWrittenAgain() throws IOException {
    Path home = write("wildfly/jboss-modules.jar", "").getParent();
    write("wildfly/modules/system/layers/base/web/web-1.0.1.Final.jar", "older");
    write("wildfly/modules/system/layers/base/web/module.xml", "web-1.0.1.Final.jar");
    write("wildfly-lib/web-1.0.2.Final.jar", "newer");
    WildFly server = new WildFly(Installation.of(home));
    NewerModules.put(server);

    FileTime installed = FileTime.fromMillis(0);
    Path jar =
        Files.setLastModifiedTime(home.resolve("modules/web/web-1.0.2.Final.jar"), installed);
    Path description = write("wildfly/modules/web/module.xml", "truncated");
    NewerModules.put(server);
    assertEquals("newer", Files.readString(jar));
    assertEquals(installed, Files.getLastModifiedTime(jar));
    assertEquals("web-1.0.2.Final.jar", Files.readString(description));
  }
}
