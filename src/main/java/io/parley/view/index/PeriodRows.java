package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.replica.ErasureCell;
import io.parley.view.Period;
import io.parley.view.index.SortedRows.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a view by period, whatever their status. The view may advance meanwhile. */
public final class PeriodRows {
  private static final int CHUNK = 2048;

  /**
   * One origin's rows in one period. A removal does not narrow the bounds.
   *
   * @param period its start
   * @param first the least version
   * @param last the greatest version
   * @param earliest the least timestamp
   * @param latest the greatest timestamp
   */
  public record Span(
      long period,
      Origin origin,
      Counts counts,
      long first,
      long last,
      long earliest,
      long latest) {
    static Span of(long period, ViewRow row, boolean added) {
      long version = row.stamp().version();
      long timestamp = row.stamp().timestamp();
      Counts counts = Counts.of(row.status(), added ? 1 : -1);
      return new Span(period, row.stamp().origin(), counts, version, version, timestamp, timestamp);
    }

    Span plus(Span other) {
      return new Span(
          period,
          origin,
          counts.plus(other.counts),
          Math.min(first, other.first),
          Math.max(last, other.last),
          Math.min(earliest, other.earliest),
          Math.max(latest, other.latest));
    }

    byte[] encode() {
      return new Bytes.Writer()
          .fixed(period)
          .origin(origin)
          .bytes(counts.encode())
          .natural(first)
          .natural(last)
          .fixed(earliest)
          .fixed(latest)
          .toBytes();
    }

    static Span decode(byte[] bytes) {
      Bytes.Reader in = new Bytes.Reader(bytes);
      return new Span(
          in.fixed(),
          in.origin(),
          Counts.decode(in.key().bytes()),
          in.natural(),
          in.natural(),
          in.fixed(),
          in.fixed());
    }
  }

  private final Keys keys;
  private final SortedRows rows;

  public PeriodRows(ViewReader reader) {
    this.keys = reader.keys;
    this.rows = reader.rows;
  }

  /** Of all periods, the earliest first. */
  public List<Span> spans() {
    return spans(keys.spans());
  }

  public List<Span> spans(Period period) {
    return spans(keys.spans(period.start()));
  }

  private List<Span> spans(Key prefix) {
    List<Span> spans = new ArrayList<>();
    chunks(
        prefix, prefix.end(), chunk -> chunk.forEach(row -> spans.add(Span.decode(row.content()))));
    return spans;
  }

  private void chunks(Key from, Key to, Consumer<List<Row>> action) {
    for (Key at = from; ; ) {
      List<Row> chunk = rows.range(at, to, CHUNK);
      action.accept(chunk);
      if (chunk.size() < CHUNK) {
        return;
      }
      at = chunk.get(CHUNK - 1).key().next();
    }
  }

  /**
   * Reads a period in chunks.
   *
   * @param key null for all rows. Otherwise those of other keys may be among them too
   */
  public void forEach(Period period, @Nullable String key, Consumer<List<ViewRow>> action) {
    List<Key> terms = key == null ? List.of() : List.of(keys.keyed(ErasureCell.hashOf(key)));
    RowScan scan =
        new RowScan(rows, keys, terms, Keys.before(period.end()), Keys.before(period.start()));
    while (scan.hasMore()) {
      action.accept(scan.next(CHUNK));
    }
  }

  /** Reads the rows of a span that follow a version, in chunks. */
  public void forEachAfter(Span span, long version, Consumer<List<ViewRow>> action) {
    if (version < span.last()) {
      chunks(
          keys.inPeriod(span.period(), span.origin(), version + 1),
          keys.inPeriod(span.period(), span.origin(), span.last() + 1),
          chunk -> action.accept(at(chunk.stream().map(row -> new Key(row.content())))));
    }
  }

  private List<ViewRow> at(Stream<Key> positions) {
    return get(positions.map(keys.rows()::plus).toList()).stream()
        .map(row -> ViewRow.decode(row.content()))
        .toList();
  }

  private List<Row> get(Collection<Key> wanted) {
    return wanted.isEmpty() ? List.of() : rows.get(wanted);
  }

  /** All copies of those rows that have any, by identity. */
  public Map<Key, List<ViewRow>> copies(List<ViewRow> some) {
    List<Key> identities =
        some.stream()
            .filter(ViewRow::copied)
            .flatMap(row -> Stream.ofNullable(row.identity()))
            .distinct()
            .map(keys::identity)
            .toList();
    Map<Key, List<ViewRow>> copies = new HashMap<>();
    for (ViewRow copy :
        at(
            get(identities).stream()
                .flatMap(row -> new Copies(row.content()).positions().stream()))) {
      Key identity = copy.identity();
      if (identity != null) {
        copies.computeIfAbsent(identity, first -> new ArrayList<>()).add(copy);
      }
    }
    return copies;
  }
}
