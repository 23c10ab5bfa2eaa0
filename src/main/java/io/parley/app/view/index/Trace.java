package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.Reading;
import io.parley.app.view.rows.Bytes;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a view with periods keeps of an entry that was erased or has expired, so that the period can
 * still account for it. It has no key, time or value of the event.
 *
 * @param group a short hash of the entry's group in a statement; see {@link #groupOf}
 * @param erased when; 0 if it has expired
 */
public record Trace(
    Stamp stamp, String stream, @Nullable String site, Fate fate, int group, long erased) {
  static Trace of(ViewRow row, Fate fate) {
    return new Trace(row.stamp(), row.stream(), row.site(), fate, 0, 0);
  }

  /** For a counted row, whose group must not return to the totals through a statement. */
  static Trace ofErased(ViewRow row, long time) {
    Reading reading = row.reading();
    int group =
        groupOf(
            new Cell(
                row.stream(), row.site(), reading.key(), reading.fields(), new Sums(List.of())));
    return new Trace(row.stamp(), row.stream(), row.site(), Fate.ERASED, group, time);
  }

  /** For a cell with the key and all fields. */
  public static int groupOf(Cell cell) {
    return ByteBuffer.wrap(cell.id().bytes()).getInt(Long.BYTES);
  }

  public EntryRef ref() {
    return new EntryRef(stamp.origin(), stamp.version());
  }

  byte[] encode() {
    return new Bytes.Writer()
        .origin(stamp.origin())
        .natural(stamp.version())
        .fixed(stamp.timestamp())
        .text(stream)
        .text(site)
        .text(fate.name())
        .natural(Integer.toUnsignedLong(group))
        .natural(erased)
        .toBytes();
  }

  static Trace decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    return new Trace(
        new Stamp(in.origin(), in.natural(), in.fixed()),
        in.name(),
        in.text(),
        Fate.valueOf(in.name()),
        (int) in.natural(),
        in.natural());
  }
}
