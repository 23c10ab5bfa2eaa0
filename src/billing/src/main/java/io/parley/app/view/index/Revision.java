package io.parley.app.view.index;

import io.parley.app.view.Correction;
import io.parley.app.view.Sighting;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.retention.internal.Originals;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a row knows about corrections: which ones have voided it, and, if it is a correction itself,
 * what it has voided. Both facts are stored in the row, because the other entry may expire first.
 *
 * <p>The static methods apply the corrections of one event to its rows. Suppose that the id 17 has
 * a sale of 7 on 5 January, and a user voids that. The other rows with the id 17 fare as follows:
 *
 * <ul>
 *   <li>A retry of the sale of 7 is voided too, whenever it arrives, because the correction
 *       {@linkplain Correction#covers(Sighting) covers} it.
 *   <li>A sale of 9 with the same event time is a {@linkplain Sighting rival}. It is voided too if
 *       the correction covers it or comes after it. Otherwise the user cannot have meant it, so it
 *       stays a conflict; see {@link #isRival}.
 *   <li>A sale in June that reuses the forgotten id is another event, and counts.
 *   <li>An earlier replacement of the sale is voided, because the last correction wins.
 * </ul>
 *
 * <p>Use {@link #apply} when all rows of an event are at hand. {@link #voids} tests one pair, and
 * so finds an earlier rival only if {@code apply} has recorded that in its row.
 *
 * @param event a hash that an entry, its copies and its corrections share. It is the {@link
 *     ViewRow#identity} of an entry that has one, so the finer {@link Sighting#event} is needed to
 *     tell the uses of a reused id apart
 * @param correction null unless the row is that of a correction
 * @param voidedBy the stamps of the corrections that have voided this row, only the first of each
 *     origin. They stay when those corrections are erased or expire
 * @param corrected in a correction's row, the {@link Sighting#event} and {@link Sighting#content}
 *     hashes of the rows that it has voided, mixed in one set. They stay when those rows are gone.
 *     A later rival of such a row gets the same set; see {@link #isRival}
 */
public record Revision(
    Key event, @Nullable Correction correction, List<Stamp> voidedBy, Set<Long> corrected) {
  /** Why the row of a correction is a conflict. */
  public static final String NO_CREDIT =
      "it corrects an entry that a statement may have billed, and that was gone before it could be credited";

  static final Comparator<Stamp> LOG_ORDER =
      Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin);

  static Key eventOf(Hash subject, String stream) {
    // Users who share no stream may use one source's numbers independently.
    return new Bytes.Writer(64).bytes(subject.bytes()).text(stream).toHash(Keys.LONG_HASH);
  }

  /** The revision of a new row; null if the row's other components already give its event. */
  static @Nullable Revision of(Entry entry) {
    Correction correction = Correction.in(entry).orElse(null);
    if (correction == null
        && (entry.attributes().copyOf() == null || entry.header().identity() != null)) {
      return null;
    }
    Hash subject = correction == null ? Originals.subject(entry) : correction.subject();
    return new Revision(eventOf(subject, entry.stream()), correction, List.of(), Set.of());
  }

  /**
   * Applies the corrections among some rows to them. The last in the log's order wins.
   *
   * @param rows have one {@link ViewRow#event}
   * @return the same rows in the same order
   */
  public static List<ViewRow> apply(List<ViewRow> rows) {
    List<ViewRow> result = new ArrayList<>(rows);
    // First find, for the position of each correction, the positions of the entries that it voids.
    Map<Integer, BitSet> targets = new LinkedHashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      Correction correction = rows.get(i).correction();
      if (correction != null) {
        targets.put(i, targetsOf(correction, rows.get(i), rows));
      }
    }
    // Then each correction voids those entries, and also the earlier corrections that it
    // supersedes. A correction without a replacement has nothing that could be voided.
    targets.forEach(
        (index, ownTargets) -> {
          ViewRow own = rows.get(index);
          BitSet voided = (BitSet) ownTargets.clone();
          targets.forEach(
              (other, itsTargets) ->
                  voided.set(
                      other,
                      rows.get(other).status() != ViewRow.Status.CORRECTION
                          && supersedes(own, rows.get(other), ownTargets.intersects(itsTargets))));
          voided.stream()
              .forEach(
                  one ->
                      result.set(
                          one, change(result.get(one), revision -> revision.voided(own.stamp()))));
          storeCorrected(result, index, ownTargets);
        });
    return result;
  }

  /**
   * Returns {@link #corrected} with the hashes of the earlier entries that this correction voids.
   * The correction's header lacks the event's time, so this takes two steps. First, each entry that
   * the correction covers tells the {@link Sighting#event}. Then the hashes of all earlier entries
   * of that event are added, which finds the rivals too.
   *
   * @param earlier the entries with its identity that precede it
   * @param later those that follow it. If the original is gone, a later retry can still tell the
   *     event in the first step
   */
  public Set<Long> correctedAmong(List<Sighting> earlier, List<Sighting> later) {
    Set<Long> ownEvents = new HashSet<>(corrected);
    Stream.concat(earlier.stream(), later.stream())
        .filter(Objects.requireNonNull(correction)::covers)
        .forEach(one -> ownEvents.add(one.event()));
    Set<Long> all = new HashSet<>(corrected);
    earlier.stream()
        .filter(one -> ownEvents.contains(one.event()))
        .forEach(one -> all.addAll(List.of(one.event(), (long) one.content())));
    return all;
  }

  private static Set<Long> correctedBy(ViewRow own, List<ViewRow> rows) {
    List<Sighting> earlier = new ArrayList<>();
    List<Sighting> later = new ArrayList<>();
    rows.stream()
        .filter(row -> row.identified() != null)
        .forEach(row -> (precedes(row, own) ? earlier : later).add(row.sighting()));
    return Objects.requireNonNull(own.revision()).correctedAmong(earlier, later);
  }

  private static boolean precedes(ViewRow one, ViewRow other) {
    return LOG_ORDER.compare(one.stamp(), other.stamp()) < 0;
  }

  /**
   * Stores {@link #corrected} in the correction's row, and in each later rival, which it has not
   * voided. Once the voided sale of 7 has expired, only that set shows that a sale of 9 is about
   * the same event, and must not count.
   *
   * @param correction the position of the correction
   * @param voided the positions of its targets
   */
  private static void storeCorrected(List<ViewRow> rows, int correction, BitSet voided) {
    Set<Long> events = correctedBy(rows.get(correction), rows);
    for (int i = 0; i < rows.size(); i++) {
      ViewRow row = rows.get(i);
      if (i == correction
          || (!voided.get(i)
              && row.identified() != null
              && events.contains(row.sighting().event()))) {
        rows.set(
            i, change(row, its -> new Revision(its.event, its.correction, its.voidedBy, events)));
      }
    }
  }

  /**
   * Whether a row is a later rival of a corrected entry: it has other content for that event, and
   * was not voided. Ask only for a row with an identity, because a correction's own row has a
   * {@link #corrected} set too.
   */
  public static boolean isRival(ViewRow row) {
    Revision revision = row.revision();
    return revision != null && !revision.corrected.isEmpty();
  }

  /** Whether none of these rows is a later correction of the same event as a correction's. */
  public static boolean isLast(ViewRow correction, List<ViewRow> rows) {
    return rows.stream()
        .noneMatch(one -> one.correction() != null && supersedes(one, correction, false));
  }

  /**
   * Whether {@code one} is a correction that voids {@code row}, even if another correction has
   * voided that before. Both rows must have the same {@link ViewRow#event}.
   */
  public static boolean voids(ViewRow one, ViewRow row) {
    Correction correction = one.correction();
    if (correction == null) {
      return false;
    }
    if (row.voidedBy().contains(one.stamp())) {
      return true;
    }
    // The row records only the first correction of each origin, so any other is tested here.
    return row.correction() == null
        ? row.identified() == null || correction.covers(row.sighting())
        : supersedes(one, row, false);
  }

  /**
   * Whether one correction comes after another of the same event, and so supersedes it. Sharing an
   * id is not enough, because that may have been reused. Suppose that during a split, n1 corrects
   * its sale of 7, and n2 corrects its rival sale of 6. Any of three signs shows that both mean one
   * event:
   *
   * <ul>
   *   <li>Both void a common row. This needs that row to be still there.
   *   <li>By the headers alone, one covers the entry that the other names. Each judges by its own
   *       node's retention of ids, so both directions are tested.
   *   <li>One has recorded that it voided the entry which the other names, even if that is gone
   *       now.
   * </ul>
   *
   * @param shareRows whether both are already known to void a common row
   */
  private static boolean supersedes(ViewRow later, ViewRow earlier, boolean shareRows) {
    Correction one = Objects.requireNonNull(later.correction());
    Correction other = Objects.requireNonNull(earlier.correction());
    return precedes(earlier, later)
        && (shareRows
            || one.isOfEventOf(other)
            || other.isOfEventOf(one)
            || hasVoided(later, other)
            || hasVoided(earlier, one));
  }

  /**
   * Whether a correction's row has voided the entry that another correction names, which may be
   * gone.
   */
  private static boolean hasVoided(ViewRow row, Correction other) {
    return Objects.requireNonNull(row.revision()).corrected.contains((long) other.content());
  }

  /** The positions of the originals, copies and rivals that a correction voids. */
  private static BitSet targetsOf(Correction correction, ViewRow own, List<ViewRow> rows) {
    BitSet found = new BitSet();
    Set<Long> events = correctedBy(own, rows);
    for (int i = 0; i < rows.size(); i++) {
      ViewRow row = rows.get(i);
      // A row without an identity is either a correction, or the one original that they all
      // name. Among rows with an identity, the correction voids the copies of its original, and
      // the rivals that came before it. A rival that comes later is news to the user, so it is
      // not voided, and stays in the list of conflicts.
      found.set(
          i,
          row.identified() == null
              ? row.correction() == null
              : correction.covers(row.sighting())
                  || (events.contains(row.sighting().event()) && precedes(row, own)));
    }
    return found;
  }

  private static ViewRow change(ViewRow row, UnaryOperator<Revision> change) {
    Revision before = row.revision();
    return row.revised(
        change.apply(
            before == null ? new Revision(row.event(), null, List.of(), Set.of()) : before));
  }

  Revision correcting(Set<Long> events) {
    return new Revision(
        event,
        correction,
        voidedBy,
        Stream.concat(corrected.stream(), events.stream()).collect(Collectors.toSet()));
  }

  /**
   * Adds a correction to {@link #voidedBy}, unless an earlier one of its origin is there. That is
   * enough to tell whether any cursor includes a correction of the row.
   */
  private Revision voided(Stamp by) {
    if (voidedBy.stream()
        .anyMatch(one -> one.origin().equals(by.origin()) && one.version() <= by.version())) {
      return this;
    }
    Stream<Stamp> others = voidedBy.stream().filter(one -> !one.origin().equals(by.origin()));
    return new Revision(
        event,
        correction,
        Stream.concat(others, Stream.of(by)).sorted(LOG_ORDER).toList(),
        corrected);
  }

  void write(Bytes.Writer out) {
    out.bytes(event.bytes())
        .bytes(correction == null ? null : correction.encode())
        .natural(voidedBy.size());
    voidedBy.forEach(one -> out.origin(one.origin()).natural(one.version()).fixed(one.timestamp()));
    out.natural(corrected.size());
    corrected.forEach(out::fixed);
  }

  static Revision read(Bytes.Reader in) {
    Key event = in.key();
    byte[] correction = in.bytes();
    List<Stamp> voidedBy = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      voidedBy.add(new Stamp(in.origin(), in.natural(), in.fixed()));
    }
    return new Revision(
        event,
        correction == null ? null : Correction.decode(correction),
        List.copyOf(voidedBy),
        Stream.generate(in::fixed).limit(in.count()).collect(Collectors.toSet()));
  }
}
