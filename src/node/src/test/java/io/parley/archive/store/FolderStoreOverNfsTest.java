package io.parley.archive.store;

import static io.parley.archive.store.ObjectStoreContract.ONE;
import static io.parley.archive.store.ObjectStoreContract.TWO;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer writes an object after this node's mount has cached that a part of its key is absent. */
@NullMarked
class FolderStoreOverNfsTest {
  private final CachingMount mount = new CachingMount();
  @TempDir private Path root;

  private ObjectStore afterAMiss(String key) {
    ObjectStore store = new FolderStore(mount.of(root));
    ObjectStore peer = new FolderStore(root);
    peer.put("a/first", ONE, null);
    assertEquals(Optional.empty(), store.get(key));
    peer.put(key, ONE, null);
    assertFalse(Files.exists(mount.of(root.resolve(key))), "the mount hides it");
    return store;
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "a/k", "a/b/k", "c/d/k"})
  void aReadFindsIt(String key) {
    assertArrayEquals(ONE, afterAMiss(key).get(key).orElseThrow().bytes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "a/k", "c/d/k"})
  void aConditionalWriteDoesNotReplaceIt(String key) throws IOException {
    assertFalse(afterAMiss(key).put(key, TWO, null));
    assertArrayEquals(ONE, Files.readAllBytes(root.resolve(key)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"k", "a/k", "c/d/k"})
  void aDeletionRemovesIt(String key) {
    afterAMiss(key).delete(key);
    assertFalse(Files.exists(root.resolve(key)));
  }

  @Test
  void aListingShowsIt() {
    assertEquals(List.of("c/d/k"), afterAMiss("c/d/k").list("c/d/", "", 5));
  }

  @Test
  void theDraftOfACrashedPeerDoesNotBlockAWrite() throws IOException {
    ObjectStore store = new FolderStore(mount.of(root));
    assertTrue(store.put("k", ONE, null));
    store.delete("k");
    Files.write(root.resolve(FolderStore.WORK).resolve("k".hashCode() % 64 + ".draft"), ONE);
    assertTrue(store.put("k", TWO, null));
  }
}
