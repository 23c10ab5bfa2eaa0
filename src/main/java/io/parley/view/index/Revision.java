package io.parley.view.index;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.retention.internal.Originals;
import io.parley.view.Correction;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How corrections concern a row.
 *
 * @param event is the same for the rows of an event and of its corrections. It is the {@link
 *     ViewRow#identity} of an event that has one
 * @param correction null unless the row is that of a correction
 * @param matched whether the view has had a row of that correction's event
 * @param voidedBy the first correction of each origin that takes the row's place. It stays when
 *     that is gone
 */
public record Revision(
    Key event, @Nullable Correction correction, boolean matched, List<Stamp> voidedBy) {
  private static final Comparator<Stamp> LOG_ORDER =
      Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin);

  static Key eventOf(Hash subject, String stream) {
    // Users who share no stream may use one source's numbers independently.
    return new Bytes.Writer(64).bytes(subject.bytes()).text(stream).toHash(Keys.LONG_HASH);
  }

  /** Null for an entry whose event follows from its row alone. */
  static @Nullable Revision of(Entry entry) {
    Correction correction = Correction.in(entry).orElse(null);
    if (correction == null
        && (entry.attributes().copyOf() == null || entry.header().identity() != null)) {
      return null;
    }
    Hash subject = correction == null ? Originals.subject(entry) : correction.subject();
    return new Revision(eventOf(subject, entry.stream()), correction, false, List.of());
  }

  /**
   * Applies the corrections among some rows to them. The last in the log's order wins.
   *
   * @param rows have one {@link ViewRow#event}
   * @return the same rows in the same order
   */
  public static List<ViewRow> apply(List<ViewRow> rows) {
    List<ViewRow> result = new ArrayList<>(rows);
    Map<Integer, BitSet> covered = new LinkedHashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      Correction correction = rows.get(i).correction();
      if (correction != null) {
        covered.put(i, covered(correction, rows.get(i).stamp(), rows));
      }
    }
    covered.forEach(
        (index, events) -> {
          ViewRow own = rows.get(index);
          BitSet voided = (BitSet) events.clone();
          covered.forEach(
              (other, its) ->
                  voided.set(other, follows(own, rows.get(other), events.intersects(its))));
          voided.stream()
              .forEach(
                  one ->
                      result.set(
                          one, change(result.get(one), revision -> revision.voided(own.stamp()))));
          if (!events.isEmpty()) {
            result.set(
                index,
                change(
                    result.get(index),
                    revision ->
                        new Revision(
                            revision.event, revision.correction, true, revision.voidedBy)));
          }
        });
    return result;
  }

  private static boolean follows(ViewRow later, ViewRow earlier, boolean shareRows) {
    Correction one = Objects.requireNonNull(later.correction());
    Correction other = Objects.requireNonNull(earlier.correction());
    return earlier.status() != ViewRow.Status.CORRECTION
        && LOG_ORDER.compare(earlier.stamp(), later.stamp()) < 0
        && (shareRows || one.isOfEventOf(other) || other.isOfEventOf(one));
  }

  /** The positions of the rows that describe a correction's event. */
  private static BitSet covered(Correction correction, Stamp stamp, List<ViewRow> rows) {
    BitSet found = new BitSet();
    Set<Long> events = new HashSet<>();
    for (int i = 0; i < rows.size(); i++) {
      ViewRow row = rows.get(i);
      if (row.correction() == null
          && (row.identified() == null || correction.covers(row.sighting()))) {
        found.set(i);
        Stream.ofNullable(row.identified()).forEach(one -> events.add(one.sighting().event()));
      }
    }
    // A conflict that arrives after the correction is news to the user, so it stays in the list of
    // conflicts.
    for (int i = 0; i < rows.size(); i++) {
      ViewRow row = rows.get(i);
      if (row.identified() != null
          && events.contains(row.sighting().event())
          && LOG_ORDER.compare(row.stamp(), stamp) < 0) {
        found.set(i);
      }
    }
    return found;
  }

  private static ViewRow change(ViewRow row, UnaryOperator<Revision> change) {
    Revision before = row.revision();
    return row.revised(
        change.apply(before == null ? new Revision(row.event(), null, false, List.of()) : before));
  }

  private Revision voided(Stamp by) {
    if (voidedBy.stream()
        .anyMatch(one -> one.origin().equals(by.origin()) && one.version() <= by.version())) {
      return this;
    }
    Stream<Stamp> others = voidedBy.stream().filter(one -> !one.origin().equals(by.origin()));
    return new Revision(
        event,
        correction,
        matched,
        Stream.concat(others, Stream.of(by)).sorted(LOG_ORDER).toList());
  }

  void write(Bytes.Writer out) {
    out.bytes(event.bytes())
        .bytes(correction == null ? null : correction.encode())
        .natural(matched ? 1 : 0)
        .natural(voidedBy.size());
    voidedBy.forEach(one -> out.origin(one.origin()).natural(one.version()).fixed(one.timestamp()));
  }

  static Revision read(Bytes.Reader in) {
    Key event = in.key();
    byte[] correction = in.bytes();
    boolean matched = in.count() == 1;
    List<Stamp> voidedBy = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      voidedBy.add(new Stamp(in.origin(), in.natural(), in.fixed()));
    }
    return new Revision(
        event,
        correction == null ? null : Correction.decode(correction),
        matched,
        List.copyOf(voidedBy));
  }
}
