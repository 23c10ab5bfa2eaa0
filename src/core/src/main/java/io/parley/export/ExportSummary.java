package io.parley.export;

import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;

/**
 * What a whole file contains.
 *
 * @param node the id of the node that exported the file
 * @param version the last version of each origin that the file reaches
 * @param cells the number of values other than entries
 * @param missingStates states whose bytes that node did not have
 * @param archivedEntries the number of entries that its cluster has archived; their bodies may be
 *     only in the archive
 */
public record ExportSummary(
    String node,
    VersionVector version,
    long bytes,
    long entries,
    long cells,
    long states,
    long missingStates,
    long archivedEntries) {
  /** The cursor for an export that continues this one. */
  public String cursor() {
    return CursorText.encode(version);
  }
}
