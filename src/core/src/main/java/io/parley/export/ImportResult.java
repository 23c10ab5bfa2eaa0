package io.parley.export;

import io.parley.crdt.VersionVector;
import java.util.Map;
import java.util.Set;

/**
 * What an import has changed.
 *
 * @param entries the number of entries that were new here; cells and states count likewise
 * @param skipped entries and cells whose versions were here already
 * @param removed values that the exporting node had deleted
 * @param unsignedEntries new entries that no head by their writer's key covered
 * @param version this node's version vector after the import
 * @param skippedErasures for each locked stream (one that forbids erasure), the number of erasures
 *     that were not applied to it
 * @param skippedPolicies the locked streams that kept their policy in place of a stricter one
 */
public record ImportResult(
    ExportSummary file,
    long entries,
    long cells,
    long states,
    long skipped,
    long removed,
    long unsignedEntries,
    VersionVector version,
    Map<String, Long> skippedErasures,
    Set<String> skippedPolicies) {

  /** The result of an import that has met no locked stream. */
  public ImportResult(
      ExportSummary file,
      long entries,
      long cells,
      long states,
      long skipped,
      long removed,
      long unsignedEntries,
      VersionVector version) {
    this(
        file,
        entries,
        cells,
        states,
        skipped,
        removed,
        unsignedEntries,
        version,
        Map.of(),
        Set.of());
  }
}
