package io.parley.archive;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The storage behind an archive: a folder or an S3 bucket. Keys are paths of {@code A-Z a-z 0-9 . _
 * - ~} between slashes. A write is atomic, durable when it returns, and visible to the next read.
 * Thread-safe. Every method throws an {@link ArchiveException} on failure, after which a write may
 * or may not have happened.
 */
public interface ObjectStore {
  /** No object is larger, and a larger one is refused before it is read. */
  int MAX_BYTES = 8 << 20;

  /** An object, whose tag changes with the content, like an ETag. */
  record Stored(byte[] bytes, String tag) {}

  /** Returns the store's URL or path for messages, without credentials. */
  String name();

  /** Throws if the store does not exist or refuses the credentials. */
  void check();

  /** Reads an object. The result is empty only if the store exists and lacks the key. */
  Optional<Stored> get(String key);

  /**
   * Writes an object if a condition holds. If the result is false, read the object again: the first
   * attempt of a retried request may have succeeded, and so failed the retry's condition.
   *
   * @param tag that the object must still have; null if it must not exist
   */
  boolean put(String key, byte[] bytes, @Nullable String tag);

  /** Deleting a missing object is no error. */
  void delete(String key);

  /**
   * The first keys at any depth below a prefix, ascending. Fewer than {@code max} only at the end.
   * Some stores sort a folder by its name without the slash, so do not list across streams.
   *
   * @param prefix empty, or ending with a slash
   * @param after exclusive; any text
   */
  List<String> list(String prefix, String after, int max);

  /** Waits for another thread's request, under the same limits as for a request of this thread. */
  default <T> T await(CompletableFuture<T> request) {
    return Transfers.join(request);
  }
}
