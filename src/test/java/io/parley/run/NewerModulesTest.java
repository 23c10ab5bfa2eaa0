package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewerModulesTest {
  @TempDir private Path folder;

  private Path write(String path, String content) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content);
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
