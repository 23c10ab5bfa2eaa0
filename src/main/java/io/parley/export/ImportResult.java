package io.parley.export;

import io.parley.crdt.VersionVector;

/**
 * What an import has changed.
 *
 * @param entries that were new here, as are the cells and states
 * @param skipped entries and cells whose versions were here already
 * @param removed values that the exporting node had deleted
 * @param unsignedEntries new entries that no head by their writer's key covered
 * @param version of this node afterwards
 */
public record ImportResult(
    ExportSummary file,
    long entries,
    long cells,
    long states,
    long skipped,
    long removed,
    long unsignedEntries,
    VersionVector version) {}
