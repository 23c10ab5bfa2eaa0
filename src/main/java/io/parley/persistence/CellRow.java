package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A register, a share of a counter, or any other cell but a log entry. */
@Entity
@Table(name = "parley_cell")
class CellRow {
  /** What {@link #cell} needs. */
  static final String COLUMNS = "id, kind, name, stamp, content";

  /** {@link OriginKey} with the version. */
  @Id long id;

  /** The tag of its {@link io.parley.replica.CellKind}. */
  @Column(nullable = false)
  int kind;

  @Column(nullable = false)
  String name;

  @Column(nullable = false)
  long stamp;

  /** The size of the content; null for a tombstone. */
  @Column(name = "size_bytes")
  Integer sizeBytes;

  @Column(nullable = false)
  byte[] content;

  protected CellRow() {}

  /** A row that is read without a persistence context, in the order of {@link #COLUMNS}. */
  CellRow(ResultSet row) throws SQLException {
    id = row.getLong(1);
    kind = row.getInt(2);
    name = row.getString(3);
    stamp = row.getLong(4);
    content = row.getBytes(5);
  }

  CellRow(int originNo, NamedCell cell) {
    id = OriginKey.of(originNo, cell.version());
    kind = cell.kind().tag();
    name = cell.name();
    stamp = cell.timestamp();
    content = cell.content();
    sizeBytes = cell.live() ? content.length : null;
  }

  /**
   * The cell. A damaged row is refused with an {@link IllegalArgumentException}.
   *
   * @param origin the origin that the key refers to
   */
  NamedCell cell(Origin origin) {
    NamedCell cell = CellKinds.read(new Stamp(origin, OriginKey.number(id), stamp), content);
    if (cell.kind().tag() != kind || !cell.name().equals(name)) {
      throw new IllegalArgumentException(
          "row of %s: got kind %d and name \"%s\", want those of its content"
              .formatted(cell, kind, name));
    }
    return cell;
  }
}
