package io.parley.app.view.index;

import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Trace;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the rejected entries and conflicts that a query's totals leave out, so that the response
 * can mention them. See {@link ViewReader#omitted}.
 */
final class OmittedEntries {
  private final ViewReader reader;

  private final ViewDefinition view;

  OmittedEntries(ViewReader reader) {
    this.reader = reader;

    this.view = reader.view;
  }

  Counts count(Selection selection) {
    return listed(selection).plus(new Counts(0, 0, lostCredits(selection), 0));
  }

  /**
   * Whether an entry outside the slice's keys may be missing from their totals all the same. The
   * number of those entries is not told, because they may as well be other customers'.
   */
  boolean hasUnknownKey(Selection selection) {
    Slice slice = selection.slice();
    if (slice.keys().isEmpty()) {
      return false;
    }
    Selection anyKey = selection.within(new Slice(Set.of(), slice.sites()));
    if (lostCredits(anyKey) > 0) {
      return true;
    }
    Counts all = reader.build.counts(selection.streams());
    boolean[] keyless = {false};
    Set<Key> disputed = new HashSet<>();
    if (all.rejected() + all.conflicts() > 0) {
      reader.forEachListed(
          anyKey,
          row -> {
            String key = reader.keyOf(row);
            if (!slice.hasKey(key) && mayBelong(row, anyKey)) {
              keyless[0] |= key == null && row.reading().rejection() != null;
              if (row.status() == ViewRow.Status.CONFLICT) {
                disputed.add(row.event());
              }
            }
          });
    }
    // A conflict may name another customer than the entry that counts, and either may be right.
    return keyless[0]
        || reader.events(disputed).values().stream()
            .flatMap(List::stream)
            .anyMatch(
                row -> row.status() == ViewRow.Status.COUNTED && reader.isVisible(slice, row));
  }

  /** The conflicts that no row shows; see {@link Ruling.Uncredited}. Their keys are unknown. */
  private long lostCredits(Selection selection) {
    return reader
        .build
        .traces()
        .matching(
            Trace.Kind.CREDIT,
            facts -> {
              Period owing = view.periodNamed(facts.period());
              return selection.streams().test(facts.stream())
                  && selection.slice().has(null, facts.site())
                  && owing.start() < selection.to()
                  && selection.from() < owing.end();
            })
        .count();
  }

  /** Counts the rejected entries and conflicts that have rows. */
  private Counts listed(Selection selection) {
    Counts all = reader.build.counts(selection.streams());
    boolean isWhole =
        selection.from() == EventTime.MIN
            && selection.to() == EventTime.MAX
            && !selection.needsKey()
            && !selection.needsSite();
    // The streams' counts are exact if they are zero, or if the query selects all their entries.
    if (all.rejected() + all.conflicts() == 0 || isWhole) {
      return new Counts(0, 0, all.conflicts(), all.rejected());
    }
    Counts[] counts = {Counts.NONE};
    reader.forEachListed(
        selection,
        row ->
            counts[0] = counts[0].plus(Counts.of(row.status(), mayBelong(row, selection) ? 1 : 0)));
    return counts[0];
  }

  private boolean mayBelong(ViewRow row, Selection selection) {
    Reading reading = row.reading();
    String key = reader.keyOf(row);
    // A conflict also puts in doubt the entry that counts, which may have another key.
    return (row.status() == ViewRow.Status.CONFLICT
            || key == null
            || selection.key() == null
            || key.equals(selection.key()))
        && selection.matchesSite(row.site())
        && (EntryReader.isUndated(view, reading)
            || (selection.from() <= reading.time() && reading.time() < selection.to()));
  }
}
