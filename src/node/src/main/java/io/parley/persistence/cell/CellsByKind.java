package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.CheckpointCell;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The queries that find named cells by their kind and name. Thread-safe. */
public final class CellsByKind {
  private static final List<Integer> CHECKPOINTS =
      CellKinds.ALL.stream()
          .filter(kind -> CheckpointCell.class.isAssignableFrom(kind.type()))
          .map(CellKind::tag)
          .toList();

  /** The most names in one call of {@link #small}. */
  static final int NAMES_AT_ONCE = 64;

  /** Stops after one row too many, and leaves out the content of a large cell. */
  private static final String SMALL =
      "(select "
          + CellRow.COLUMNS.replace(
              "content",
              "case when size_bytes > " + CellCache.MAX_CELL_BYTES + " then null else content end")
          + " from parley_cell where kind = ? and name = ? order by kind, name, id fetch first "
          + (CellCache.MAX_CELLS + 1)
          + " rows only)";

  /**
   * The result for one name.
   *
   * @param cells null if one is damaged, or if they exceed the limits of the {@link CellCache}
   */
  record Found(@Nullable List<NamedCell> cells, boolean damaged) {}

  private final Origins origins;
  private final Consumer<Damage> suspects;

  /**
   * Creates the queries.
   *
   * @param suspects called with each damaged row that is skipped
   */
  public CellsByKind(Origins origins, Consumer<Damage> suspects) {
    this.origins = origins;
    this.suspects = suspects;
  }

  public <C extends NamedCell> List<C> all(EntityManager em, CellKind<C> kind) {
    List<CellRow> rows =
        Statements.query(
            em,
            "select " + CellRow.COLUMNS + " from parley_cell where kind = ?",
            CellRow::new,
            kind.tag());
    return CellRow.cells(em, origins, rows).stream().map(kind.type()::cast).toList();
  }

  public <C extends NamedCell> List<C> named(EntityManager em, CellKind<C> kind, String name) {
    return named(em, kind, name, 0, Long.MAX_VALUE);
  }

  public <C extends NamedCell> List<C> named(
      EntityManager em, CellKind<C> kind, String name, Origin origin) {
    return origins
        .number(em, origin)
        .map(
            number ->
                named(
                    em,
                    kind,
                    name,
                    OriginKey.of(number, 0),
                    OriginKey.of(number, Limits.MAX_VERSION)))
        .orElse(List.of());
  }

  private <C extends NamedCell> List<C> named(
      EntityManager em, CellKind<C> kind, String name, long from, long to) {
    List<CellRow> rows =
        Statements.query(
            em,
            "select "
                + CellRow.COLUMNS
                + " from parley_cell where kind = ? and name = ? and id >= ? and id <= ? order by id",
            CellRow::new,
            kind.tag(),
            name,
            from,
            to);
    return CellRow.cells(em, origins, rows).stream().map(kind.type()::cast).toList();
  }

  /**
   * The cells of several names, in their order. A union reads them in one round trip, and unlike a
   * list of names it lets H2 use the index.
   */
  List<Found> small(EntityManager em, List<CellKey> keys) {
    List<CellKey> distinct = List.copyOf(new LinkedHashSet<>(keys));
    Map<CellKey, List<CellRow>> rows = new HashMap<>();
    for (int from = 0; from < distinct.size(); ) {
      // Powers of four, so that there are few statements to prepare.
      int count = distinct.size() - from >= 16 ? 16 : distinct.size() - from >= 4 ? 4 : 1;
      List<CellKey> some = distinct.subList(from, from + count);
      for (CellRow row : rows(em, some)) {
        for (CellKey key : some) {
          if (key.kind().tag() == row.kind && key.name().equals(row.name)) {
            rows.computeIfAbsent(key, same -> new ArrayList<>()).add(row);
          }
        }
      }
      from += count;
    }
    return keys.stream().map(key -> found(em, rows.getOrDefault(key, List.of()))).toList();
  }

  private static List<CellRow> rows(EntityManager em, List<CellKey> keys) {
    Object[] parameters = new Object[2 * keys.size()];
    for (int i = 0; i < keys.size(); i++) {
      parameters[2 * i] = keys.get(i).kind().tag();
      parameters[2 * i + 1] = keys.get(i).name();
    }
    String union = SMALL + (" union all " + SMALL).repeat(keys.size() - 1);
    return Statements.query(em, union, CellRow::new, parameters);
  }

  private Found found(EntityManager em, List<CellRow> rows) {
    if (rows.size() > CellCache.MAX_CELLS || rows.stream().anyMatch(row -> row.content == null)) {
      return new Found(null, false);
    }
    try {
      return new Found(CellRow.cells(em, origins, rows), false);
    } catch (DamagedException e) {
      return new Found(null, true);
    }
  }

  /** The intact cells of all checkpoints. */
  public List<CheckpointCell> checkpoints(EntityManager em) {
    return em
        .createQuery("select c from CellRow c where c.kind in :kinds", CellRow.class)
        .setParameter("kinds", CHECKPOINTS)
        .getResultList()
        .stream()
        .flatMap(row -> intact(em, row).stream())
        .map(CheckpointCell.class::cast)
        .toList();
  }

  /**
   * Decodes a row, or reports it as damaged. The node starts without a damaged cell, and loads it
   * after the repair.
   */
  private Optional<NamedCell> intact(EntityManager em, CellRow row) {
    Origin origin = origins.origin(em, OriginKey.originNo(row.id));
    Optional<NamedCell> cell = row.intact(origin);
    if (cell.isEmpty()) {
      suspects.accept(row.damage(origin));
    }
    return cell;
  }
}
