package io.parley.view.index;

import io.parley.replica.ErasureCell;
import io.parley.view.Fate;
import io.parley.view.Reading;
import io.parley.view.ViewDefinition;
import io.parley.view.index.ViewRow.Status;
import io.parley.view.rows.Draft;
import io.parley.view.rows.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Adds and removes rows in one commit, together with their postings, copies, sums and counts. */
final class RowWriter {
  private static final byte[] POSTING = new byte[0];

  private record Summand(Key key, Cell empty, ViewRow row, boolean added) {}

  private final ViewDefinition view;
  private final Keys keys;
  private final Draft draft;
  private final List<Summand> summands = new ArrayList<>();
  private final Map<Part, Counts> counted = new HashMap<>();
  final PeriodWriter periods;

  RowWriter(ViewDefinition view, Keys keys, Draft draft) {
    this.view = view;
    this.keys = keys;
    this.draft = draft;
    this.periods = new PeriodWriter(view, keys, draft);
  }

  /** At most about how many stored rows change with one entry. */
  static int rowsOf(Reading reading) {
    return 7 + reading.fields().stream().mapToInt(List::size).sum();
  }

  void add(List<ViewRow> added) {
    draft.load(identities(added.stream()));
    for (ViewRow one : added) {
      Key position = one.position();
      Map<Key, Status> statuses =
          changeCopies(
              one, copies -> copies.add(position, Objects.requireNonNull(one.identified())));
      ViewRow row = one.with(statuses.getOrDefault(position, Status.COUNTED), statuses.size() > 1);
      periods.listing(row).forEach(key -> draft.insert(key, position.bytes()));
      draft.insert(keys.rows().plus(position), row.encode());
      draft.insert(keys.ref(row.part(), row.stamp().version()), position.bytes());
      terms(row).forEach(term -> draft.insert(term.plus(position), POSTING));
      count(row, true);
    }
  }

  /**
   * Removes rows by their positions, each with its erasure, or without one if it has expired.
   *
   * @param unguarded see {@link Indexer.Source#unguarded}
   */
  void remove(Map<Key, Optional<ErasureCell>> removed, long unguarded) {
    Set<Key> positions = removed.keySet();
    draft.load(positions.stream().map(keys.rows()::plus).toList());
    draft.load(identities(positions.stream().map(this::row)));
    for (Map.Entry<Key, Optional<ErasureCell>> one : removed.entrySet()) {
      Key position = one.getKey();
      // An earlier removal may have changed its status.
      ViewRow row = row(position);
      draft.delete(keys.rows().plus(position));
      draft.delete(keys.ref(row.part(), row.stamp().version()));
      periods.listing(row).forEach(draft::delete);
      terms(row).forEach(term -> draft.delete(term.plus(position)));
      count(row, false);
      changeCopies(row, copies -> copies.remove(position));
      one.getValue()
          .ifPresentOrElse(
              erasure -> periods.erased(row, erasure),
              () -> periods.gone(row, expired(row, unguarded)));
    }
  }

  /** The fate of a row that has expired before a statement has read it. */
  private Fate expired(ViewRow row, long unguarded) {
    Key identity = row.identity();
    if (row.copied()
        && identity != null
        && new Copies(draft.get(keys.identity(identity))).hasContentOf(row.sighting())) {
      return Fate.REPEATED;
    }
    if (row.status() != Status.COUNTED) {
      return row.status().fate();
    }
    // If retention has waited, the row repeats one whose statement the rows do not follow yet.
    return identity != null && row.stamp().timestamp() > unguarded ? Fate.REPEATED : Fate.LOST;
  }

  /** See {@link Ruling.Pin}. A row may have been removed meanwhile. */
  void pin(List<ViewRow> rows) {
    draft.load(identities(rows.stream()));
    rows.forEach(row -> changeCopies(row, copies -> copies.pin(row.position(), row.status())));
  }

  private ViewRow row(Key position) {
    return ViewRow.decode(
        Objects.requireNonNull(draft.get(keys.rows().plus(position)), "a view's row is missing"));
  }

  private List<Key> identities(Stream<ViewRow> rows) {
    return rows.flatMap(row -> Stream.ofNullable(row.identity())).map(keys::identity).toList();
  }

  /** Gives the row's other copies their new statuses, and returns the statuses of all. */
  private Map<Key, Status> changeCopies(ViewRow row, Consumer<Copies> change) {
    Key identity = row.identity();
    if (identity == null) {
      return Map.of();
    }
    Key key = keys.identity(identity);
    Copies copies = new Copies(draft.get(key));
    Map<Key, Status> before = copies.statuses();
    change.accept(copies);
    draft.put(key, copies.encode());
    Map<Key, Status> after = copies.statuses();
    after.forEach(
        (position, status) -> {
          Status was = before.get(position);
          if (was != null && (was != status || (before.size() > 1) != (after.size() > 1))) {
            ViewRow other = row(position);
            ViewRow changed = other.with(status, after.size() > 1);
            draft.put(keys.rows().plus(position), changed.encode());
            if (was != status) {
              count(other, false);
              count(changed, true);
            }
          }
        });
    return after;
  }

  /** The prefixes of a row's postings, which do not depend on its status. */
  private Set<Key> terms(ViewRow row) {
    Set<Key> terms = new HashSet<>();
    Stream.concat(Stream.ofNullable(row.entryKey()), Stream.ofNullable(row.reading().key()))
        .distinct()
        .forEach(key -> terms.add(keys.keyed(ErasureCell.hashOf(key))));
    String site = row.site();
    if (site != null) {
      terms.add(keys.site(site));
    }
    List<List<String>> fields = row.reading().fields();
    for (int i = 0; i < fields.size(); i++) {
      for (String value : fields.get(i)) {
        terms.add(keys.field(i, value));
      }
    }
    return terms;
  }

  /** Adds or removes all that depends on a row's status. */
  private void count(ViewRow row, boolean added) {
    counted.merge(row.part(), Counts.of(row.status(), added ? 1 : -1), Counts::plus);
    periods.count(row, added);
    if (row.status().isListed()) {
      Key posting = keys.listed().plus(row.position());
      if (added) {
        draft.insert(posting, POSTING);
      } else {
        draft.delete(posting);
      }
    } else if (row.status() == Status.COUNTED) {
      for (Grain grain : Grain.values()) {
        Cell cell = Cell.of(grain, row, view.values());
        long start = grain.window.start(row.reading().time(), view.zone());
        summands.add(new Summand(keys.cells(grain, start).plus(cell.id()), cell, row, added));
      }
    }
  }

  /**
   * Writes the sums and counts.
   *
   * @return the new counts of the parts that have changed
   */
  Map<Part, Counts> finish(Map<Part, Counts> before) {
    draft.load(summands.stream().map(Summand::key).toList());
    Map<Key, Cell> cells = new HashMap<>();
    for (Summand one : summands) {
      Sums sums = cells.computeIfAbsent(one.key(), key -> stored(key, one.empty())).sums();
      if (one.added()) {
        sums.add(one.row());
      } else {
        sums.remove(one.row());
      }
    }
    cells.forEach((key, cell) -> draft.put(key, cell.sums().count() == 0 ? null : cell.encode()));
    periods.finish();
    counted.replaceAll((part, change) -> before.getOrDefault(part, Counts.NONE).plus(change));
    draft.load(counted.keySet().stream().map(keys::counts).toList());
    counted.forEach(
        (part, counts) ->
            draft.put(keys.counts(part), counts.equals(Counts.NONE) ? null : counts.encode()));
    return counted;
  }

  private Cell stored(Key key, Cell empty) {
    byte[] content = draft.get(key);
    return content == null ? empty : Cell.decode(content, view.values());
  }
}
