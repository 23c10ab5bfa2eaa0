package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.CheckpointCell;
import io.parley.replica.Damage;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The queries that find named cells by their kind and name. Thread-safe. */
public final class CellsByKind {
  private static final List<Integer> CHECKPOINTS =
      CellKinds.ALL.stream()
          .filter(kind -> CheckpointCell.class.isAssignableFrom(kind.type()))
          .map(CellKind::tag)
          .toList();

  private final Origins origins;
  private final Consumer<Damage> suspects;

  /**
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

  /** The node starts without a damaged cell, and loads it after its repair. */
  private Optional<NamedCell> intact(EntityManager em, CellRow row) {
    Origin origin = origins.origin(em, OriginKey.originNo(row.id));
    Optional<NamedCell> cell = row.intact(origin);
    if (cell.isEmpty()) {
      suspects.accept(row.damage(origin));
    }
    return cell;
  }
}
