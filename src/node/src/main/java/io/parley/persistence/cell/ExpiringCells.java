package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKinds;
import io.parley.replica.Damage;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Finds expired values and tombstones. The table {@code parley_expiry} indexes the expiry times;
 * its foreign key deletes a row with its cell. Damaged rows are skipped, so they block no others.
 */
public final class ExpiringCells {
  /** Selects the next page of expired cells with their sizes, after a given expiry time and id. */
  private static final String DUE =
      "select e.id, e.expires, (select c.size_bytes from parley_cell c where c.id = e.id)"
          + " from parley_expiry e where e.expires >= ? and e.expires <= ?"
          + " and (e.expires > ? or e.id > ?) order by e.expires, e.id fetch first ? rows only";

  private static final String CELLS = "select " + CellRow.COLUMNS + " from parley_cell where ";
  private static final int MAX_KEYS = 256;

  private record Due(long id, long expires, int bytes) {}

  private final EntityManager em;
  private final Origins origins;
  private final Consumer<Damage> suspects;

  public ExpiringCells(EntityManager em, Origins origins, Consumer<Damage> suspects) {
    this.em = em;
    this.origins = origins;
    this.suspects = suspects;
  }

  /** Indexes new cells, after they were persisted. */
  public static void insert(
      EntityManager em, List<NamedCell> cells, ToIntFunction<Origin> originNo) {
    List<Object[]> rows = new ArrayList<>();
    for (NamedCell cell : cells) {
      long expires = CellKinds.traits(cell.kind()).expires(cell);
      if (expires > 0) {
        rows.add(new Object[] {id(cell, originNo), expires});
      }
    }
    if (!rows.isEmpty()) {
      em.flush();
      Statements.updateEach(
          em, "insert into parley_expiry (id, expires) values (?, ?)", rows, row -> row);
    }
  }

  /** As {@link #insert}, for cells that may be indexed already. */
  public static void replace(
      EntityManager em, List<NamedCell> cells, ToIntFunction<Origin> originNo) {
    Statements.updateEach(
        em,
        "delete from parley_expiry where id = ?",
        cells,
        cell -> new Object[] {id(cell, originNo)});
    insert(em, cells, originNo);
  }

  private static long id(NamedCell cell, ToIntFunction<Origin> originNo) {
    return OriginKey.of(originNo.applyAsInt(cell.origin()), cell.version());
  }

  /** As {@link io.parley.replica.Store#expiredCells}. Takes those that expired first. */
  public List<NamedCell> expired(long time, int max) {
    List<NamedCell> found = new ArrayList<>();
    long room = Limits.MAX_REPLACED_BYTES;
    // A position before all rows. Each page continues after the last, which passes damaged rows
    // too.
    Due last = new Due(0, Long.MIN_VALUE, 0);
    while (found.size() < max && room > 0) {
      List<Due> due = within(due(last, time, Math.min(MAX_KEYS, max - found.size())), room);
      if (due.isEmpty()) {
        break;
      }
      for (NamedCell cell : intact(rows(due))) {
        if (CellKinds.traits(cell.kind()).isExpired(cell, time)) {
          found.add(cell);
          room -= cell.weight();
        }
      }
      last = due.get(due.size() - 1);
    }
    return found;
  }

  private List<Due> due(Due after, long time, int max) {
    return Statements.query(
        em,
        DUE,
        row -> new Due(row.getLong(1), row.getLong(2), row.getInt(3)),
        after.expires(),
        time,
        after.expires(),
        after.id(),
        max);
  }

  /**
   * Takes the first cells until their sizes reach {@code bytes}, and rounds their number down to a
   * power of two, so that there are few statements to prepare.
   */
  private static List<Due> within(List<Due> due, long bytes) {
    int count = 0;
    for (long sum = 0; count < due.size() && sum < bytes; count++) {
      sum += due.get(count).bytes();
    }
    return due.subList(0, Integer.highestOneBit(count));
  }

  private List<CellRow> rows(List<Due> due) {
    return Statements.query(
        em,
        CELLS + "id in (?" + ", ?".repeat(due.size() - 1) + ") order by id",
        CellRow::new,
        due.stream().map(Due::id).toArray());
  }

  /** As {@link io.parley.replica.Store#tombstones}. Scans the live cells between them too. */
  public List<NamedCell> tombstones(Origin origin, long after, long upTo, int max) {
    return origins
        .number(em, origin)
        .map(number -> tombstones(OriginKey.of(number, after), OriginKey.of(number, upTo), max))
        .orElse(List.of());
  }

  private List<NamedCell> tombstones(long afterId, long lastId, int max) {
    List<NamedCell> found = new ArrayList<>();
    for (long from = afterId; from < lastId && found.size() < max; ) {
      int asked = max - found.size();
      List<CellRow> rows =
          Statements.query(
              em,
              CELLS
                  + "id > ? and id <= ? and size_bytes is null order by id fetch first ? rows only",
              CellRow::new,
              from,
              lastId,
              asked);
      found.addAll(intact(rows));
      from = rows.size() < asked ? lastId : rows.get(asked - 1).id;
    }
    return found;
  }

  private List<NamedCell> intact(List<CellRow> rows) {
    List<NamedCell> cells = new ArrayList<>();
    for (CellRow row : rows) {
      Origin origin = origins.origin(em, OriginKey.originNo(row.id));
      row.intact(origin).ifPresentOrElse(cells::add, () -> suspects.accept(row.damage(origin)));
    }
    return cells;
  }
}
