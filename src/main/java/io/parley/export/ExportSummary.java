package io.parley.export;

import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;

/**
 * What a whole file contains.
 *
 * @param node that exported it
 * @param version up to which it reaches
 * @param cells other than entries
 * @param missingStates states whose bytes that node did not have
 * @param archivedEntries of that node's cluster; their bodies may be only in the archive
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
