package io.parley.archive.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/**
 * Refreshes an NFS client's cache of file names. The client remembers what a name was, or that it
 * was absent, until its cached attributes of the folder expire. Opening the folder fetches them at
 * once; see "close-to-open" in nfs(5).
 */
final class NameCache {
  private NameCache() {}

  /** Makes the next lookups in a folder see what other machines have done in it. */
  @SuppressWarnings("try")
  static void revalidate(Path folder) throws IOException {
    try (var _ = Files.newDirectoryStream(folder)) {
      // Opening is enough, so no name is read.
    } catch (NoSuchFileException | NotDirectoryException | AccessDeniedException e) {
      // The lookup that follows reports this, unless it needs no right to list.
    }
  }
}
