package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.view.Fate;
import io.parley.view.Fates;
import io.parley.view.Period;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import io.parley.view.rows.SortedRows;
import io.parley.view.rows.SortedRows.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a view by period, whatever their status. The view may advance meanwhile. */
public final class PeriodRows {
  private static final int CHUNK = 2048;

  /**
   * The rows of one origin, stream and site in one period. A removal does not narrow the bounds.
   *
   * @param period its start
   * @param present the rows by their statuses, whether a statement has read them or not
   * @param gone the {@link Trace}s
   * @param first the least version
   * @param last the greatest version
   * @param earliest the least timestamp
   * @param latest the greatest timestamp
   */
  public record Span(
      long period,
      Origin origin,
      String stream,
      @Nullable String site,
      Fates present,
      Fates gone,
      long first,
      long last,
      long earliest,
      long latest) {
    static Span of(
        long period, Stamp stamp, String stream, @Nullable String site, Fates present, Fates gone) {
      return new Span(
          period,
          stamp.origin(),
          stream,
          site,
          present,
          gone,
          stamp.version(),
          stamp.version(),
          stamp.timestamp(),
          stamp.timestamp());
    }

    public Fates fates() {
      return present.plus(gone);
    }

    Span plus(Span other) {
      return new Span(
          period,
          origin,
          stream,
          site,
          present.plus(other.present),
          gone.plus(other.gone),
          Math.min(first, other.first),
          Math.max(last, other.last),
          Math.min(earliest, other.earliest),
          Math.max(latest, other.latest));
    }

    byte[] encode() {
      Bytes.Writer out = new Bytes.Writer().fixed(period).origin(origin).text(stream).text(site);
      for (Fates fates : List.of(present, gone)) {
        Stream.of(Fate.values()).forEach(fate -> out.natural(fates.count(fate)));
      }
      return out.natural(first).natural(last).fixed(earliest).fixed(latest).toBytes();
    }

    static Span decode(byte[] bytes) {
      Bytes.Reader in = new Bytes.Reader(bytes);
      return new Span(
          in.fixed(),
          in.origin(),
          in.name(),
          in.text(),
          readFates(in),
          readFates(in),
          in.natural(),
          in.natural(),
          in.fixed(),
          in.fixed());
    }

    private static Fates readFates(Bytes.Reader in) {
      Fates fates = Fates.NONE;
      for (Fate fate : Fate.values()) {
        long count = in.natural();
        fates = count == 0 ? fates : fates.plus(Fates.of(fate, count));
      }
      return fates;
    }
  }

  private final Build build;
  private final Keys keys;
  private final SortedRows rows;

  public PeriodRows(ViewReader reader) {
    this.build = reader.build;
    this.keys = reader.keys;
    this.rows = reader.rows;
  }

  public PeriodState state() {
    return build.state;
  }

  /** Whether any row of the view has lost against another with its identity. */
  public boolean hasRivals() {
    return build.counts.values().stream().anyMatch(one -> one.duplicates() + one.conflicts() > 0);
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

  /** Reads the rows of a period that a cursor does not cover, in chunks. */
  public void forEachAfter(Period period, VersionVector cursor, Consumer<List<ViewRow>> action) {
    ends(spans(period))
        .above(cursor)
        .forEach(
            (origin, last) ->
                listed(
                    keys.inPeriod(period.start(), origin, cursor.get(origin) + 1),
                    keys.inPeriod(period.start(), origin, last + 1),
                    action));
  }

  /** The greatest versions in some spans. */
  public static VersionVector ends(List<Span> spans) {
    return VersionVector.of(
        spans.stream().collect(Collectors.toMap(Span::origin, Span::last, Math::max)));
  }

  /** Reads the rows of all periods between two cursors, in chunks. */
  public void forEachBetween(
      VersionVector after, VersionVector upTo, Consumer<List<ViewRow>> action) {
    for (Part part : build.counts.keySet()) {
      long from = after.get(part.origin());
      long to = upTo.get(part.origin());
      if (from < to) {
        listed(keys.ref(part, from + 1), keys.ref(part, to + 1), action);
      }
    }
  }

  private void listed(Key from, Key to, Consumer<List<ViewRow>> action) {
    chunks(from, to, chunk -> action.accept(at(chunk.stream().map(row -> new Key(row.content())))));
  }

  /** Reads the traces of the entries that were gone before a statement had read them, in chunks. */
  public void forEachTrace(Period period, Consumer<List<Trace>> action) {
    traces(keys.traces(period.start()), action);
  }

  /** Reads the traces of counted entries that were erased, unless by their key in the view. */
  public void forEachErased(Period period, Consumer<List<Trace>> action) {
    traces(keys.erasedTraces(period.start()), action);
  }

  private void traces(Key prefix, Consumer<List<Trace>> action) {
    chunks(
        prefix,
        prefix.end(),
        chunk -> action.accept(chunk.stream().map(row -> Trace.decode(row.content())).toList()));
  }

  List<ViewRow> at(Stream<Key> positions) {
    return get(positions.map(keys.rows()::plus).toList()).stream()
        .map(row -> ViewRow.decode(row.content()))
        .toList();
  }

  private List<Row> get(Collection<Key> wanted) {
    return wanted.isEmpty() ? List.of() : rows.get(wanted);
  }

  /** All copies of those rows that have any, by identity. */
  public Map<Key, List<ViewRow>> copies(List<ViewRow> some) {
    return withIdentities(
        some.stream().filter(ViewRow::copied).flatMap(row -> Stream.ofNullable(row.identity())));
  }

  Map<Key, List<ViewRow>> withIdentities(Stream<Key> wanted) {
    List<Key> identities = wanted.distinct().map(keys::identity).toList();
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
