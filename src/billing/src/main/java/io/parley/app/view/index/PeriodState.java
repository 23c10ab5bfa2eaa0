package io.parley.app.view.index;

import io.parley.app.view.ClosedBounds;
import io.parley.app.view.rows.Bytes;
import io.parley.crdt.VersionVector;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far the rows of a view with periods agree with its statements. The rows <b>follow</b> a
 * statement once its {@link Ruling}s have been applied to them. Each commit stores this state.
 *
 * @param statement the id of the last final statement that the rows follow
 * @param serial of that statement; 0 if there is none
 * @param compared how far the rows were compared with the statements
 */
public record PeriodState(
    ClosedBounds bounds, @Nullable String statement, long serial, VersionVector compared) {
  static PeriodState initial(ClosedBounds bounds) {
    return new PeriodState(bounds, null, 0, VersionVector.EMPTY);
  }

  PeriodState following(@Nullable String id, long number, VersionVector upTo) {
    return new PeriodState(bounds, id, number, upTo);
  }

  PeriodState uncompared() {
    return comparedUpTo(VersionVector.EMPTY);
  }

  PeriodState comparedUpTo(VersionVector upTo) {
    return following(statement, serial, upTo);
  }

  byte[] encode() {
    Bytes.Writer out = new Bytes.Writer().natural(bounds.byName().size());
    bounds.byName().forEach((name, one) -> out.text(name).text(one.start()).text(one.end()));
    out.natural(bounds.versions().size());
    bounds.versions().forEach((name, version) -> out.text(name).natural(version));
    // Two numbers are reserved; see IndexUpgrade.
    return out.natural(0).natural(0).text(statement).natural(serial).vector(compared).toBytes();
  }

  static PeriodState decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    ClosedBounds bounds = readBounds(in);
    in.natural();
    in.natural();
    return new PeriodState(bounds, in.text(), in.natural(), in.vector());
  }

  static ClosedBounds readBounds(Bytes.Reader in) {
    SortedMap<String, ClosedBounds.Bounds> bounds = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      bounds.put(in.name(), new ClosedBounds.Bounds(in.name(), in.name()));
    }
    SortedMap<String, Integer> versions = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      versions.put(in.name(), in.count());
    }
    return new ClosedBounds(bounds, versions);
  }
}
