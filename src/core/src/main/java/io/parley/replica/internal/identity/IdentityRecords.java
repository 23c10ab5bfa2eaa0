package io.parley.replica.internal.identity;

import io.parley.crdt.VersionVector;
import java.util.List;
import java.util.UUID;

/**
 * Stages, in one batch, the records with which identities outlive their entries (I15).
 *
 * @param <E> the type of an entry's summary
 */
public interface IdentityRecords<E> {
  /** Lists the identities of a block, if they are still needed. */
  void remember(List<E> block, VersionVector stable, long now);

  /** The names of the first {@code max} lists after this one that may be too old to be needed. */
  List<String> due(String after, long now, int max);

  /** Deletes a list unless it is still needed, and returns whether it did. */
  boolean forget(String block, VersionVector stable, long now);

  /**
   * Replicates a page of a source's numbers, unless a record has them. Returns where the next page
   * begins, or 0 after the last.
   */
  long share(UUID source, long from);
}
