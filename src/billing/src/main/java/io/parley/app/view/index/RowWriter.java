package io.parley.app.view.index;

import io.parley.app.view.Fate;
import io.parley.app.view.Reading;
import io.parley.app.view.columns.Document;
import io.parley.app.view.index.Copies.Copy;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.app.view.words.Analysis;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the rows that one step adds, changes and removes, and then writes them together.
 *
 * <p>A row's status depends on its neighbours: the {@link Copies} with its identity, and the
 * corrections of its event (see {@link Revision}). For example, n1 has counted sale 17, and then
 * gets an earlier append of the same sale from n2. The new row counts, and the stored one becomes a
 * duplicate. So each change first loads the neighbours from the index, and then decides all their
 * statuses again in memory. {@link #finish} writes the rows that differ.
 *
 * <p>Use an instance for one kind of change: {@link #add} for new entries, {@link #remove} for
 * erasures and expiries, {@link #pin} for a statement's verdicts, {@link #restore} for kept
 * corrections, and {@link #update} or {@link #replace} for a {@link Rereading}. Only {@code update}
 * may be called repeatedly.
 */
final class RowWriter {
  /** The average characters for each word of a text, as {@link #weightOf} estimates it. */
  private static final int CHARS_OF_A_WORD = 8;

  private final Build build;
  private final Map<Key, Copies> identities = new HashMap<>();

  /**
   * The rows of the added events and of their corrections. It is empty in a view without
   * corrections.
   */
  private final Map<Key, Map<Stamp, Copy>> events = new HashMap<>();

  /** All rows that may change. */
  private final List<Copy> touched = new ArrayList<>();

  final PeriodWriter periods;

  RowWriter(Build build) {
    this.build = build;
    this.periods = new PeriodWriter(build);
  }

  /** The cost of indexing an entry: about how many terms and columns its document has. */
  static int weightOf(Reading reading) {
    // This is the allowance for the terms and columns that every row has.
    int weight = 7;
    for (List<String> texts : reading.fields()) {
      weight += texts.size();
    }
    for (String text : reading.texts()) {
      weight += text.length() / CHARS_OF_A_WORD;
    }
    return weight;
  }

  void add(List<ViewRow> added) {
    prepare(added);
    added.forEach(row -> take(Copy.added(row)));
    revise();
  }

  /** After {@link #add}, the entries that new corrections name, but that have no row. */
  List<EntryRef> absentOriginals() {
    return events.values().stream()
        .flatMap(
            rows -> {
              List<ViewRow> all = rows.values().stream().map(copy -> copy.row).toList();
              return all.stream()
                  .flatMap(row -> row.original().stream())
                  .filter(ref -> all.stream().noneMatch(row -> row.ref().equals(ref)));
            })
        .distinct()
        .toList();
  }

  /** Adds the rows of {@link KeptCorrections}, or completes those that the index has. */
  void restore(List<ViewRow> corrections) {
    prepare(corrections);
    for (ViewRow row : corrections) {
      Copy known = Objects.requireNonNull(events.get(row.event())).get(row.stamp());
      if (known == null) {
        take(Copy.added(row));
      } else {
        known.row = known.row.completedBy(row);
      }
    }
    revise();
    if (touched.stream().anyMatch(copy -> copy.isChanged() || copy.row.isUncreditedVoid())) {
      periods.creditsAtRisk = true;
    }
  }

  /** Gives a stored row other values, which change no verdict. */
  void update(Copy copy, Reading reading) {
    copy.row = copy.row.withReading(reading);
    copy.reread = true;
    touched.add(copy);
  }

  /** Takes rows out without a trace, adds others, and judges their events as a new build would. */
  void replace(List<ViewRow> removed, List<ViewRow> added) {
    prepare(Stream.concat(removed.stream(), added.stream()).toList());
    Map<Stamp, Copy> loaded = new HashMap<>();
    touched.forEach(copy -> loaded.put(copy.row.stamp(), copy));
    events.values().forEach(this::unrevise);
    for (ViewRow row : removed) {
      Copy copy = loaded.computeIfAbsent(row.stamp(), absent -> takeAlone(row));
      copy.removed = true;
      copiesOf(row)
          .ifPresent(
              copies -> {
                copies.remove(copy);
                periods.outlived(row, copies.rows());
              });
      Optional.ofNullable(events.get(row.event())).ifPresent(event -> event.remove(row.stamp()));
    }
    added.forEach(row -> take(Copy.added(build.kept.completed(row))));
    revise();
    periods.creditsAtRisk |= touched.stream().anyMatch(copy -> copy.row.correction() != null);
  }

  /**
   * Undoes what the loaded corrections did to an event's rows, so that they can be applied afresh.
   */
  private void unrevise(Map<Stamp, Copy> event) {
    for (Copy copy : event.values()) {
      copy.row = build.kept.completed(copy.row.unrevised(event.keySet()));
    }
  }

  /** Loads the stored rows whose status these new rows can change. */
  private void prepare(List<ViewRow> added) {
    build.hasCorrections |= added.stream().anyMatch(row -> row.correction() != null);
    if (build.hasCorrections) {
      added.forEach(row -> events.putIfAbsent(row.event(), new LinkedHashMap<>()));
      // A correction can turn a copy of its event into a conflict.
      added.stream()
          .filter(row -> row.correction() != null)
          .forEach(row -> identities.putIfAbsent(row.event(), new Copies()));
      loadOriginals(added);
    }
    load(added);
  }

  /**
   * Applies the corrections of each event, and then decides among the copies of each identity. The
   * order matters, because {@link Copies#decide} needs to know which copies are rivals of a
   * corrected entry.
   */
  private void revise() {
    for (Map<Stamp, Copy> event : events.values()) {
      if (event.size() > 1) {
        Iterator<ViewRow> revised =
            Revision.apply(event.values().stream().map(copy -> copy.row).toList()).iterator();
        event.values().forEach(copy -> copy.row = revised.next());
        // A correction whose credit is lost is a conflict even without a replacement, so a later
        // correction voids it above. But it has no event that an account could count as voided. It
        // becomes a plain correction again, and the later one reports the lost credit.
        event.values().stream()
            .filter(copy -> copy.row.status() == Status.VOIDED && !copy.row.hasEvent())
            .forEach(copy -> copy.row = copy.row.withoutEvent(null));
        // If the event has got a new copy, its corrections may have to be kept beyond their expiry.
        if (event.values().stream()
            .anyMatch(copy -> copy.stored == null && copy.row.correction() == null)) {
          build.kept.joined(event.values().stream().map(copy -> copy.row).toList());
        }
      }
    }
    identities.values().forEach(Copies::decide);
  }

  /** Reads the corrected rows that have no identity by which they could be found. */
  private void loadOriginals(List<ViewRow> added) {
    List<EntryRef> originals = added.stream().flatMap(row -> row.original().stream()).toList();
    build.rowsAt(originals).stream()
        .filter(row -> row.identity() == null && row.revision() == null)
        .forEach(row -> take(Copy.stored(row, null)));
  }

  private void take(Copy copy) {
    touched.add(copy);
    copiesOf(copy.row).ifPresent(copies -> copies.add(copy));
    Map<Stamp, Copy> event = events.isEmpty() ? null : events.get(copy.row.event());
    if (event != null) {
      event.put(copy.row.stamp(), copy);
    }
  }

  /**
   * Removes the rows of erased and expired entries, and tells {@link PeriodWriter} under which
   * {@link Fate} the account must go on counting each. The remaining copies are judged again after
   * each removal, so a duplicate can begin to count. An erased correction keeps its row, and loses
   * only its replacement.
   *
   * @param unguarded see {@link IndexSource#unguarded}
   */
  void remove(
      Collection<PendingRemovals.Removal> removed, RemovalSet.Expiries expiries, long unguarded) {
    // A row without copies needs no lookup.
    load(removed.stream().map(PendingRemovals.Removal::row).filter(ViewRow::copied).toList());
    // This is false if any correction of this batch that had to be kept has found no room.
    boolean keptAll = build.kept.removing(removed, periods, expiries, unguarded);
    for (PendingRemovals.Removal removal : removed) {
      ErasureCell erasure = removal.erasure();
      // A correction without a replacement has nothing to erase, and must stay in force.
      if (erasure != null && !removal.row().hasEvent()) {
        continue;
      }
      // Only the rows that have copies were asked for above. Any other is removed on its own.
      Optional<Copies> copies = copiesOf(removal.row()).filter(all -> removal.row().copied());
      Copy copy =
          copies.isPresent()
              ? copies.get().find(removal.row().stamp()).orElseThrow()
              : takeAlone(removal.row());
      // Use the loaded row, because removing one of its copies earlier in this loop may have
      // changed its status.
      ViewRow row = copy.row;
      copy.removed = true;
      copies.ifPresent(all -> all.remove(copy));
      // Copies that have expired too are about to be removed, and need no recheck.
      copies.ifPresent(
          all ->
              periods.outlived(
                  row, all.rows().filter(other -> !expiries.covers(other.ref(), other.stream()))));
      // If a remaining copy has the same content, the event itself is not lost with this row.
      boolean repeated = copies.filter(all -> all.hasContentOf(row.sighting())).isPresent();
      if (erasure != null) {
        periods.erased(row, erasure, !repeated);
        if (row.correction() != null) {
          // Copies of its event may still arrive, and must stay voided.
          copy.removed = false;
          copy.row = row.withoutEvent(null);
        }
      } else {
        Fate fate = ExpiredFate.of(row, repeated, keptAll, unguarded);
        if (fate != null) {
          periods.expired(row, fate);
        }
      }
    }
  }

  /** Registers a stored row that is changed without regard to any copies. */
  private Copy takeAlone(ViewRow row) {
    Copy copy = Copy.stored(row, null);
    touched.add(copy);
    return copy;
  }

  /** See {@link Ruling.Pin}. A row may have been removed meanwhile. */
  void pin(List<ViewRow> rows) {
    load(rows);
    pinCorrections(rows);
    for (ViewRow row : rows) {
      copiesOf(row)
          .flatMap(copies -> copies.find(row.stamp()))
          .filter(copy -> copy.row.sighting().equals(row.sighting()))
          .ifPresent(copy -> copy.pinned = row.status());
    }
    identities.values().forEach(Copies::decide);
  }

  /** Stores corrections as they were judged. They need no pin, because they have no copies. */
  private void pinCorrections(List<ViewRow> rows) {
    Map<EntryRef, ViewRow> ruled = new HashMap<>();
    rows.stream().filter(row -> row.correction() != null).forEach(row -> ruled.put(row.ref(), row));
    for (ViewRow stored : build.rowsAt(ruled.keySet())) {
      ViewRow row = Objects.requireNonNull(ruled.get(stored.ref()));
      // It may have been erased, voided or read again since it was judged.
      if (row.hasEvent() == stored.hasEvent()
          && (!row.hasEvent() || row.reading().equals(stored.reading()))
          && Objects.equals(row.revision(), stored.revision())) {
        takeAlone(stored).row = row;
      }
    }
  }

  private Optional<Copies> copiesOf(ViewRow row) {
    return Optional.ofNullable(row.identity()).map(identities::get);
  }

  /**
   * Loads the stored rows that share an identity with these rows, and those of {@link #events}.
   * Call it at most once, or a stored row would be loaded twice and become its own duplicate.
   */
  private void load(List<ViewRow> rows) {
    for (ViewRow row : rows) {
      Key identity = row.identity();
      if (identity != null) {
        identities.computeIfAbsent(identity, first -> new Copies());
      }
    }
    long[] hashes =
        Stream.concat(
                identities.keySet().stream(),
                events.keySet().stream().filter(event -> !identities.containsKey(event)))
            .mapToLong(Keys::bits)
            .toArray();
    for (byte[] content : build.index.withIdentities(hashes)) {
      take(build.copyOf(content));
    }
  }

  /** Writes the documents, and then the counts and spans, so that those are never ahead. */
  void finish() {
    Documents documents = new Documents(build.view);
    List<Key> deleted = new ArrayList<>();
    List<Document> added = new ArrayList<>();
    Map<Part, Counts> counts = new HashMap<>();
    for (Copy copy : touched) {
      ViewRow stored = copy.stored;
      if (copy.isChanged() && stored != null) {
        deleted.add(Keys.row(stored.stamp()));
        count(counts, stored, -1);
      }
      if (copy.isChanged() && !copy.removed) {
        added.add(documents.of(copy.row, copy.pinned, wordsOf(copy), !build.kept.has(copy.row)));
        count(counts, copy.row, 1);
        // Retention may delete such an entry, as it does a duplicate, before any statement has
        // counted it. The row is then the only record of it, and must be committed first.
        if (copy.row.status() != Status.COUNTED) {
          build.upkeep.mayExpire();
        }
      }
    }

    build.upkeep.written(added.size(), deleted.size());

    build.write(
        () -> {
          build.index.write(deleted, added);
          counts.forEach((part, change) -> build.counts.merge(part, change, Counts::plus));
          counts.keySet().forEach(part -> build.counts.remove(part, Counts.NONE));
          periods.finish();
        });
    if (build.hasCorrections) {
      new CorrectionAccounting(build).written(touched.stream().map(copy -> copy.row).toList());
    }

    for (Copy copy : touched) {
      if (!copy.removed) {
        build.statusChanges.written(copy.stored, copy.row);
      }
    }
  }

  private @Nullable String wordsOf(Copy copy) {
    if (copy.stored != null && !copy.reread) {
      return build.view.isSearchable() && copy.row.hasEvent()
          ? build.index.words(Keys.row(copy.row.stamp()))
          : null;
    }
    List<String> texts = copy.row.reading().texts();
    return texts.isEmpty() ? null : Analysis.joined(texts);
  }

  private void count(Map<Part, Counts> counts, ViewRow row, int change) {
    counts.merge(row.part(), Counts.of(row.status(), change), Counts::plus);
    periods.count(row, change);
  }
}
