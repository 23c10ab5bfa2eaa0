package io.parley.node.config;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Where the archive is. Its text has no credentials. */
@NullMarked
public sealed interface ArchiveLocation {
  /** An absolute path. */
  record Folder(Path path) implements ArchiveLocation {
    @Override
    public String toString() {
      return path.toString();
    }
  }

  /** The prefix is without a slash at either end; may be empty */
  record Bucket(String name, String prefix) implements ArchiveLocation {
    @Override
    public String toString() {
      return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    }
  }
}
