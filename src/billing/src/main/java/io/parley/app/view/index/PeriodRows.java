package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.columns.Newest;
import io.parley.app.view.columns.Snapshot;
import io.parley.app.view.query.EntryOrder;
import io.parley.app.view.query.Match;
import io.parley.app.view.query.Slice;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a view by period, whatever their status, mainly for statements. The view may
 * advance between two calls, but reads within a scan see that scan's snapshot. For one thread.
 */
public final class PeriodRows {
  private static final int CHUNK = 8192;

  /** The number of voided rows and corrections from which {@link #hasManyCorrections} holds. */
  private static final int MANY_REVISED = 4000;

  /**
   * Counts the rows of one origin, stream and site in one period. Removing a row does not narrow
   * the span's versions and timestamps, so those are only bounds.
   *
   * @param period its start
   * @param stream empty for the rows of any streams and sites that a final statement covers
   * @param present the rows by their statuses, whether a statement has read them or not
   * @param gone the entries that have left traces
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
    /** Identifies a span. */
    record Name(long period, Origin origin, String stream, @Nullable String site) {}

    Name name() {
      return new Name(period, origin, stream, site);
    }

    static Span of(long period, Stamp stamp, String stream, @Nullable String site, Fates present) {
      return new Span(
          period,
          stamp.origin(),
          stream,
          site,
          present,
          Fates.NONE,
          stamp.version(),
          stamp.version(),
          stamp.timestamp(),
          stamp.timestamp());
    }

    /** This span without its stream and site. */
    Span joined() {
      return new Span(period, origin, "", null, present, gone, first, last, earliest, latest);
    }

    Span withoutGone() {
      return new Span(
          period, origin, stream, site, present, Fates.NONE, first, last, earliest, latest);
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

  /** While a scan is under way, all reads see the rows that it sees. */
  private @Nullable Snapshot scanned;

  /** The cache of {@link #versionsOf} for the scan's current chunk, by event. */
  private final Map<Key, List<ViewRow>> versions = new HashMap<>();

  public PeriodRows(ViewReader reader) {
    this.build = reader.build;
  }

  /** Work on a snapshot. */
  @FunctionalInterface
  private interface Scan {
    void run(Snapshot snapshot) throws IOException;
  }

  /** Runs a scan. One that is started from within another shares that one's snapshot. */
  private void read(Scan scan) {
    Snapshot outer = scanned;
    try {
      build.index.read(
          outer,
          snapshot -> {
            scanned = snapshot;
            scan.run(snapshot);
            return true;
          });
    } finally {
      scanned = outer;
      if (outer == null) {
        versions.clear();
      }
    }
  }

  private Consumer<List<byte[]>> decoding(Consumer<List<ViewRow>> action) {
    return chunk -> action.accept(build.rows(chunk));
  }

  public Traces traces() {
    return build.traces();
  }

  public Rechecks.Due rechecks() {
    return build.rechecks.due();
  }

  public List<ViewRow> rowsOf(Collection<EntryRef> entries) {
    return build.rowsAt(entries);
  }

  public PeriodState state() {
    return build.state;
  }

  /** Whether any row of the view may have lost against another with its identity. */
  public boolean hasRivals() {
    return build.counts.values().stream()
        .anyMatch(one -> one.duplicates() + one.conflicts() + one.voided() > 0);
  }

  public boolean hasConflicts() {
    return build.counts(stream -> true).conflicts() > 0;
  }

  /** Whether comparing all corrections with the statements takes too long for a query. */
  public boolean hasManyCorrections() {
    Counts all = build.counts(stream -> true);
    return all.voided() + all.corrections() >= MANY_REVISED;
  }

  public boolean hasCorrections() {
    return build.hasCorrections;
  }

  /** The rows with the {@link ViewRow#event} of a correction, which is among them. */
  public List<ViewRow> versionsOf(ViewRow correction) {
    Key event = correction.event();
    return (versions.containsKey(event) ? versions : withEvents(Set.of(event)))
        .getOrDefault(event, List.of());
  }

  /** During a scan, looks up {@link #versionsOf} for all corrections of a chunk together. */
  public void prefetchVersions(List<ViewRow> chunk) {
    versions.clear();
    Set<Key> events =
        chunk.stream()
            .filter(row -> row.correction() != null)
            .map(ViewRow::event)
            .collect(Collectors.toSet());
    if (scanned != null) {
      versions.putAll(withEvents(events));
    }
  }

  /**
   * The rows that have an identity or that corrections concern, among those of some {@link
   * ViewRow#event}s.
   */
  public Map<Key, List<ViewRow>> withEvents(Set<Key> events) {
    long[] hashes = events.stream().mapToLong(Keys::bits).toArray();
    List<ViewRow> found = new ArrayList<>();
    if (!events.isEmpty()) {
      read(snapshot -> found.addAll(build.rows(snapshot.withIdentities(hashes))));
    }
    return found.stream()
        .filter(row -> events.contains(row.event()))
        .collect(Collectors.groupingBy(ViewRow::event));
  }

  /** The spans of all periods, the earliest first. */
  public List<Span> spans() {
    return build.spans(Spans::all);
  }

  public List<Span> spans(Period period) {
    return build.spans(all -> all.of(period.start()));
  }

  /**
   * Reads a period in chunks.
   *
   * @param key null for all rows, in any order. Otherwise the newest come first, and those of other
   *     keys may be among them too
   */
  public void forEach(Period period, @Nullable String key, Consumer<List<ViewRow>> action) {
    if (key == null) {
      forEachIn(period, Slice.ALL, action);
      return;
    }
    newest(period, List.of(Keys.keyed(ErasureCell.hashOf(key))), action);
  }

  /**
   * Reads the rows of a slice in a period, in chunks and in any order. Others may be among them.
   */
  public void forEachIn(Period period, Slice slice, Consumer<List<ViewRow>> action) {
    read(
        snapshot ->
            snapshot.forEachRow(
                RowSearch.match(slice), period.start(), period.end(), decoding(action)));
  }

  /** The last corrections that have voided rows of a period. */
  public VersionVector corrections(Period period) {
    return build.corrected.getOrDefault(period.start(), VersionVector.EMPTY);
  }

  /** Reads the rows of a period that corrections concern, in chunks. */
  public void forEachRevised(Period period, Consumer<List<ViewRow>> action) {
    if (build.hasCorrections) {
      newest(period, List.of(Keys.REVISED), action);
    }
  }

  /** Reads the rows of all periods that corrections concern, in chunks. */
  public void forEachRevised(Consumer<List<ViewRow>> action) {
    read(
        snapshot ->
            snapshot.forEachRow(
                Match.of(List.of(Keys.REVISED)), Long.MIN_VALUE, Long.MAX_VALUE, decoding(action)));
  }

  /** Reads a period's rows that have these terms, in chunks and with the newest first. */
  private void newest(Period period, List<Key> terms, Consumer<List<ViewRow>> action) {
    var query =
        new Newest.Query(
            Match.of(terms), false, any -> true, period.start(), period.end(), EntryOrder.NEWEST);
    read(
        snapshot -> {
          for (EntryOrder.Place at = null; ; ) {
            List<ViewRow> chunk = build.rows(Newest.find(snapshot, query, at, CHUNK));
            action.accept(chunk);
            if (chunk.size() < CHUNK) {
              return;
            }
            at = new EntryOrder.Place(null, chunk.get(CHUNK - 1).position().next());
          }
        });
  }

  /** Reads the rows of a period that a cursor does not cover, in chunks. */
  public void forEachAfter(Period period, VersionVector cursor, Consumer<List<ViewRow>> action) {
    between(cursor, ends(spans(period)), period.start(), period.end(), action);
  }

  /** The greatest versions in some spans. */
  public static VersionVector ends(List<Span> spans) {
    return VersionVector.of(
        spans.stream().collect(Collectors.toMap(Span::origin, Span::last, Math::max)));
  }

  /** Reads the rows of all periods between two cursors, in chunks. */
  public void forEachBetween(
      VersionVector after, VersionVector upTo, Consumer<List<ViewRow>> action) {
    between(after, upTo, Long.MIN_VALUE, Long.MAX_VALUE, action);
  }

  /** Reads the rows of one period between two cursors, in chunks. */
  public void forEachBetween(
      Period period, VersionVector after, VersionVector upTo, Consumer<List<ViewRow>> action) {
    between(after, upTo, period.start(), period.end(), action);
  }

  private void between(
      VersionVector after, VersionVector upTo, long from, long to, Consumer<List<ViewRow>> action) {
    Map<Origin, Long> ends = upTo.above(after);
    if (!ends.isEmpty()) {
      read(
          snapshot -> {
            for (Origin origin : ends.keySet()) {
              snapshot.forEachNamed(
                  Keys.row(origin, after.get(origin) + 1),
                  Keys.row(origin, upTo.get(origin) + 1),
                  from,
                  to,
                  decoding(action));
            }
          });
    }
  }

  /** For those of these rows that have copies, all rows with the same identity, by identity. */
  public Map<Key, List<ViewRow>> copies(List<ViewRow> some) {
    Set<Key> identities =
        some.stream()
            .filter(ViewRow::copied)
            .flatMap(row -> Stream.ofNullable(row.identity()))
            .collect(Collectors.toSet());
    return withEvents(identities).values().stream()
        .flatMap(List::stream)
        .filter(row -> row.identity() != null)
        .collect(Collectors.groupingBy(ViewRow::event));
  }
}
