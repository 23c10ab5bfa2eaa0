package io.parley.app.threshold.service;

import io.parley.merkle.Hash;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ErasureCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells when a key was last erased in all streams, or in the stream of a view's notices. */
final class ErasedKeys {
  private final Map<Hash, List<ErasureCell>> byTarget;

  ErasedKeys(List<ErasureCell> erasures) {
    this.byTarget =
        erasures.stream()
            .filter(ErasedKeys::isOfKey)
            .collect(Collectors.groupingBy(ErasureCell::target));
  }

  /** The erasures that may be of this key, including staged ones. */
  static ErasedKeys in(WriteBatch batch, @Nullable String key) {
    return new ErasedKeys(
        key == null
            ? List.of()
            : batch.named(
                ErasureCell.KIND,
                ErasureCell.nameOf(new EntryAttributes(key, null, null).partition())));
  }

  /** Whether an erasure is of a key in this cluster. A site's covers only that site's entries. */
  static boolean isOfKey(ErasureCell erasure) {
    return erasure.entry() == null && erasure.scope() == null;
  }

  /** The time of the key's last erasure that concerns this view; 0 if it was never erased. */
  long time(String view, @Nullable String key) {
    if (key == null || byTarget.isEmpty()) {
      return 0;
    }
    return byTarget.getOrDefault(ErasureCell.hashOf(key), List.of()).stream()
        .filter(
            one -> one.stream() == null || StatementStreams.ofNotices(view).equals(one.stream()))
        .mapToLong(one -> one.absence().time())
        .max()
        .orElse(0);
  }

  /** Whether the threshold's key was erased after the threshold was set. */
  boolean covers(Threshold threshold) {
    return threshold.defined() < time(threshold.view(), threshold.key());
  }
}
