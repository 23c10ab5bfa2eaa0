package io.parley.persistence.query;

import io.parley.persistence.cell.CollectionSizes;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.ElementCell;
import jakarta.persistence.EntityManager;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the elements of sets and maps by the names of their cells. It reads no values. A name has
 * one row for each origin that has written it. A row is <b>live</b> if it has a value, and then its
 * {@code size_bytes} is not null. Thread-safe.
 *
 * <p>The kind is part of each statement's text, because PostgreSQL could not use its partial index
 * for a parameter.
 */
public final class ElementNames {
  /** The rows that one query reads beyond the wanted names, for rivals and tombstones. */
  private static final int SPARE_ROWS = 64;

  /** The most tombstones that a page skips. Bounds its time. */
  private static final int MAX_SKIPPED = 4096;

  private record Row(String name, boolean live) {}

  private final Reads reads;
  private final NameOrder order;

  private final CollectionSizes sizes;

  ElementNames(Reads reads, NameOrder order, CollectionSizes sizes) {
    this.sizes = sizes;
    this.reads = reads;
    this.order = order;
  }

  /**
   * The names with a prefix that have a live cell, which may have expired.
   *
   * @param after a name, exclusive; empty: from the beginning
   * @param max at least 1; there are fewer, or none, where very many were removed
   */
  public NamedPage<String> live(CellKind<?> kind, String prefix, String after, int max) {
    return reads.read("elements", em -> live(em, kind, prefix, after, max));
  }

  private NamedPage<String> live(
      EntityManager em, CellKind<?> kind, String prefix, String after, int max) {
    Set<String> names = new LinkedHashSet<>();
    String from = after;
    int rowsPerQuery = max + SPARE_ROWS;
    for (int read = 0; read < MAX_SKIPPED + max; read += rowsPerQuery) {
      List<Row> rows = rows(em, kind, prefix, from, rowsPerQuery);
      boolean full = rows.size() == rowsPerQuery;
      String last = full ? rows.get(rowsPerQuery - 1).name() : "";
      // The next query begins after the last name, and so skips any further rows of it, which may
      // be live. That name is therefore included, and the caller finds out whether it has a value.
      rows.stream()
          .filter(row -> row.live() || row.name().equals(last))
          .forEach(row -> names.add(row.name()));
      if (!full || names.size() > max) {
        return NamedPage.first(max, List.copyOf(names), name -> name);
      }
      from = last;
    }
    return new NamedPage<>(List.copyOf(names), Optional.of(from));
  }

  private List<Row> rows(EntityManager em, CellKind<?> kind, String prefix, String after, int max) {
    return Statements.query(
        em,
        "select name, size_bytes%s order by kind, %s fetch first ? rows only"
            .formatted(range(em, kind, prefix, after), order.inByteOrder(em)),
        row -> new Row(row.getString(1), row.getObject(2) != null),
        start(prefix, after),
        order.end(em, prefix),
        max);
  }

  /**
   * As {@link CollectionSizes#count}.
   *
   * @param now in microseconds since the epoch
   */
  public long count(CellKind<?> kind, String prefix, Predicate<String> wanted, long now) {
    String what = "the number of elements";
    return sizes.count(
        new CellKey(kind, prefix),
        wanted,
        now,
        new CollectionSizes.Table() {
          @Override
          public Comparator<String> order() {
            return reads.withoutFlush().read(what, order::comparator);
          }

          @Override
          public void read(Consumer<Function<String, List<CollectionSizes.Row>>> work) {
            reads.read(
                what,
                em -> {
                  work.accept(after -> values(em, kind, prefix, after, now));
                  return true;
                });
          }
        });
  }

  private List<CollectionSizes.Row> values(
      EntityManager em, CellKind<?> kind, String prefix, String after, long now) {
    return Statements.query(
        em,
        """
        select name, (select e.expires from parley_expiry e where e.id = parley_cell.id)%s
          and size_bytes is not null and not exists
          (select 1 from parley_expiry e where e.id = parley_cell.id and e.expires <= ?)
        order by kind, %s fetch first ? rows only"""
            .formatted(range(em, kind, prefix, after), order.inByteOrder(em)),
        row ->
            new CollectionSizes.Row(
                row.getString(1),
                Objects.requireNonNullElse(row.getObject(2, Long.class), Long.MAX_VALUE)),
        start(prefix, after),
        order.end(em, prefix),
        now,
        CollectionSizes.ROWS);
  }

  /**
   * The names of maps' entries that have several live cells. It may read the whole range.
   *
   * @param after a name, exclusive; empty: from the beginning
   */
  public NamedPage<String> contested(String prefix, String after, int max) {
    return reads.read(
        "entries with rivals",
        em ->
            NamedPage.first(
                max,
                Statements.query(
                    em,
                    contested(em, prefix, after)
                        + " order by kind, %s fetch first ? rows only"
                            .formatted(order.inByteOrder(em)),
                    row -> row.getString(1),
                    start(prefix, after),
                    order.end(em, prefix),
                    max + 1),
                name -> name));
  }

  /** How many names {@link #contested} has in all maps. */
  public long countContested() {
    return reads.read(
        "the number of entries with rivals",
        em ->
            Statements.query(
                    em,
                    "select count(*) from (%s) t".formatted(contested(em, "", "")),
                    row -> row.getLong(1),
                    "",
                    order.end(em, ""))
                .get(0));
  }

  private String contested(EntityManager em, String prefix, String after) {
    return "select %1$s%2$s group by kind, %1$s having count(size_bytes) > 1"
        .formatted(order.inByteOrder(em), range(em, ElementCell.MAP, prefix, after));
  }

  /**
   * Builds the condition for a range of names. It has a single lower bound, because with two H2
   * would scan from the wrong one.
   */
  private String range(EntityManager em, CellKind<?> kind, String prefix, String after) {
    return " from parley_cell where kind = %d and %2$s %3$s ? and %2$s < ?"
        .formatted(kind.tag(), order.inByteOrder(em), after.startsWith(prefix) ? ">" : ">=");
  }

  private static String start(String prefix, String after) {
    return after.startsWith(prefix) ? after : prefix;
  }
}
