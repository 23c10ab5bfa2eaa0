package io.parley.node.backup;

import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts back the objects that the archive's folder has lost. A restore passes it each version of an
 * object that the backup has, oldest first.
 *
 * <p>An object that has survived may be newer than the backup's, whose older version would bring
 * erased bodies back. So a version replaces an object only if the object was missing, or equal to
 * an earlier version. The same rule lets an interrupted restore continue.
 */
final class ArchiveRestore {
  private final Optional<Path> folder;

  /**
   * The keys of the objects that this restore may replace or delete, because the folder now has a
   * version of them that came from the backup or equals one there.
   */
  private final Set<String> replaceable = new HashSet<>();

  private @Nullable ObjectStore store;

  ArchiveRestore(Optional<Path> folder) {
    this.folder = folder;
  }

  void put(String key, byte[] bytes) throws IOException {
    ObjectStore archive = store();
    Optional<byte[]> present = archive.get(key).map(ObjectStore.Stored::bytes);
    if (present.filter(one -> Arrays.equals(one, bytes)).isPresent()) {
      replaceable.add(key);
    } else if (present.isEmpty() || replaceable.contains(key)) {
      replaceable.add(key);
      // A put without a tag succeeds only if the object does not exist.
      archive.delete(key);
      archive.put(key, bytes, null);
    }
  }

  void delete(String key) throws IOException {
    if (replaceable.contains(key)) {
      store().delete(key);
    }
  }

  private ObjectStore store() throws IOException {
    if (store == null) {
      Path root =
          folder.orElseThrow(
              () ->
                  new IOException("the backup has an archive; set parley.archive.url to a folder"));
      if (!Files.isDirectory(root)) {
        throw new IOException(
            "the backup has an archive, and its folder "
                + root
                + " is missing; create or mount it");
      }
      store = new FolderStore(root);
    }
    return store;
  }
}
