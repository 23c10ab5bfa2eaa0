package io.parley.persistence.schema;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.merkle.SetHash;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.TileRow;
import io.parley.replica.AbortCell;
import io.parley.replica.BarrierCell;
import io.parley.replica.Cell;
import io.parley.replica.CounterCell;
import io.parley.replica.Entry;
import io.parley.replica.HeaderCell;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.RemovalCell;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/**
 * The schema's version 8. It moves entries into {@code parley_entry}, and counters, registers and
 * checkpoints into {@code parley_cell}, whose single key is an {@link OriginKey}. It builds the
 * logs' tiles, and recomputes all hashes, because the hashed form of a cell changed too. Every node
 * computes the same hashes independently.
 *
 * <p>It can run again after any failure. It commits by itself, because on a database whose DDL has
 * no transactions Flyway records success before it commits.
 */
final class CellMigration implements JavaMigration {
  /** Rows that are in memory at once, if they are small. */
  private static final int PAGE = 256;

  /** Bytes of values that are in memory at once, beyond the first one. */
  private static final int PAGE_BYTES = 2 << 20;

  /** Makes a cell of a row. */
  private interface Reader {
    NamedCell cell(ResultSet row, Stamp stamp) throws SQLException;
  }

  @Override
  public MigrationVersion getVersion() {
    return MigrationVersion.fromVersion("8");
  }

  @Override
  public String getDescription() {
    return "one table of cells";
  }

  @Override
  public @Nullable Integer getChecksum() {
    return null;
  }

  @Override
  public boolean canExecuteInTransaction() {
    return true;
  }

  @Override
  public void migrate(Context context) throws SQLException {
    Connection connection = context.getConnection();
    try (var statement = connection.createStatement()) {
      // A failed earlier run may have left rows. The old tables are only dropped by the next
      // migration.
      for (String table : List.of("parley_cell", "parley_entry", "parley_tile")) {
        statement.executeUpdate("delete from " + table);
      }
    }
    record Numbered(int number, Origin origin) {}
    List<Numbered> origins = new ArrayList<>();
    try (var statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("select origin_no, node, incarnation from parley_origin")) {
      while (rows.next()) {
        origins.add(new Numbered(rows.getInt(1), new Origin(rows.getString(2), rows.getLong(3))));
      }
    }
    for (Numbered one : origins) {
      new OfOrigin(connection, one.number(), one.origin()).migrate();
    }
    connection.commit();
  }

  /** Migrates one origin. */
  private static final class OfOrigin {
    private final Connection connection;
    private final int number;
    private final Origin origin;
    private final SetHash.Accumulator hash = SetHash.empty().accumulate();
    private Frontier log = Frontier.empty();

    /** The hashes of the unfinished tile at each level. */
    private final List<List<Hash>> open = new ArrayList<>();

    private long names;
    private long bytes;

    OfOrigin(Connection connection, int number, Origin origin) {
      this.connection = connection;
      this.number = number;
      this.origin = origin;
    }

    void migrate() throws SQLException {
      for (int next = entriesOfAPage(); next > 0; next = entriesOfAPage()) {
        appendEntries(next);
      }
      move(
          PAGE,
          "select version, stamp, name, increments, decrements from parley_counter",
          (row, stamp) ->
              new CounterCell(
                  stamp, row.getString(3), new PnCounter.Share(row.getLong(4), row.getLong(5))));
      move(
          PAGE_BYTES / Limits.MAX_VALUE_BYTES,
          "select version, stamp, name, media_type, content from parley_register",
          (row, stamp) ->
              new RegisterCell(stamp, row.getString(3), row.getString(4), row.getBytes(5)));
      move(
          PAGE,
          "select version, stamp, kind, checkpoint_id, opened, expected, timeout, automatic,"
              + " opening, node, logical_time, size_bytes, root from parley_checkpoint_cell",
          OfOrigin::checkpoint);
      try (PreparedStatement update =
          connection.prepareStatement(
              "update parley_origin set frontier = ?, set_hash = ?, names = ?, used_bytes = ?"
                  + " where origin_no = ?")) {
        update.setBytes(1, log.encode());
        update.setBytes(2, hash.toSetHash().encode());
        update.setLong(3, names);
        update.setLong(4, bytes);
        update.setInt(5, number);
        update.executeUpdate();
      }
    }

    /** How many of the next entries to read at once. */
    private int entriesOfAPage() throws SQLException {
      try (PreparedStatement select =
          connection.prepareStatement(
              "select size_bytes from parley_log_entry"
                  + " where origin_no = ? and seq >= ? and seq < ? order by seq")) {
        select.setInt(1, number);
        select.setLong(2, log.size());
        select.setLong(3, log.size() + PAGE);
        int entries = 0;
        try (ResultSet rows = select.executeQuery()) {
          for (long read = 0; read < PAGE_BYTES && rows.next(); read += rows.getInt(1)) {
            entries++;
          }
        }
        return entries;
      }
    }

    private void appendEntries(int count) throws SQLException {
      List<Hash> leaves = new ArrayList<>();
      try (PreparedStatement select =
              connection.prepareStatement(
                  "select seq, version, stamp, media_type, payload from parley_log_entry"
                      + " where origin_no = ? and seq >= ? and seq < ? order by seq");
          PreparedStatement insert =
              connection.prepareStatement(
                  "insert into parley_entry"
                      + " (id, version, stamp, media_type, size_bytes, salt, digest, payload)"
                      + " values (?, ?, ?, ?, ?, ?, ?, ?)")) {
        select.setInt(1, number);
        select.setLong(2, log.size());
        select.setLong(3, log.size() + count);
        try (ResultSet rows = select.executeQuery()) {
          while (rows.next()) {
            Entry entry =
                new Entry(
                    new Stamp(origin, rows.getLong(2), rows.getLong(3)),
                    rows.getLong(1),
                    rows.getString(4),
                    new byte[0],
                    rows.getBytes(5));
            leaves.add(MerkleTree.leafHash(entry.canonical()));
            count(entry);
            insert.setLong(1, OriginKey.of(number, entry.sequence()));
            insert.setLong(2, entry.version());
            insert.setLong(3, entry.timestamp());
            insert.setString(4, entry.mediaType());
            insert.setInt(5, entry.payload().length);
            insert.setBytes(6, entry.salt());
            insert.setBytes(7, entry.digest().bytes());
            insert.setBytes(8, entry.payload());
            insert.addBatch();
          }
        }
        insert.executeBatch();
      }
      for (int i = 0; i < leaves.size(); i++) {
        addToTile(0, (log.size() + i) / TileRow.WIDTH, leaves.get(i));
      }
      log = log.appendAll(leaves);
    }

    /**
     * Adds a hash to the unfinished tile of a level, whose number is {@code index}. A full tile is
     * inserted, and its root is added to the level above.
     */
    private void addToTile(int level, long index, Hash hash) throws SQLException {
      if (open.size() == level) {
        open.add(new ArrayList<>(TileRow.WIDTH));
      }
      List<Hash> hashes = open.get(level);
      hashes.add(hash);
      if (hashes.size() == TileRow.WIDTH) {
        long id = TileRow.id(number, level, index);
        try (PreparedStatement insert = connection.prepareStatement(TileRow.INSERT)) {
          insert.setLong(1, id);
          insert.setBytes(2, TileRow.encode(id, hashes));
          insert.executeUpdate();
        }
        addToTile(level + 1, index / TileRow.WIDTH, MerkleTree.root(hashes));
        hashes.clear();
      }
    }

    /**
     * Copies this origin's rows of one old table into {@code parley_cell}.
     *
     * @param page how many rows are read at once
     * @param select must begin with the columns of the version and the timestamp
     */
    private void move(int page, String select, Reader reader) throws SQLException {
      long after = 0;
      for (int read = page; read == page; ) {
        read = 0;
        try (PreparedStatement next =
                connection.prepareStatement(
                    select
                        + " where origin_no = ? and version > ? order by version"
                        + " fetch first "
                        + page
                        + " rows only");
            PreparedStatement insert =
                connection.prepareStatement(
                    "insert into parley_cell (id, kind, name, stamp, size_bytes, content)"
                        + " values (?, ?, ?, ?, ?, ?)")) {
          next.setInt(1, number);
          next.setLong(2, after);
          try (ResultSet rows = next.executeQuery()) {
            while (rows.next()) {
              after = rows.getLong(1);
              NamedCell cell = reader.cell(rows, new Stamp(origin, after, rows.getLong(2)));
              add(insert, cell);
              read++;
            }
          }
          insert.executeBatch();
        }
      }
    }

    private void add(PreparedStatement insert, NamedCell cell) throws SQLException {
      CellRow row = new CellRow(number, cell);
      insert.setLong(1, row.id);
      insert.setInt(2, row.kind);
      insert.setString(3, row.name);
      insert.setLong(4, row.stamp);
      insert.setObject(5, row.sizeBytes, Types.INTEGER);
      insert.setBytes(6, row.content);
      insert.addBatch();
      count(cell);
      if (cell.live()) {
        hash.add(cell.canonical());
      }
    }

    private void count(Cell cell) {
      Usage usage = cell.usage();
      names += usage.names();
      bytes += usage.bytes();
    }

    private static NamedCell checkpoint(ResultSet row, Stamp stamp) throws SQLException {
      String id = row.getString(4);
      long opened = row.getLong(5);
      return switch (row.getString(3)) {
        case "barrier" ->
            new BarrierCell(
                stamp,
                id,
                new TreeSet<>(
                    List.of(new String(row.getBytes(6), StandardCharsets.US_ASCII).split("\n"))),
                row.getLong(7),
                row.getInt(8) != 0);
        case "header" ->
            new HeaderCell(
                stamp,
                id,
                opened,
                Hash.parse(row.getString(9)),
                row.getString(10),
                row.getLong(11),
                row.getLong(12),
                Hash.parse(row.getString(13)));
        case "abort" -> new AbortCell(stamp, id, opened);
        case "removal" -> new RemovalCell(stamp, id, opened);
        default ->
            throw new SQLException(
                "kind of a checkpoint's cell: got \""
                    + row.getString(3)
                    + "\", want barrier, header, abort or removal");
      };
    }
  }
}
