package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A log entry; it changes only when it is repaired or restamped. */
@Entity
@Table(name = "parley_entry")
class EntryRow {
  private static final String HEADER = "select id, version, stamp, media_type, size_bytes, digest";
  private static final String RANGE = " from parley_entry where id >= ? and id < ? order by id";

  /** {@link OriginKey} with the sequence. */
  @Id long id;

  @Column(nullable = false)
  long version;

  @Column(nullable = false)
  long stamp;

  @Column(name = "media_type", nullable = false)
  String mediaType;

  @Column(name = "size_bytes", nullable = false)
  int sizeBytes;

  @Column(nullable = false)
  byte[] salt;

  /** The {@link Entry#digest}, which would keep the entry provable if its payload were erased. */
  @Column(nullable = false)
  byte[] digest;

  @Column(nullable = false)
  byte[] payload;

  protected EntryRow() {}

  /** The rows of sequences in [{@code from}, {@code to}), without salts and payloads. */
  static List<EntryRow> headers(EntityManager em, int originNo, long from, long to) {
    return Statements.query(
        em,
        HEADER + RANGE,
        EntryRow::header,
        OriginKey.of(originNo, from),
        OriginKey.of(originNo, to));
  }

  /** Whole rows. Plain SQL, because a node that catches up reads millions of them from its peer. */
  static List<EntryRow> range(EntityManager em, int originNo, long from, long to) {
    return Statements.query(
        em,
        HEADER + ", salt, payload" + RANGE,
        columns -> {
          EntryRow row = header(columns);
          row.salt = columns.getBytes(7);
          row.payload = columns.getBytes(8);
          return row;
        },
        OriginKey.of(originNo, from),
        OriginKey.of(originNo, to));
  }

  private static EntryRow header(ResultSet columns) throws SQLException {
    EntryRow row = new EntryRow();
    row.id = columns.getLong(1);
    row.version = columns.getLong(2);
    row.stamp = columns.getLong(3);
    row.mediaType = columns.getString(4);
    row.sizeBytes = columns.getInt(5);
    row.digest = columns.getBytes(6);
    return row;
  }

  long sequence() {
    return OriginKey.number(id);
  }

  /** The leaf that the columns other than salt and payload give. */
  Hash leaf(Origin origin) {
    try {
      return MerkleTree.leafHash(
          Entry.canonical(
              new Stamp(origin, version, stamp),
              sequence(),
              mediaType,
              sizeBytes,
              Hash.of(digest)));
    } catch (IllegalArgumentException e) {
      return LogTree.UNKNOWN;
    }
  }

  /** The entry, if the columns agree with each other. {@link LogTree} checks the rest. */
  Optional<Entry> unchecked(Origin origin) {
    try {
      return Optional.of(
              new Entry(new Stamp(origin, version, stamp), sequence(), mediaType, salt, payload))
          .filter(
              entry ->
                  sizeBytes == payload.length && Arrays.equals(digest, entry.digest().bytes()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
