package io.parley.persistence.view;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Statements;
import io.parley.view.rows.Key;
import io.parley.view.rows.RowChanges;
import io.parley.view.rows.SortedRows;
import io.parley.view.rows.SortedRows.Row;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** The rows of all views, in the table {@code parley_view_row}. */
public final class StoredViewRows implements SortedRows {
  /** H2 compares each row that it finds with the whole list. */
  private static final int KEYS_IN_A_QUERY = 128;

  private final Reads reads;

  public StoredViewRows(Reads reads) {
    this.reads = reads.withoutEntries();
  }

  @Override
  public List<Row> range(Key from, Key to, int max) {
    return reads.read(
        "the rows of a view",
        em ->
            Statements.query(
                em,
                "select id, content from parley_view_row where id >= ? and id < ?"
                    + " order by id fetch first ? rows only",
                StoredViewRows::row,
                from.bytes(),
                to.bytes(),
                max));
  }

  @Override
  public List<Row> get(Collection<Key> keys) {
    if (keys.isEmpty()) {
      return List.of();
    }
    byte[][] ids = keys.stream().sorted().map(Key::bytes).toArray(byte[][]::new);
    return reads.read(
        "the rows of a view",
        em -> {
          List<Row> rows = new ArrayList<>();
          for (int at = 0; at < ids.length; at += KEYS_IN_A_QUERY) {
            Object some = Arrays.copyOfRange(ids, at, Math.min(ids.length, at + KEYS_IN_A_QUERY));
            rows.addAll(
                Statements.query(
                    em,
                    "select id, content from parley_view_row where id = any(?)",
                    StoredViewRows::row,
                    some));
          }
          return rows;
        });
  }

  private static Row row(ResultSet row) throws SQLException {
    return new Row(new Key(row.getBytes(1)), row.getBytes(2));
  }

  @Override
  public long rewrites() {
    return reads.read("the number of rewrites", StoredViewRows::rewrites);
  }

  private static long rewrites(EntityManager em) {
    return SettingRow.content(em, SettingRow.REWRITES).map(Long::parseLong).orElse(0L);
  }

  /** Call it in the transaction that removes or moves the end of a log. */
  public static void rewritten(EntityManager em) {
    em.merge(new SettingRow(SettingRow.REWRITES, Long.toString(rewrites(em) + 1)));
    em.flush();
  }

  /** Applies a commit's changes. */
  public static void write(EntityManager em, RowChanges changes) {
    Statements.updateEach(
        em,
        "delete from parley_view_row where id = ?",
        changes.deleted(),
        key -> new Object[] {key.bytes()});
    Statements.updateEach(
        em,
        "update parley_view_row set content = ? where id = ?",
        changes.updated(),
        row -> new Object[] {row.content(), row.key().bytes()});
    Statements.updateEach(
        em,
        "insert into parley_view_row (id, content) values (?, ?)",
        changes.inserted(),
        row -> new Object[] {row.key().bytes(), row.content()});
  }
}
