package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.replica.CellKinds;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A register, a share of a counter, or any other cell but a log entry. */
@Entity
@Table(name = "parley_cell")
public class CellRow {
  /** What {@link #cell} needs. */
  public static final String COLUMNS = "id, kind, name, stamp, content, size_bytes, checksum";

  /** {@link OriginKey} with the version. */
  @Id public long id;

  /** The tag of its {@link io.parley.replica.CellKind}. */
  @Column(nullable = false)
  public int kind;

  @Column(nullable = false)
  public String name;

  @Column(nullable = false)
  public long stamp;

  /** The size of the content; null for a tombstone. */
  @Column(name = "size_bytes")
  public Integer sizeBytes;

  @Column(nullable = false)
  public byte[] content;

  /** A {@link CellChecksum}; null if the origin was damaged before there were checksums. */
  public byte @Nullable [] checksum;

  public CellRow() {}

  /** A row that is read without a persistence context, in the order of {@link #COLUMNS}. */
  public CellRow(ResultSet row) throws SQLException {
    id = row.getLong(1);
    kind = row.getInt(2);
    name = row.getString(3);
    stamp = row.getLong(4);
    content = row.getBytes(5);
    sizeBytes = row.getObject(6, Integer.class);
    checksum = row.getBytes(7);
  }

  @SuppressWarnings("this-escape") // JPA forbids a final entity, and all fields are set by then.
  public CellRow(int originNo, NamedCell cell) {
    id = OriginKey.of(originNo, cell.version());
    kind = cell.kind().tag();
    name = cell.name();
    stamp = cell.timestamp();
    content = cell.content();
    sizeBytes = cell.live() ? content.length : null;
    checksum = CellChecksum.of(cell.origin(), this);
  }

  /**
   * The cell. A damaged row is refused with a {@link DamagedException}.
   *
   * @param origin the origin that the key refers to
   */
  public NamedCell cell(Origin origin) {
    return intact(origin).orElseThrow(() -> new DamagedException(damage(origin)));
  }

  /** The cells of these rows. A {@link DamagedException} tells the intact ones from the others. */
  public static List<NamedCell> cells(EntityManager em, Origins origins, List<CellRow> rows) {
    List<NamedCell> cells = new ArrayList<>();
    List<Damage> damage = new ArrayList<>();
    for (CellRow row : rows) {
      Origin origin = origins.origin(em, OriginKey.originNo(row.id));
      row.intact(origin).ifPresentOrElse(cells::add, () -> damage.add(row.damage(origin)));
    }
    if (!damage.isEmpty()) {
      throw new DamagedException(damage, cells);
    }
    return cells;
  }

  public Damage damage(Origin origin) {
    return Damage.cell(origin, OriginKey.number(id));
  }

  /** The cell, unless the row is damaged. */
  public Optional<NamedCell> intact(Origin origin) {
    return Arrays.equals(checksum, CellChecksum.of(origin, this))
        ? unchecked(origin)
        : Optional.empty();
  }

  /** What the row decodes to, if that agrees with its kind and name. It may be damaged. */
  public Optional<NamedCell> unchecked(Origin origin) {
    try {
      return Optional.of(CellKinds.read(new Stamp(origin, OriginKey.number(id), stamp), content))
          .filter(cell -> cell.kind().tag() == kind && cell.name().equals(name));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Whether this damaged row once held the cell: either its checksum or its data has survived. */
  public boolean held(NamedCell cell) {
    CellRow whole = new CellRow(OriginKey.originNo(id), cell);
    return Arrays.equals(checksum, whole.checksum)
        || (stamp == whole.stamp && Arrays.equals(content, whole.content));
  }
}
