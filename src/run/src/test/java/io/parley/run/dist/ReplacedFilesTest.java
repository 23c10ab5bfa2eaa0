package io.parley.run.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.node.backup.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacedFilesTest {
  private static final List<String> PARLEYS =
      List.of("archive/a/1", "n1.key", "n1/data/parley.mv.db", "parley.properties", "tls/secret");
  private static final List<String> USERS =
      List.of(
          "backups/n1.full",
          "n1/data/shop.mv.db",
          "n1/server/deployments/shop.war",
          "notes.txt",
          "shop.properties",
          "tls/chain.pem");

  @TempDir Path folder;

  @BeforeEach
  void fill() throws IOException {
    for (String name : Stream.concat(PARLEYS.stream(), USERS.stream()).toList()) {
      write(name, "old");
    }
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private static Map<String, String> contents(Path root) throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root).filter(Files::isRegularFile)) {
      for (Path file : files.toList()) {
        all.put(root.relativize(file).toString(), Files.readString(file));
      }
    }
    return all;
  }

  @Test
  void onlyParleysFilesAreMovedAside() throws IOException {
    ReplacedFiles replaced = new ReplacedFiles(folder);
    replaced.moveAside(true, file -> false);
    assertEquals(PARLEYS, List.copyOf(contents(replaced.aside().orElseThrow()).keySet()));
    assertEquals(1, NodeFiles.replaced(folder).size());
    assertEquals(
        USERS,
        contents(folder).keySet().stream().filter(name -> !name.startsWith("replaced-")).toList());
  }

  @Test
  void aCopyOfTheDatabaseReplacesOnlyThat() throws IOException {
    ReplacedFiles replaced = new ReplacedFiles(folder);
    replaced.moveAside(false, file -> false);
    assertEquals(Map.of("n1/data/parley.mv.db", "old"), contents(replaced.aside().orElseThrow()));
  }

  @Test
  void aFailedRestoreLeavesTheFolderAsItWas() throws IOException {
    Map<String, String> before = contents(folder);
    ReplacedFiles replaced = new ReplacedFiles(folder);
    replaced.moveAside(true, file -> false);
    for (String name :
        List.of("n1.key", "n1/data/parley.mv.db", "n1/data/parley.redo", "archive/b")) {
      write(name, "new");
    }
    replaced.undo();
    assertEquals(before, contents(folder));
  }
}
