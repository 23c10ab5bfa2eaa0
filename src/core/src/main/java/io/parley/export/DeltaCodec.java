package io.parley.export;

import static io.parley.export.RecordReader.ITEM;
import static io.parley.export.RecordReader.bytes;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.FieldReader;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import java.util.List;

/**
 * Encodes a {@link Delta}, the writes of one origin in a range of versions, for an export file. It
 * writes one record for the delta, followed by one for each of its cells.
 */
final class DeltaCodec {
  private DeltaCodec() {}

  static void write(Delta delta, RecordWriter out) {
    LogHead head = delta.head();
    LogStart start = delta.start();
    Stamp purged = delta.purged();
    out.add(
        new CanonicalWriter(ITEM)
            .text(delta.origin().toString())
            .number(delta.from())
            .number(delta.to())
            .number(delta.cells().size())
            .number(head == null ? 0 : head.size())
            .bytes(head == null ? null : head.root().bytes())
            .bytes(start == null ? null : start.encode())
            .number(purged == null ? 0 : purged.version())
            .number(purged == null ? 0 : purged.timestamp()));
    delta.cells().forEach(cell -> out.add(record(cell)));
  }

  /**
   * Encodes a cell. After its version and timestamp, a flag says whether it is an entry. An entry
   * has its header, and then the reason why its body is absent, or else null, the salt and the
   * payload.
   */
  private static CanonicalWriter record(Cell cell) {
    CanonicalWriter to = new CanonicalWriter(ITEM).number(cell.version()).number(cell.timestamp());
    if (!(cell instanceof Entry entry)) {
      return to.flag(false).bytes(((NamedCell) cell).content());
    }
    to.flag(true).bytes(entry.header().encode());
    Absence absence = entry.absence();
    return absence == null
        ? to.bytes(null).bytes(entry.salt()).bytes(entry.payload())
        : to.bytes(absence.encode());
  }

  static Delta read(FieldReader in, RecordReader rest) {
    Origin origin = Origin.parse(in.name());
    long from = in.natural();
    long to = in.natural();
    // The cells are records of their own, so reading them leaves this record's position alone.
    List<Cell> cells = rest.items(in.natural(), Limits.MAX_PAGE_CELLS, one -> cell(origin, one));
    long size = in.natural();
    byte[] root = in.bytes();
    byte[] start = in.bytes();
    long purged = in.natural();
    long purgedAt = in.natural();
    return new Delta(
        origin,
        from,
        to,
        cells,
        root == null ? null : new LogHead(size, Hash.of(root)),
        start == null ? null : LogStart.decode(start),
        purged == 0 ? null : new Stamp(origin, purged, purgedAt));
  }

  private static Cell cell(Origin origin, FieldReader in) {
    Stamp stamp = new Stamp(origin, in.natural(), in.natural());
    if (!in.flag()) {
      return CellKinds.read(stamp, bytes(in));
    }
    EntryHeader header = EntryHeader.decode(bytes(in));
    byte[] absence = in.bytes();
    return absence == null
        ? new Entry(stamp, header, new EntryBody(bytes(in), bytes(in)))
        : new Entry(stamp, header, null).without(Absence.decode(absence));
  }

  static List<Entry> entries(Delta delta) {
    return delta.cells().stream().filter(Entry.class::isInstance).map(Entry.class::cast).toList();
  }
}
