package io.parley.app.view.index;

import io.parley.app.view.Correction;
import io.parley.app.view.DefinitionChange;
import io.parley.app.view.DefinitionChange.Reach;
import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Reading;
import io.parley.app.view.RejectedNames;
import io.parley.app.view.Sighting;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.Snapshot;
import io.parley.app.view.rows.Bytes;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.IdWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads entries again into an index that stays in use, after a change of the definition or an
 * upgrade. The result equals that of a new build.
 *
 * <p>For example, a price is doubled from February on. January's rows stay, and answer queries at
 * once, while February's are read again.
 *
 * <p>It covers the entries that the build had read before the change, because later ones are read
 * by the new {@link Recipe} anyway. Each step takes the next rows of the changed periods, fetches
 * their entries, and replaces the rows that differ. If skipped entries may count now, it reads all
 * entries instead, from the first that a changed period has. Its position commits with the rows,
 * and a further change makes it begin again.
 *
 * <p>Meanwhile the changed periods mix two definitions, so only queries for earlier times are
 * answered. After an upgrade, the old rows answer all queries, but no search by words that were
 * split in another way. In both cases closings, retention, thresholds and sinks wait, because what
 * they do cannot be taken back.
 *
 * <p>A row that a final statement has read cannot get another time or verdict in place, because
 * that statement's rulings would have to be undone. The view is then built from nothing.
 *
 * <p>For the writing thread, except for {@link #allows}, {@link #hasOldWords} and {@link
 * #progress}.
 */
final class Rereading {
  /** The entries of one step. Each step writes a segment, and a query may wait for it. */
  private static final int STEP_ENTRIES = 4096;

  private static final long STEP_BYTES = 4 << 20;

  /** Rows that lie further apart in their log are fetched separately. */
  private static final int MAX_GAP = 64;

  /** The value of {@link #usable} while no rereading is under way. */
  private static final long DONE = Tolerance.ALL_ROWS;

  private final Build build;

  /** The start of the first period that is read again. */
  private long from = Long.MAX_VALUE;

  /**
   * The event time up to which queries may use the rows. After a new price it is the start of the
   * first changed period. After an upgrade it is {@link EventTime#MAX}, which admits every query,
   * but no closing, because that asks for {@link Tolerance#ALL_ROWS}. Otherwise it is {@link
   * #DONE}.
   */
  private volatile long usable = DONE;

  /** Whether entries without a row are read too, because the new definition may count them. */
  private boolean readsSkipped;

  /** Whether some rows may have words that another release has split in another way. */
  private volatile boolean oldWords;

  /**
   * Whether rows were added or removed, and not only given new values. Which copy of an event
   * counts may then have changed, so the range must be compared with the statements again at the
   * end.
   */
  private boolean verdictsAtRisk;

  /** The range of the log that is read again, followed by how far the reading has got. */
  private VersionVector start = VersionVector.EMPTY;

  private VersionVector end = VersionVector.EMPTY;
  private volatile VersionVector position = VersionVector.EMPTY;

  Rereading(Build build) {
    this.build = build;
  }

  /**
   * Plans which entries to read again to get from one recipe to the other. Returns false if the
   * view must be built from nothing instead.
   */
  boolean plan(Recipe before, Recipe after) {
    if (!before.definition().equals(after.definition())) {
      DefinitionChange change = changeFrom(before).orElse(null);
      if (change == null
          || build.settled.keySet().stream().anyMatch(period -> period >= change.from())) {
        return false;
      }
      begin(change, change.from());
    } else if (before.defined() != after.defined() && build.view.earlier().isEmpty()) {
      // Equal text with another time: the view was deleted and defined again, which asks for a new
      // index. A definition with earlier versions keeps its index even then.
      return false;
    }
    boolean otherWords =
        before.analysis() != after.analysis() && build.index.read(Snapshot::hasWords);
    oldWords |= otherWords;
    // The hash also changes if a new definition merely uses another zone. The rules themselves
    // have changed only if the old definition's zones now have another hash than they had.
    boolean otherRules =
        before.zoneRules() != after.zoneRules()
            && before.zoneRules()
                != Recipe.hashOf(ViewDefinition.parse(before.definition()).zones());
    if (before.format() != after.format() || otherRules || otherWords) {
      begin(new DefinitionChange(Long.MIN_VALUE, Reach.LOG), EventTime.MAX);
    }
    return true;
  }

  private Optional<DefinitionChange> changeFrom(Recipe before) {
    try {
      return DefinitionChange.between(
          ViewDefinition.parse(before.definition()).with(build.view.closed()), build.view);
    } catch (InvalidInputException e) {
      // A later release has made the index.
      return Optional.empty();
    }
  }

  /**
   * Starts a rereading, or widens the one under way and starts it again.
   *
   * @param usableUntil the time up to which queries may use the rows meanwhile
   */
  private void begin(DefinitionChange change, long usableUntil) {
    if (change.reach() == Reach.ROWS
        && build.spans.all().stream().allMatch(span -> span.period() < change.from())) {
      // No row is in the changed periods, so this change adds nothing to read.
      return;
    }
    end = build.cursor;
    if (change.reach() == Reach.LOG) {
      start = VersionVector.EMPTY;
    } else if (isDone()) {
      // Begin with an empty range. A rereading under way keeps its start, to finish its periods.
      start = end;
    }
    from = Math.min(from, change.from());
    usable = Math.min(usable, usableUntil);
    readsSkipped |= change.reach() != Reach.ROWS;
    // Move the start back to just before the first row, or skipped entry, of the changed periods.
    Map<Origin, Long> before = new HashMap<>(end.asMap());
    build.spans.all().stream()
        .filter(span -> span.period() >= from)
        .forEach(span -> before.merge(span.origin(), span.first() - 1, Math::min));
    start = start.minimum(VersionVector.of(before));
    if (readsSkipped) {
      start = build.observations.forgetSkipped(from).reduce(start, VersionVector::minimum);
    }
    moveTo(start);
  }

  /** Sets the position, and ends the rereading if that has reached the end. */
  private void moveTo(VersionVector next) {
    position = next;
    if (position.covers(end)) {
      if (verdictsAtRisk) {
        build.state = build.state.comparedUpTo(build.state.compared().minimum(start));
      }
      oldWords = false;
      from = Long.MAX_VALUE;
      usable = DONE;
    }
  }

  boolean hasOldWords() {
    return oldWords;
  }

  boolean isDone() {
    return allows(Tolerance.ALL_ROWS);
  }

  /** Whether the rows before this time may be read. */
  boolean allows(long until) {
    return until <= usable;
  }

  /** From 0 to 1; empty when it is done. */
  OptionalDouble progress() {
    return isDone()
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) start.lacks(position) / start.lacks(end));
  }

  /** Whether a row may still be of an earlier definition. */
  boolean isOutdated(ViewRow row) {
    return row.reading().time() >= usable
        && row.ref().isCoveredBy(end)
        && !row.ref().isCoveredBy(position);
  }

  /** The entries of one step, with the stored rows of their versions. */
  record Batch(List<Entry> entries, Map<Long, Copies.Copy> rows, VersionVector next) {}

  /** Reads the next batch, and changes nothing. Empty while the next entry waits for its body. */
  Optional<Batch> fetch(IndexSource source) {
    ReplicaState state = source.state().get();
    EntryFilter filter = build.view.filter();
    Origin origin = end.above(position).keySet().iterator().next();
    long last = end.get(origin);
    // A batch has one origin's versions after "at" up to "last". It begins after the log's cut.
    long at =
        Math.min(
            last, Math.max(position.get(origin), source.log().cuts(state, filter).get(origin)));
    last = Math.min(last, at + STEP_ENTRIES);
    NavigableMap<Long, Copies.Copy> rows = rows(origin, at, last);
    List<Entry> entries = new ArrayList<>();
    for (long bytes = STEP_BYTES; at < last && bytes > 0; ) {
      long upTo = last;
      if (!readsSkipped) {
        // Only entries with rows are needed, so jump to just before the next row, or to the end.
        at = Objects.requireNonNullElse(rows.higherKey(at), last + 1) - 1;
        upTo = endOfRun(rows, at);
      }
      List<Entry> page =
          at == upTo
              ? List.of()
              : source.page(filter, origin, at, upTo, Indexer.PAGE_ENTRIES, bytes);
      at = page.isEmpty() ? upTo : page.get(page.size() - 1).version();
      for (Entry entry : page) {
        bytes -= entry.weight();
        if (filter.matches(entry) && (readsSkipped || rows.containsKey(entry.version()))) {
          if (entry.hasBody()) {
            entries.add(entry);
          } else if (state.of(origin).pruning().isUnverified(entry)) {
            // The body may yet arrive. Any other entry without a body is gone, and is passed over.
            return Optional.empty();
          }
        }
      }
    }
    return Optional.of(new Batch(entries, rows, position.with(origin, at)));
  }

  /**
   * The last version of the rows that follow {@code after} with gaps of at most {@link #MAX_GAP}.
   */
  private static long endOfRun(NavigableMap<Long, ?> rows, long after) {
    long last = after;
    for (long version : rows.tailMap(after, false).keySet()) {
      if (version - last > MAX_GAP) {
        break;
      }
      last = version;
    }
    return last;
  }

  private NavigableMap<Long, Copies.Copy> rows(Origin origin, long after, long upTo) {
    return build.index.read(
        snapshot -> {
          NavigableMap<Long, Copies.Copy> rows = new TreeMap<>();
          snapshot.forEachNamed(
              Keys.row(origin, after + 1),
              Keys.row(origin, upTo + 1),
              readsSkipped ? Long.MIN_VALUE : from,
              Long.MAX_VALUE,
              chunk ->
                  chunk.stream()
                      .map(build::copyOf)
                      .forEach(copy -> rows.put(copy.row.stamp().version(), copy)));
          return rows;
        });
  }

  /** Replaces the rows of a batch. Returns false if the view must be built from nothing. */
  boolean write(Batch batch, RemovalSet removals, Function<Entry, IdWindow> windows) {
    EntryReader reader = new EntryReader(build.view);
    RowWriter values = new RowWriter(build);
    List<ViewRow> removed = new ArrayList<>();
    List<ViewRow> added = new ArrayList<>();
    for (Entry entry : batch.entries()) {
      if (removals.covers(entry)) {
        continue;
      }
      Copies.Copy stored = batch.rows().get(entry.version());
      Reading reading =
          build
              .observations
              .read(reader, entry, build, position, from)
              .map(one -> RejectedNames.withKey(build.view, entry, one))
              .orElse(null);
      if (reading != null && stored != null && keepsVerdict(stored.row, reading)) {
        // A stored row lacks its texts, so those of a changed period are always written again.
        if (!reading.withoutTexts().equals(stored.row.reading())
            || (build.view.isSearchable() && reading.time() >= from)) {
          values.update(stored, reading);
        }
      } else if (reading != null || (stored != null && stored.row.hasEvent())) {
        // The entry gains a row, loses it, or changes its verdict, so its old row is replaced.
        Stream.ofNullable(stored).forEach(copy -> removed.add(copy.row));
        if (reading != null) {
          added.add(ViewRow.of(build.view, entry, reading, windows));
        } else if (Correction.in(entry).isPresent()) {
          added.add(ViewRow.ofCorrection(entry));
        }
      }
    }
    if (Stream.concat(removed.stream(), added.stream()).anyMatch(values.periods::isSettled)) {
      // A final statement has read one of these rows, and its rulings cannot be undone.
      return false;
    }
    values.finish();
    if (!removed.isEmpty() || !added.isEmpty()) {
      verdictsAtRisk = true;
      RowWriter verdicts = new RowWriter(build);
      verdicts.replace(removed, added);
      verdicts.finish();
    }
    build.upkeep.reread(batch.entries().size());
    moveTo(batch.next());
    return true;
  }

  /**
   * Whether a row would keep its {@link Sighting}, and with it its standing among its copies and
   * corrections.
   */
  private boolean keepsVerdict(ViewRow row, Reading next) {
    boolean rejected = next.rejection() != null;
    // With the same time and the same outcome, the sighting can change only for a readable entry
    // with an identity in a view without "time". There it hashes the key, fields and values.
    return row.hasEvent()
        && row.reading().time() == next.time()
        && (row.reading().rejection() != null) == rejected
        && (rejected
            || build.view.time() != null
            || row.identity() == null
            || row.sighting().event() == Sighting.eventOf(build.view, next));
  }

  Bytes.Writer encode() {
    Bytes.Writer out = new Bytes.Writer();
    return isDone()
        ? out
        : out.fixed(from)
            .fixed(usable)
            .natural(readsSkipped ? 1 : 0)
            .natural(verdictsAtRisk ? 1 : 0)
            .vector(start)
            .vector(position)
            .vector(end)
            .natural(oldWords ? 1 : 0);
  }

  void restore(Bytes.Reader in) {
    if (in.hasMore()) {
      from = in.fixed();
      usable = in.fixed();
      readsSkipped = in.count() == 1;
      verdictsAtRisk = in.count() == 1;
      start = in.vector();
      position = in.vector();
      end = in.vector();
      oldWords = in.count() == 1;
    }
  }
}
