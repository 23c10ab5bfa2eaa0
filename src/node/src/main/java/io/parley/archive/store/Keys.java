package io.parley.archive.store;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the keys and sizes of objects, by the same rules for folders and for S3. */
final class Keys {
  private static final Pattern SEGMENT = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._~-]{1,255}");

  /** S3 allows 1,024 bytes, of which the archive's prefix may take the rest. */
  static final int MAX_LENGTH = 768;

  private Keys() {}

  static boolean isValid(String key) {
    return key.length() <= MAX_LENGTH
        && Stream.of(key.split("/", -1)).allMatch(SEGMENT.asMatchPredicate());
  }

  static String require(String key) {
    if (!isValid(key)) {
      throw new IllegalArgumentException(
          "key: got \"" + key + "\", want A-Z a-z 0-9 . _ - ~ between slashes");
    }
    return key;
  }

  static void requirePrefix(String prefix) {
    if (!prefix.isEmpty()
        && !(prefix.endsWith("/") && isValid(prefix.substring(0, prefix.length() - 1)))) {
      throw new IllegalArgumentException("prefix: got \"" + prefix + "\", want a key and a slash");
    }
  }

  static void requireWritable(String key, byte[] bytes) {
    if (bytes.length > ObjectStore.MAX_BYTES) {
      throw new IllegalArgumentException(
          "%s: got %s bytes, want at most %s".formatted(key, bytes.length, ObjectStore.MAX_BYTES));
    }
  }

  static ArchiveException tooLarge(ObjectStore store, String key) {
    return new ArchiveException(
        ArchiveException.Kind.DAMAGED,
        store.name(),
        "%s is larger than %s MiB".formatted(key, ObjectStore.MAX_BYTES >> 20),
        null);
  }
}
