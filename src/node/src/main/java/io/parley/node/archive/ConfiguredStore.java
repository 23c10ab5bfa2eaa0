package io.parley.node.archive;

import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import io.parley.archive.store.S3Options;
import io.parley.archive.store.S3Store;
import io.parley.identity.PrivateFile;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.config.Settings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The store that the settings name. It opens on first use, because the AWS SDK takes seconds to
 * load. Thread-safe.
 */
final class ConfiguredStore implements Supplier<ObjectStore> {
  private static final int MAX_SECRET_BYTES = 4096;

  private final Supplier<ObjectStore> opener;
  private volatile @Nullable ObjectStore opened;

  /** Throws an {@link IllegalArgumentException} that names an invalid setting. */
  ConfiguredStore(Settings settings) {
    String url = settings.get(ArchiveSettings.URL).orElse("");
    if (S3Options.isUrl(url)) {
      S3Options options = options(url, settings);
      opener = () -> new S3Store(options);
    } else {
      opener = url.isEmpty() ? NoArchive::new : () -> new FolderStore(Path.of(url));
    }
  }

  private static S3Options options(String url, Settings settings) {
    Optional<URI> endpoint = settings.get(ArchiveSettings.ENDPOINT);
    String secret =
        settings.get(ArchiveSettings.SECRET_KEY_FILE).map(ConfiguredStore::secret).orElse(null);
    try {
      return S3Options.of(
          url,
          endpoint.orElse(null),
          settings.get(ArchiveSettings.REGION),
          settings.get(ArchiveSettings.ACCESS_KEY).orElse(null),
          secret,
          settings.get(ArchiveSettings.PATH_STYLE).orElse(endpoint.isPresent()),
          settings.get(ArchiveSettings.TIMEOUT));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(ArchiveSettings.URL.name() + ": " + e.getMessage(), e);
    }
  }

  static String secret(Path path) {
    PrivateFile file =
        new PrivateFile(ArchiveSettings.SECRET_KEY_FILE.name(), path, MAX_SECRET_BYTES);
    List<String> lines = file.lines();
    if (lines.size() != 1) {
      throw file.refused("has " + lines.size() + " lines, want only the secret key");
    }
    return lines.get(0);
  }

  @Override
  public synchronized ObjectStore get() {
    ObjectStore store = opened;
    if (store == null) {
      store = opener.get();
      opened = store;
    }
    return store;
  }

  void close() {
    if (opened instanceof AutoCloseable closeable) {
      try {
        closeable.close();
      } catch (Exception e) {
        throw new IllegalStateException("The archive's client did not close", e);
      }
    }
  }
}
