package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.cell.CellBounds;
import io.parley.persistence.cell.CellReader;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.Cell;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;

/**
 * Reads ranges of one origin's cells for {@link JpaStore}. A cell is an entry or a named value.
 *
 * <p>Each method returns the cells whose versions are above {@code after} and at most {@code upTo},
 * in version order. It stops after {@code max} cells, or once their weight reaches {@code bytes}.
 * Thread-safe.
 */
final class CellsByVersion {
  private final Reads reads;
  private final Origins origins;
  private final StoredVersions versions;
  private final CellBounds bounds;

  CellsByVersion(Reads reads, Origins origins, StoredVersions versions, CellBounds bounds) {
    this.reads = reads;
    this.origins = origins;
    this.versions = versions;
    this.bounds = bounds;
  }

  List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    List<Cell> cells =
        reads.read(
            "cells",
            em ->
                reader(em, origin, after, upTo)
                    .map(r -> r.cells(upTo, max, bytes))
                    .orElse(List.of()));
    // All cells of the range are gone, as when later writes have replaced them. The bounds
    // remember that, if the range is the end of this origin's cells.
    if (cells.isEmpty()) {
      bounds.emptied(origin, after, upTo);
    }
    return cells;
  }

  List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return reads.read(
        "entries",
        em ->
            reader(em, origin, after, upTo)
                .map(r -> r.entries(upTo, max, bytes))
                .orElse(List.of()));
  }

  List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return reads.read(
        "all cells but entries",
        em ->
            reader(em, origin, after, upTo).map(r -> r.named(upTo, max, bytes)).orElse(List.of()));
  }

  /**
   * Opens a reader; empty for an unknown origin. It throws if the database has lost versions up to
   * {@code upTo}, because their absence would look like replaced cells.
   */
  private Optional<CellReader> reader(EntityManager em, Origin origin, long after, long upTo) {
    versions.require(origin, upTo);
    return origins.entries(em, origin).map(table -> new CellReader(origins, table, after));
  }
}
