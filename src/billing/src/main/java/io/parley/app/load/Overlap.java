package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the facts of how a file's rows relate to the stream's. {@link Doubts} asks about them.
 *
 * <p>First, {@link #see} is given each stored event. It ties the event to the row with its id,
 * which {@link Partners} does, or else to an equal row that no other event has taken. An event that
 * finds neither, and lies in the time that the file covers, is <b>missing</b> from the file. Then
 * {@link #classify} reads the file again, and sorts its new rows into the sets below.
 */
final class Overlap {
  /** Limits the memory of {@link #deferred}. Further events are matched at once. */
  private static final int MAX_DEFERRED = 10_000;

  /** The rows that equal a stored row which counts. */
  final RowSet equal = new RowSet();

  /** The rows that equal a stored row which a person or a later file has voided. */
  final BitSet voided = new BitSet();

  /** The rows that equal none, in a time in which a row was erased, or voided by a person. */
  final RowSet suspects = new RowSet();

  /** The rows that differ from a stored row with the same values in the proposed id columns. */
  final RowSet changed = new RowSet();

  /** The columns by which the first of those has found its stored row. */
  IdColumns.@Nullable Proposal changedBy;

  /** The other rows that equal none, in the time of the stored rows. */
  final RowSet inserted = new RowSet();

  /** The files that have equal rows, by source. */
  final Map<String, Stored> providers = new HashMap<>();

  /** The same sources, each with the number of its last load that may have such a row. */
  final Map<String, Long> providingLoads = new HashMap<>();

  /** The columns that the file lacks, of the rows of the files that it supersedes. */
  final Set<String> lackedColumns = new LinkedHashSet<>();

  /** The times of the equal rows, including those that earlier runs have dealt with. */
  final LongSummaryStatistics equalTime = new LongSummaryStatistics();

  final Partners partners;
  final RowMatching matching;
  final MissingRows missing;
  final MovedRows moved;

  /** The earliest time of any event that the node still has. */
  long earliest = Long.MAX_VALUE;

  /** The sums of the stream. */
  Totals before;

  /** How many stored events the {@link #suspects} may be. */
  long removed;

  /** Whether a new row has a stored row's id or content. */
  boolean sharesRows;

  /** A file without times whose columns are some of this file's, or the reverse; or null. */
  @Nullable Stored otherShape;

  /** A file whose row has the id of an equal one here, which is to be another event; or null. */
  @Nullable Stored inseparable;

  private final EntrySet held;
  private final FileRows file;
  private final ErasedRows erased;
  private final LoadOptions options;
  private final CurrentFiles files;
  private final List<String> predecessors;
  private final String source;
  private final long loaded;
  private final List<Load> undone;
  private final LongSummaryStatistics storedTime = new LongSummaryStatistics();

  /** This table and the next four count, for each hash, the rows that events have claimed. */
  private final HashTable own = new HashTable();

  private final HashTable inherited = new HashTable();
  private final HashTable counting = new HashTable();
  private final HashTable voidedByHand = new HashTable();
  private final HashTable told = new HashTable();

  /** The hashes of the rows that a load has voided: 2 if they are to stay out, and otherwise 1. */
  private final HashTable withdrawn = new HashTable();

  /** The numbers, or else the times, of the rows that a person has voided and the file lacks. */
  private final HashTable voidedPlaces = new HashTable();

  /** The stored rows that the file lacks but seems to restate, by {@link FileRows#number}. */
  private final Map<Long, Event> sameNumber = new HashMap<>();

  /** Events that equal a row. They wait, because an older one may have a better claim to it. */
  private final List<Event> deferred = new ArrayList<>();

  private boolean hasWithdrawn;

  Overlap(FileRows file, CurrentFiles files, RecentFiles recent, Resumption from, long loaded) {
    this.file = file;
    this.options = file.options;
    this.files = files;
    this.source = from.source();
    this.loaded = loaded;
    this.held = from.history().rows();
    this.undone = from.history().undone().toList();
    this.predecessors = options.supersedes() ? from.superseding : List.of();
    this.before = file.zero;
    this.partners = new Partners(file, options);
    this.matching = new RowMatching(file, options, partners);
    this.erased =
        new ErasedRows(file.input, files, recent, loaded > 0 && undone.isEmpty() ? source : "");
    this.moved = new MovedRows(file, files, recent);
    this.missing = new MissingRows(file, file.rows() <= loaded ? from.history() : History.NONE);
  }

  /** Takes the stream's next event. */
  void see(Event event) {
    before = before.plus(event.fields());
    Map<?, ?> row = event.asLoaded();
    earliest = Math.min(earliest, file.time.of(row).orElse(earliest));
    // An entry that a site has sent counts in the totals, but belongs to no file of this cluster.
    if (event.entry().containsKey("from")) {
      return;
    }
    erased.see(event);
    if (event.isErased()) {
      removed++;
    } else if (row.isEmpty()) {
      // A row that moves between two files comes back by its id, if its entry has one.
      boolean staysOut =
          event.superseded() && (event.id() == null || !options.has(Option.ID_FIELD));
      for (Map<?, ?> version : event.withdrawn()) {
        earliest = Math.min(earliest, file.time.of(version).orElse(earliest));
        long hash = file.hash(version);
        if (file.count(hash) > 0) {
          hasWithdrawn = true;
          withdrawn.put(hash, Math.max(withdrawn.get(hash), staysOut ? 2 : 1));
        }
      }
    } else if (isOfLoadedRow(event)) {
      if (file.comparesAll) {
        var _ = take(own, file.hash(row));
      }
    } else if (!matching.take(event) && !matchById(event)) {
      if (matchesByColumns(event)) {
        partners.matchByColumns(event);
      } else {
        matchByContent(event);
      }
    }
  }

  private boolean matchById(Event event) {
    boolean matched = partners.matchById(event);
    if (matched && options.separatesRowIds() && !held.contains(event.entry())) {
      files
          .of(event)
          .filter(one -> !one.source().equals(source) && !predecessors.contains(one.source()))
          .ifPresent(one -> inseparable = one);
    }
    return matched;
  }

  /** The rows of an undone load come again, so its entries are like those of another file. */
  private boolean isOfLoadedRow(Event event) {
    long number = JsonText.number(event.entry(), "sourceSequence");
    return loaded > 0
        && source.equals(event.entry().getString("source", ""))
        && undone.stream().noneMatch(load -> load.first <= number && number <= load.last);
  }

  /** A reload is to give rows their ids, so it stores them anew unless a file with ids has them. */
  private boolean matchesByColumns(Event event) {
    return partners.mayMatch(event)
        && (!options.has(Option.RELOAD)
            || files.of(event).filter(one -> one.history().sharesIds(options)).isPresent());
  }

  private void matchByContent(Event event) {
    Map<?, ?> row = event.asLoaded();
    // The event leaves with the file that this one supersedes. So it is not missing, and the equal
    // row must be stored in its place, and not be skipped for its sake.
    if (!event.fields().isEmpty() && !predecessors.isEmpty() && isLeaving(event)) {
      file.time.of(row).ifPresent(storedTime);
      lackedColumns.addAll(file.lackedColumns(row));
      sharesRows |= take(inherited, file.hash(row));
    } else if (file.isRelated(event, row)) {
      file.time.of(row).ifPresent(storedTime);
      file.possibleIds.seeStored(event);
      if (deferred.size() < MAX_DEFERRED && file.count(file.hash(row)) > 0) {
        deferred.add(event);
      } else {
        match(event, null);
      }
    }
  }

  private boolean isLeaving(Event event) {
    return files.of(event).filter(one -> predecessors.contains(one.source())).isPresent();
  }

  /**
   * Matches the events that have waited, after the last call of {@link #see}. Those that a person
   * has corrected go first. If two equal sales are stored and the file has one, the corrected sale
   * thus takes the row, and {@code --missing void} voids the other, which loses nobody's work.
   */
  void matchWaiting() throws IOException {
    matching.match(this::isLeaving);
    for (Event event : partners.unclaimed()) {
      if (file.isRelated(event, event.fields()) && !isLeaving(event)) {
        files.of(event).ifPresent(holder -> missing.add(event, holder));
      }
    }
    deferred.sort(Comparator.comparing(event -> event.original().isEmpty()));
    deferred.forEach(event -> match(event, null));
    deferred.clear();
  }

  /** Takes a row that an earlier file of the same dry run would have appended. */
  void pretend(Line line, Stored owner) {
    JsonObject place = JsonText.object("origin", owner.source(), "sequence", line.number());
    JsonObject entry = line.id() == null ? place : JsonText.object("id", line.id());
    Event event = new Event(entry, place, line.key(), line.fields(), Map.of(), List.of(), false);
    earliest = Math.min(earliest, file.time.of(line.fields()).orElse(earliest));
    if (!partners.matchById(event) && file.isRelated(event, line.fields())) {
      file.time.of(line.fields()).ifPresent(storedTime);
      file.possibleIds.seeStored(event);
      match(event, owner);
    }
  }

  /** Gives the event an equal row, or else records that the file lacks it. */
  private void match(Event event, @Nullable Stored known) {
    Map<?, ?> row = event.asLoaded();
    boolean counts = !event.fields().isEmpty();
    // If a person has corrected the amount from 10 to 12, the export may have either value.
    boolean taken =
        takeFree(counts ? counting : voidedByHand, file.hash(row))
            || (counts
                && !event.original().isEmpty()
                && takeFree(counting, file.hash(event.fields())));
    boolean restated = !taken && file.rowWith(file.number(row)) != 0;
    if (restated && file.proposal != null) {
      sameNumber.putIfAbsent(file.number(row), event);
    }
    if (!counts
        && !taken
        && file.proposal == null
        && (restated || (!file.isIdentified() && file.covers(row)))) {
      removed++;
      voidedPlaces.put(restated ? file.number(row) : file.time.of(row).orElseThrow(), 1);
    }
    boolean lacked = !taken && (file.covers(row) || (restated && file.proposal == null));
    boolean reshaped = !taken && otherShape == null && file.time.isEmpty() && isReshaped(row);
    if (!counts || !(taken || lacked || reshaped)) {
      return;
    }
    Stored holder = known == null ? files.of(event).orElse(null) : known;
    if (holder != null && taken) {
      // Another run may have stored the event after the file's record was read.
      long load =
          JsonText.number(event.entry(), "sourceSequence") > holder.bookmark().entries()
              ? SkippedRows.ANY_LOAD
              : holder.history().latest().map(one -> one.number).orElse(0L);
      providers.put(holder.source(), holder);
      providingLoads.merge(holder.source(), load, Math::max);
    } else if (holder != null && lacked) {
      missing.add(event, holder);
    } else if (holder != null) {
      otherShape = holder;
    }
  }

  private boolean isReshaped(Map<?, ?> row) {
    Set<String> names = file.columnsOf(row);
    return file.size() > 0 && names.containsAll(file.columns) != file.columns.containsAll(names);
  }

  private boolean take(HashTable taken, long hash) {
    boolean free = taken.get(hash) < file.count(hash);
    if (free) {
      taken.put(hash, taken.get(hash) + 1);
    }
    return free;
  }

  /** The tables do not limit each other, so a voided event keeps no other from taking its row. */
  private boolean takeFree(HashTable taken, long hash) {
    return taken.get(hash) + partners.rowsWith(hash) + reserved(hash) < file.count(hash)
        && take(taken, hash);
  }

  /** An interrupted supersession has stored some rows in both files, so the counts do not add. */
  private long reserved(long hash) {
    return Math.max(own.get(hash), inherited.get(hash));
  }

  /** Sorts the new rows, after the last event. */
  void classify(Target target) throws IOException {
    removed += file.rows() > loaded ? erased.seeCut(target, file.time) : 0;
    boolean apart =
        removed == 0
            && partners.isEmpty()
            && sameNumber.isEmpty()
            && file.possibleIds.isEmpty()
            && !hasWithdrawn
            && !moved.mayBeLate(file.time.from())
            && !file.time.isEmpty()
            && (storedTime.getMax() < file.time.from() || storedTime.getMin() > file.time.to());
    if (!apart) {
      file.forEach(this::classify);
      moved.find(target, event -> isOfLoadedRow(event) || isLeaving(event));
    }
  }

  private void classify(Line line, long row) {
    boolean isNew = row > loaded;
    if (partners.has(matching.matched(line))) {
      sharesRows |= isNew;
      return;
    }
    Map<?, ?> cells = line.fields();
    long hash = file.hash(cells);
    told.put(hash, told.get(hash) + 1);
    // Rows with one hash are handed out in this order: the reserved ones, those of events that
    // count, those of voided events, and the unmatched ones.
    long nth = told.get(hash) - reserved(hash);
    boolean taken = nth > 0 && nth <= counting.get(hash) + voidedByHand.get(hash);
    if (taken) {
      file.time.of(cells).ifPresent(equalTime);
      sharesRows = true;
    }
    if (nth <= 0 || !isNew) {
      return;
    }
    long time = file.time.of(cells).orElse(Long.MIN_VALUE);
    boolean inTime =
        time == Long.MIN_VALUE || (time >= storedTime.getMin() && time <= storedTime.getMax());
    boolean returns = nth == 1 && withdrawn.get(hash) == 2 && !options.supersedes();
    Event old =
        file.proposal == null
            ? file.possibleIds.eventLike(cells)
            : sameNumber.get(file.number(cells));
    if (taken && nth <= counting.get(hash)) {
      equal.add(row, line, cells);
    } else if (taken || returns) {
      voided.set(Math.toIntExact(row));
    } else if (old != null && !isVoidedAsMissing(old)) {
      if (changed.isEmpty()) {
        changedBy = file.proposal == null ? file.possibleIds.sharedBy(cells) : file.proposal;
      }
      changed.add(row, line, old.asLoaded());
    } else if (withdrawn.get(hash) == 0
        && (voidedPlaces.get(file.isIdentified() ? file.number(cells) : time) != 0
            || (old == null && (erased.mayBeAt(time, inTime) || erased.mayBeCut(time))))) {
      suspects.add(row, line, Map.of());
      if (options.restores()) {
        moved.see(line, row, time);
      }
    } else {
      moved.see(line, row, time);
      if (inTime) {
        inserted.add(row, line, Map.of());
      }
    }
  }

  private boolean isVoidedAsMissing(Event event) {
    return "void".equals(options.text(Option.MISSING)) && missing.contains(event);
  }
}
