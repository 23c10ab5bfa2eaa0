package io.parley.bench;

import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import io.parley.replica.OriginState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the minimum for appends with plain JDBC: the entry rows in one batch, and the new state of
 * their origin. A restart needs that state.
 */
final class JdbcAppend implements AutoCloseable {
  private static final int ORIGIN = 1;

  private final Connection connection;
  private final PreparedStatement insert;
  private final PreparedStatement update;
  private Frontier log = Frontier.EMPTY;

  JdbcAppend(Connection connection, OriginState origin) throws SQLException {
    this.connection = connection;
    connection.setAutoCommit(false);
    try (PreparedStatement first =
        connection.prepareStatement(
            "insert into parley_origin"
                + " (origin_no, node, incarnation, version, stamp, frontier, set_hash)"
                + " values (?, ?, ?, 0, 0, ?, ?)")) {
      first.setInt(1, ORIGIN);
      first.setString(2, origin.origin().node());
      first.setLong(3, origin.origin().incarnation());
      first.setBytes(4, origin.log().encode());
      first.setBytes(5, origin.cells().encode());
      first.executeUpdate();
    }
    connection.commit();
    insert =
        connection.prepareStatement(
            "insert into parley_entry"
                + " (id, version, stamp, media_type, size_bytes, salt, digest, payload)"
                + " values (?, ?, ?, ?, ?, ?, ?, ?)");
    update =
        connection.prepareStatement(
            "update parley_origin set version = ?, stamp = ?, frontier = ? where origin_no = ?");
  }

  /** Also calculates what {@link #write} is given: each entry's hashes, and the log's tree. */
  void hashAndWrite(Changes changes) throws SQLException {
    List<Hash> leaves = new ArrayList<>();
    for (Entry e : changes.entries()) {
      leaves.add(new Entry(e.stamp(), e.sequence(), e.mediaType(), e.salt(), e.payload()).leaf());
    }
    log = log.appendAll(leaves);
    write(changes);
  }

  void write(Changes changes) throws SQLException {
    for (Entry entry : changes.entries()) {
      insert.setLong(1, (long) ORIGIN << Limits.VERSION_BITS | entry.sequence());
      insert.setLong(2, entry.version());
      insert.setLong(3, entry.timestamp());
      insert.setString(4, entry.mediaType());
      insert.setInt(5, entry.payload().length);
      insert.setBytes(6, entry.salt());
      insert.setBytes(7, entry.digest().bytes());
      insert.setBytes(8, entry.payload());
      insert.addBatch();
    }
    insert.executeBatch();
    for (OriginState origin : changes.origins()) {
      update.setLong(1, origin.version());
      update.setLong(2, origin.timestamp());
      update.setBytes(3, origin.log().encode());
      update.setInt(4, ORIGIN);
      update.executeUpdate();
    }
    connection.commit();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
