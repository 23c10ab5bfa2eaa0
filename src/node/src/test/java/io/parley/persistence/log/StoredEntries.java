package io.parley.persistence.log;

import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.transaction.Statements;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;

/** Inspects and damages entries behind the store's back, whether they are rows or in blocks. */
public final class StoredEntries {
  public static final int BLOCK = EntryBlock.WIDTH;

  private StoredEntries() {}

  /** The length of each entry's payload or absence, in no order. */
  public static List<Integer> sizes(Connection connection) throws SQLException {
    List<Integer> sizes = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      try (ResultSet row =
          statement.executeQuery("select octet_length(payload) from parley_entry")) {
        while (row.next()) {
          sizes.add(row.getInt(1));
        }
      }
      try (ResultSet row =
          statement.executeQuery("select id, headers, bodies from parley_entry_block")) {
        while (row.next()) {
          unpack(row).forEach(entry -> sizes.add(entry.payload.length));
        }
      }
    }
    return sizes;
  }

  private static List<EntryRow> unpack(ResultSet block) throws SQLException {
    return EntryBlock.unpack(
        block.getLong(1), block.getBytes(2), block.getBytes(3), EntryBlock.ALL);
  }

  /** Makes a row of every entry, as earlier releases stored them. */
  public static void unpackAll(Database database) {
    try (Connection connection = database.connection()) {
      unpackAll(connection);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  public static void unpackAll(Connection connection) throws SQLException {
    unpack(connection, "");
  }

  /** Returns whether there was a block. */
  private static boolean unpack(Connection connection, String where) throws SQLException {
    String blocks = " from parley_entry_block" + where;
    try (Statement statement = connection.createStatement();
        ResultSet block = statement.executeQuery("select id, headers, bodies" + blocks)) {
      while (block.next()) {
        for (EntryRow row : unpack(block)) {
          Statements.update(
              connection,
              "insert into parley_entry (id, version, stamp, media_type, size_bytes, salt, digest, payload)"
                  + " values (?, ?, ?, ?, ?, ?, ?, ?)",
              row.id,
              row.version,
              row.stamp,
              row.mediaType,
              row.sizeBytes,
              row.prefix,
              row.insertable().digest,
              row.payload);
        }
      }
    }
    return Statements.update(connection, "delete" + blocks) > 0;
  }

  /**
   * Changes an entry of the first origin. An entry of a block goes back into it, with a valid
   * checksum, unless a block cannot express the damage.
   *
   * @param change assignments to columns of {@code parley_entry}, which also has the entry's
   *     neighbours meanwhile; if it is empty, the entry is deleted
   */
  public static void damage(Database database, long sequence, String change) {
    long id = OriginKey.of(1, sequence);
    long block = EntryBlock.idOf(id);
    String sql =
        change.isEmpty() ? "delete from parley_entry" : "update parley_entry set " + change;
    new LocalTransactions(database.factory())
        .run(
            em -> {
              boolean packed =
                  em.unwrap(Session.class)
                      .doReturningWork(connection -> unpack(connection, " where id = " + block));
              if (Statements.update(em, sql + " where id = ?", id) != 1) {
                throw new AssertionError("There is no entry " + sequence);
              }
              if (packed) {
                pack(em, block);
              }
            });
  }

  private static void pack(EntityManager em, long block) {
    List<EntryRow> rows =
        EntryQuery.WHOLE.range(em, block, block + BLOCK).stream()
            .filter(EntryBlock::takes)
            .toList();
    Statements.updateEach(
        em, "delete from parley_entry where id = ?", rows, row -> new Object[] {row.id});
    Statements.insert(em, List.of(EntryBlock.pack(rows)));
  }
}
