package io.parley.app.statement;

import io.parley.app.view.index.Cell;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the figures of a statement that totals must hide, because their entries were erased after
 * the statement was made.
 *
 * <p>Once a period's entries have expired, totals are read from its statements. Each {@link Line}
 * has <b>groups</b>: the sums of one key for one stream, site and set of field values. A signed
 * group cannot be changed, so it is hidden whole if all its entries are erased ({@link #hasAll}),
 * and flagged if some may be ({@link #mayHaveSome}).
 *
 * <p>Suppose that January's statement bills acme's sales of 4 and 8 in one group. Erasing the key
 * acme hides the group. Erasing only the 4 leaves the total at 12, and flags it. {@link
 * ErasedTraces} tells how many entries of a group were erased. An entry that had expired before its
 * erasure has no trace, so every group that fits its header is flagged.
 *
 * <p>An <b>unheard</b> erasure is older than the statement, but had not reached the statement's
 * node: n2 erases acme during a split, and n1 then forces a closing that still bills acme. It is
 * treated like a later erasure, except that it does not hide a group with a newer sale. For one
 * thread.
 */
public final class ErasedGroups {
  private final Erasures erasures;

  /** When the statement was made. An erasure from then on cannot be reflected in its figures. */
  private final long openedAt;

  /** The writes, and so the erasures, that the statement's node had when it made the statement. */
  private final VersionVector known;

  private final ErasedTraces traces;

  /** As {@link ErasedTraces#billed}, without the groups of the lines passed to {@link #see}. */
  private final Map<Integer, Long> inUnseenLines;

  /** Whether an erased entry may be in any group at all, so that every group is flagged. */
  private boolean anyGroupInDoubt;

  /** The sites whose entries may have been erased without leaving a trace here. */
  private final Set<String> untracedSites = new HashSet<>();

  /** The stream and partition of each erased entry that may be billed, and has left no trace. */
  private final Set<Place> untracedPlaces = new HashSet<>();

  /** The erasures of keys that the figures may not reflect, and that end before the statement. */
  private final List<ErasureCell> unheardKeys;

  /** At a site, the erasures of other sites, whose entries are among those from headquarters. */
  private final List<ErasureCell> relayed = new ArrayList<>();

  private final ReadHeaders headers;

  /** Whether the view groups by the entries' own keys, and not by a key from their payloads. */
  private final boolean ownKeys;

  /** The least timestamp of a billed entry. An erasure from before it concerns none of them. */
  private final long earliest;

  private boolean hidesTooMuch;

  /**
   * What a header reveals of an entry's group: its stream, and the partition (a short hash) of its
   * key. The partition is that of no key if the view takes its keys from the payload.
   */
  private record Place(String stream, int partition) {}

  public ErasedGroups(
      Statement statement, ReadHeaders headers, PeriodRows rows, Erasures erasures) {
    Summary summary = statement.summary();
    this.erasures = erasures;
    this.headers = headers;
    this.openedAt = summary.place().opened();
    this.earliest = summary.figures().earliest();
    this.ownKeys = summary.heading().definition().key() == null;
    VersionVector cursor = summary.cursor();
    this.known = cursor.merge(Objects.requireNonNullElse(summary.erasers(), VersionVector.EMPTY));
    // These are the erasures that the statement's figures may not reflect.
    List<ErasureCell> unreflected =
        erasures.all().stream()
            .filter(one -> time(one) >= openedAt || isUnheard(one, summary, cursor))
            .toList();
    Set<Long> unheardTimes =
        unreflected.stream()
            .map(ErasedGroups::time)
            .filter(time -> time < openedAt)
            .collect(Collectors.toSet());
    // These erasures of keys reach only to a time before the statement, so they may have taken just
    // a part of a group. For a site's erasure, that time can precede its record here.
    this.unheardKeys =
        unreflected.stream()
            .filter(one -> one.entry() == null && Math.min(time(one), until(one)) < openedAt)
            .toList();
    this.traces = new ErasedTraces(statement, headers, rows, unheardTimes, this::heardTimes);
    this.anyGroupInDoubt = traces.hasOtherDefinition();
    this.inUnseenLines = new HashMap<>(traces.billed);
    // An entry that was gone before the view could read it has no trace. If such an entry is not
    // older than all billed ones, it may be billed itself.
    boolean tracesIncomplete =
        Math.max(rows.traces().unreadErased(), rows.traces().unreadExpired()) >= earliest;
    for (ErasureCell one : unreflected) {
      Provenance.Scope scope = one.scope();
      if (scope == null) {
        addOwnErasure(one.entry(), tracesIncomplete);
      } else {
        if (!scope.site().equals(Provenance.HQ)) {
          relayed.add(one);
        }
        if (flagsWholeSite(scope, time(one), tracesIncomplete)) {
          untracedSites.add(scope.site());
        }
      }
    }
  }

  /**
   * Flags the groups that an erasure made in this cluster may concern without a trace to show it.
   *
   * @param entry the erased entry; null if a key was erased
   */
  private void addOwnErasure(@Nullable EntryRef entry, boolean tracesIncomplete) {
    // Only the erasure of a key, in a view that groups by the entries' own keys, needs no traces,
    // because hasErasedKey finds its groups.
    anyGroupInDoubt |= tracesIncomplete && (entry != null || !ownKeys);
    if (!anyGroupInDoubt && entry != null && !traces.has(entry)) {
      flagByHeader(entry);
    }
  }

  /** Whether an erasure that has come over a site link may concern any group of its site. */
  private boolean flagsWholeSite(Provenance.Scope scope, long recorded, boolean tracesIncomplete) {
    if (scope.latestEnd(recorded) <= earliest) {
      // Its span ends before the first billed entry.
      return false;
    }
    if (scope.ofEntry()) {
      // It names the entry by a hash of its identity, which tells no group. The span's start does
      // not rule out that the statement has billed the copy, because the site's clock may have
      // been ahead when it wrote the entry.
      return true;
    }
    // It names a key. That makes up for missing traces, unless the groups have keys from payloads,
    // or the span ends before the statement and so may take only a part of a group.
    return tracesIncomplete && (!ownKeys || scope.to() < openedAt);
  }

  /** The times of the erasures that the statement's node had when it made the statement. */
  private Set<Long> heardTimes() {
    return erasures.all().stream()
        .filter(this::wasKnown)
        .map(ErasedGroups::time)
        .collect(Collectors.toSet());
  }

  private boolean wasKnown(ErasureCell erasure) {
    return erasure.version() <= known.get(erasure.origin());
  }

  /** The time before which the erasure of a key takes entries. */
  private static long until(ErasureCell erasure) {
    Provenance.Scope scope = erasure.scope();
    return scope == null ? time(erasure) : scope.to();
  }

  private static long time(ErasureCell erasure) {
    return erasure.absence().time();
  }

  /**
   * Whether an erasure had not reached the statement's node. A statement of an earlier release has
   * no versions of the nodes that had written no entry, so their erasures count as heard unless the
   * node was missing.
   */
  private static boolean isUnheard(ErasureCell erasure, Summary summary, VersionVector cursor) {
    VersionVector erasers = summary.erasers();
    long read = (erasers == null ? cursor : cursor.merge(erasers)).get(erasure.origin());
    return time(erasure) > summary.figures().earliest()
        && erasure.version() > read
        && (read > 0 || erasers != null || summary.missing().contains(erasure.origin().node()));
  }

  /**
   * Flags the groups that may hold an erased entry which has no trace, because it had expired
   * before. If its header is cut too, that is every group.
   */
  private void flagByHeader(EntryRef entry) {
    if (headers.mayHaveBilled(entry)) {
      if (headers.isCut(entry)) {
        anyGroupInDoubt = true;
      } else {
        headers.header(entry).map(this::placeOf).ifPresent(untracedPlaces::add);
      }
    }
  }

  private Place placeOf(Entry entry) {
    return new Place(
        entry.stream(), ownKeys ? entry.header().partition() : EntryHeader.NO_PARTITION);
  }

  private Place placeOf(Cell group) {
    String key = ownKeys ? group.key() : null;
    return new Place(group.stream(), new EntryAttributes(key, null, null).partition());
  }

  /** Whether totals must leave a group out, because its entries were erased. */
  public boolean hasAll(Cell group) {
    if (hasErasedKey(group) || erasedCount(group) >= group.sums().count()) {
      return true;
    }
    long until = unheardUntil(group);
    if (until == 0) {
      return false;
    }
    Place place = placeOf(group);
    // The key may have been used again between its erasure and the statement. The group then has
    // entries that were not erased, and stays.
    if (headers.anySince(until, group.stream(), one -> placeOf(one).equals(place))) {
      return false;
    }
    hidesTooMuch |= headers.isCutSince(until);
    return true;
  }

  /**
   * Whether totals must leave a credit out, because an erasure hides what it takes back. If one
   * statement bills 10 and a supplement credits them, hiding only the first would give -10.
   *
   * @param hidden the {@link Cell#traceId}s of the groups that were left out of the period's
   *     earlier statements
   */
  public boolean hasCredit(Cell credit, Set<Integer> hidden) {
    return hasErasedKey(credit)
        || (!hidden.isEmpty() && hidden.contains(credit.traceId()) && mayTakeBackErased(credit));
  }

  /**
   * Whether a credit may be for an entry whose erasure this statement did not know, as a trace or
   * the credit's key shows. An entry that it knew to be erased had no values left to credit.
   */
  private boolean mayTakeBackErased(Cell credit) {
    return traces.mayBeCredited.contains(credit.traceId())
        || coversKey(
            new Erasures(erasures.all().stream().filter(one -> !wasKnown(one)).toList()),
            credit,
            0);
  }

  /** Whether a group that was left out may also have had entries that were not erased. */
  public boolean mayHideTooMuch() {
    return hidesTooMuch;
  }

  /**
   * Whether the group's key was erased after the statement, by an erasure that did not spare it.
   */
  private boolean hasErasedKey(Cell group) {
    long sparedUntil =
        traces.spared.isEmpty() ? 0 : traces.spared.getOrDefault(group.traceId(), 0L);
    return coversKey(erasures, group, Math.max(openedAt, sparedUntil + 1));
  }

  private static boolean coversKey(Erasures some, Cell group, long since) {
    String key = group.key();
    return key != null && some.coversKey(key, group.stream(), group.site(), since);
  }

  /** The time before which an unheard erasure takes the entries of a group's key; or 0. */
  private long unheardUntil(Cell group) {
    if (unheardKeys.isEmpty() || !coversKey(erasures, group, earliest)) {
      return 0;
    }
    long until = 0;
    for (ErasureCell one : unheardKeys) {
      if (coversKey(new Erasures(List.of(one)), group, earliest)) {
        until = Math.max(until, until(one));
      }
    }
    return until;
  }

  /** Whether the group's figures may include an erased entry. */
  public boolean mayHaveSome(Line line, Cell group) {
    return anyGroupInDoubt
        || untracedSites.contains(group.site())
        || (!untracedPlaces.isEmpty() && untracedPlaces.contains(placeOf(group)))
        || (Provenance.HQ.equals(group.site())
            && relayed.stream().anyMatch(one -> mayReach(one, group)))
        || unheardUntil(group) > 0
        // Traces name groups by their fields. Without fields, any erased entry may be in this
        // group.
        || (line.detail() == Line.Detail.FIELDS
            ? erasedCount(group) > 0
                || (!traces.doubtful.isEmpty() && traces.doubtful.contains(group.traceId()))
            : !traces.billed.isEmpty() || !traces.doubtful.isEmpty());
  }

  /** Whether an erasure that was relayed from another site may cover an entry of a group. */
  private boolean mayReach(ErasureCell erasure, Cell group) {
    String key = group.key();
    return (erasure.stream() == null || group.stream().equals(erasure.stream()))
        && (!ownKeys
            || Objects.requireNonNull(erasure.scope()).ofEntry()
            || (key != null && ErasureCell.hashOf(key).equals(erasure.target())));
  }

  /** Call it for each line that still exists, before {@link #outsideLines}. */
  public void see(Line line) {
    if (traces.billed.isEmpty()) {
      return;
    }
    if (line.detail() == Line.Detail.FIELDS) {
      line.groups().forEach(group -> inUnseenLines.remove(group.traceId()));
    } else {
      // Any erased entry may be one of this line.
      inUnseenLines.clear();
    }
  }

  /** How many billed entries were certainly erased and are in none of the lines seen. */
  public long outsideLines() {
    return inUnseenLines.values().stream().mapToLong(Long::longValue).sum();
  }

  private long erasedCount(Cell group) {
    return traces.billed.isEmpty() ? 0 : traces.billed.getOrDefault(group.traceId(), 0L);
  }
}
