package io.parley.archive.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Program;
import io.parley.archive.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class FolderStoreTest extends ObjectStoreContract {
  @TempDir private Path root;

  @Override
  ObjectStore open() {
    return new FolderStore(root);
  }

  @Test
  void aMissingFolderIsNeitherEmptyNorCreated() throws IOException {
    Path missing = root.resolve("missing");
    assertEveryCallFails(missing + ": the folder does not exist", new FolderStore(missing));
    assertFalse(Files.exists(missing));
    assertEveryCallFails("not a folder", new FolderStore(Files.createFile(missing)));
  }

  @Test
  void aReplacedDiskIsAcceptedAfterTheStepsInTheRefusal() throws IOException {
    Path mount = Files.createDirectory(root.resolve("mount"));
    ObjectStore store = new FolderStore(mount);
    store.put("a", ONE, null);
    Path backup = Files.move(mount, root.resolve("backup"));
    Files.createDirectory(mount);
    assertEveryCallFails("restore the archive's files from your backup", store);
    Files.copy(backup.resolve("a"), mount.resolve("a"));
    assertEveryCallFails("create +work", store);
    Files.createDirectory(mount.resolve("+work"));
    store.check();
    assertTrue(store.put("b", TWO, null));
    assertEquals(List.of("a", "b"), store.list("", "", 9));
  }

  @Test
  void aBareMountPointIsNotEmpty() throws IOException {
    Path mount = Files.createDirectory(root.resolve("mount"));
    ObjectStore store = new FolderStore(mount);
    store.put("a/b", ONE, null);
    Path away = Files.move(mount, root.resolve("away"));
    Files.createDirectory(mount);
    assertEveryCallFails("still mounted?", store);
    Files.delete(mount);
    Files.move(away, mount);
    assertArrayEquals(ONE, store.get("a/b").orElseThrow().bytes());
  }

  @Test
  void theDraftOfACrashedWriterIsHiddenAndGoesWithTheNextStartOrErasure() throws IOException {
    ObjectStore store = open();
    store.put("a", ONE, null);
    for (Runnable next :
        List.<Runnable>of(
            store::check,
            () -> store.put("a", TWO, store.get("a").orElseThrow().tag()),
            () -> store.delete("a"))) {
      Path draft = Files.write(root.resolve(FolderStore.WORK).resolve("7.draft"), ONE);
      assertEquals(List.of("a"), store.list("", "", 10));
      next.run();
      assertFalse(Files.exists(draft));
    }
  }

  @Test
  void readsWriteNothingAndDeletionsLeaveNoFolders() {
    ObjectStore store = open();
    assertEquals(Optional.empty(), store.get("a/b"));
    assertEquals(List.of(), store.list("", "", 1));
    assertArrayEquals(new String[0], root.toFile().list());
    store.put("a/b/c", ONE, null);
    store.delete("a/b/c");
    assertArrayEquals(new String[] {FolderStore.WORK}, root.toFile().list());
  }

  @Test
  void aListingVisitsOnlyItsRange() throws IOException {
    open().put("m/1", ONE, null);
    for (String loop : List.of("a", "z")) {
      Files.createSymbolicLink(root.resolve(loop), root.resolve(loop));
    }
    assertEquals(List.of("m/1"), open().list("", "b", 1));
    assertFails("cannot list", () -> open().list("", "b", 2));
  }

  @Test
  void aFolderSortsWithItsSlash() {
    List<String> keys = List.of("a-b/c", "a.b", "a/b", "a0");
    keys.forEach(key -> open().put(key, ONE, null));
    assertEquals(keys, open().list("", "", 9));
    assertEquals(keys.subList(2, 4), open().list("", "a.b", 9));
  }

  @Test
  void refusesAnOversizedFile() throws IOException {
    Files.write(root.resolve("a"), new byte[ObjectStore.MAX_BYTES + 1]);
    assertFails("a is larger than 8 MiB", () -> open().get("a"));
  }

  @Test
  void concurrentProcessesLoseNoUpdate() {
    String java = ProcessHandle.current().info().command().orElseThrow();
    inThreads(
        2,
        process ->
            assertDoesNotThrow(
                () ->
                    Program.output(
                        Path.of("."),
                        java,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Counter.class.getName(),
                        root.toString())));
    assertEquals(60, counted(open()));
  }

  static final class Counter {
    private Counter() {}

    public static void main(String[] arguments) {
      inThreads(2, thread -> count(new FolderStore(Path.of(arguments[0])), 15));
    }
  }
}
