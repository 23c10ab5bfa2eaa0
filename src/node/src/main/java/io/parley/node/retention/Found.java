package io.parley.node.retention;

import io.parley.entry.ErasureReach;
import io.parley.replica.Entry;
import io.parley.replica.WriteBatch;
import java.util.function.Consumer;

/**
 * One entry that a search of {@link ErasureTargets} has found, and that is to be erased.
 *
 * @param notes stages the records that must be committed together with the erasure, such as its
 *     {@link ErasureReach}
 * @param isKeylessLine whether it is a statement's line whose key is only in its payload
 * @param event what the search for its versions has found, if it was the requested entry
 */
record Found(Entry header, Consumer<WriteBatch> notes, boolean isKeylessLine, EventVersions event) {
  Found(Entry header, Consumer<WriteBatch> notes) {
    this(header, notes, false, EventVersions.UNCORRECTED);
  }

  /**
   * Returns a copy with the versions that were found of the entry's event. If that search was
   * incomplete, the erasure's commit also asks {@link LateVersions} to finish it in the background.
   */
  Found of(EventVersions versions) {
    Consumer<WriteBatch> all =
        versions.complete() ? notes : notes.andThen(batch -> LateVersions.defer(batch, header));
    return new Found(header, all, isKeylessLine, versions);
  }

  /** Returns a copy whose commit also records which versions of the event go with this entry. */
  Found reaching(ErasureReach reach) {
    return new Found(
        header, notes.andThen(batch -> reach.stage(batch, header)), isKeylessLine, event);
  }
}
