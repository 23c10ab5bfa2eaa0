package io.parley.node.archive;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import io.parley.node.config.ArchiveSettings;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The store of a node without an archive. Every call fails and names the setting. */
public final class NoArchive implements ObjectStore {
  @Override
  public String name() {
    return "of this node";
  }

  @Override
  public void check() {
    throw missing();
  }

  @Override
  public Optional<Stored> get(String key) {
    throw missing();
  }

  @Override
  public boolean put(String key, byte[] bytes, @Nullable String tag) {
    throw missing();
  }

  @Override
  public void delete(String key) {
    throw missing();
  }

  @Override
  public List<String> list(String prefix, String after, int max) {
    throw missing();
  }

  private ArchiveException missing() {
    return new ArchiveException(
        ArchiveException.Kind.UNAVAILABLE,
        name(),
        ArchiveSettings.URL.name() + " is not set",
        null);
  }
}
