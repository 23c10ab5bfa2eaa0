package io.parley.app.view.index;

import io.parley.app.view.Reading;
import io.parley.app.view.Sighting;
import io.parley.app.view.index.ViewRow.Identified;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.merkle.Hash;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The binary format in which an index stores a {@link ViewRow}. Any change needs a new {@link
 * Keys#FORMAT}, and if the old bytes can no longer be read, an {@link IndexUpgrade}. The texts of a
 * row are not part of it, because the index stores their words separately.
 */
final class RowCodec {
  private static final Status[] STATUSES = Status.values();

  private RowCodec() {}

  @SuppressWarnings("EnumOrdinal") // Another order needs a new Keys.FORMAT.
  static Bytes.Writer write(ViewRow row, Bytes.Writer out) {
    Stamp stamp = row.stamp();
    Key identity = row.identity();
    Identified identified = row.identified();
    Reading reading = row.reading();
    Revision revision = row.revision();
    boolean sameKey = Objects.equals(row.entryKey(), reading.key());
    out.origin(stamp.origin())
        .natural(stamp.version())
        .fixed(stamp.timestamp())
        .natural(row.sequence())
        .text(row.stream())
        .text(row.site())
        .bytes(row.digest().bytes())
        .text(row.entryKey())
        .bytes(identity == null ? null : identity.bytes());
    if (identified != null) {
      writeIdentified(identified, out);
    }
    out.natural(row.status().ordinal())
        .natural(row.copied() ? 1 : 0)
        .fixed(reading.time())
        .natural(sameKey ? 1 : 0);
    if (!sameKey) {
      out.text(reading.key());
    }
    out.lists(reading.fields())
        .lists(reading.values())
        .text(reading.rejection())
        .natural(0) // Reserved.
        .natural(revision == null ? 0 : 1);
    if (revision != null) {
      revision.write(out);
    }
    return out;
  }

  static ViewRow read(Bytes.Reader in) {
    // Java evaluates arguments from left to right, so their order here must be that of write.
    Stamp stamp = new Stamp(in.origin(), in.natural(), in.fixed());
    long sequence = in.natural();
    String stream = in.name();
    String site = in.text();
    Hash digest = Hash.of(in.key().bytes());
    String entryKey = in.text();
    byte[] identity = in.bytes();
    return new ViewRow(
        stamp,
        sequence,
        stream,
        site,
        digest,
        entryKey,
        identity == null ? null : new Key(identity),
        identity == null ? null : readIdentified(in),
        STATUSES[in.count()],
        in.count() == 1,
        readReading(in, entryKey),
        in.count() == 0 ? null : Revision.read(in));
  }

  private static Reading readReading(Bytes.Reader in, @Nullable String entryKey) {
    Reading reading =
        new Reading(
            in.fixed(), in.count() == 1 ? entryKey : in.text(), in.lists(), in.lists(), in.text());
    in.natural();
    return reading;
  }

  private static void writeIdentified(Identified identified, Bytes.Writer out) {
    IdWindow window = identified.window();
    out.bytes(identified.sighting().write(ByteBuffer.allocate(Sighting.BYTES)).array())
        .natural(identified.ofSite() ? 1 : 0)
        .natural(window.retention())
        .natural(window.unheard().size());
    if (!window.unheard().isEmpty()) {
      new TreeMap<>(window.unheard()).forEach((node, since) -> out.text(node).natural(since));
    }
  }

  private static Identified readIdentified(Bytes.Reader in) {
    Sighting sighting = Sighting.read(ByteBuffer.wrap(in.key().bytes()));
    boolean ofSite = in.count() == 1;
    long retention = in.natural();
    Map<String, Long> unheard = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      unheard.put(in.name(), in.natural());
    }
    return new Identified(sighting, new IdWindow(retention, unheard), ofSite);
  }
}
