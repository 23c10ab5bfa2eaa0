package io.parley.app.site.service.transfer;

import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.Proofs;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.Mark;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.Progress;
import io.parley.app.view.Correction;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.HeadsState;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the next page of entries for the other end of a site link, at a site or at headquarters.
 * It keeps no position itself: the receiver states its {@link Position} each time.
 *
 * <ol>
 *   <li>{@link Marks} checks the position against this node's logs. A forked log stops the link,
 *       unless the order says to resync.
 *   <li>{@link Slice} reads the next entries that are signed.
 *   <li>The entries that the receiver gets go into the page with their {@link Proofs}. Entries that
 *       expired or were lost before they could be sent are reported as a <b>gap</b>, and to
 *       headquarters also one by one.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class Sender {
  /** The usual size of a page, before compression. */
  public static final int PAGE_BYTES = 1 << 20;

  /**
   * After so many entries of other streams, a page is sent only to move the mark, so that the mark
   * stays ahead of cuts and the archive.
   */
  private static final long IDLE_ENTRIES = 10_000;

  /**
   * What a receiver is to get.
   *
   * @param receiver gets none of its own entries back
   * @param since entries that expired before this time are no gap
   * @param resync whether a forked log is sent again
   * @param fallback see {@link Marks#check}
   * @param complete what the receiver waits for; or null
   */
  public record Order(
      String receiver,
      List<String> patterns,
      long since,
      boolean resync,
      Position fallback,
      @Nullable Complete complete,
      int bytes) {}

  /**
   * A time before which this node has all of its cluster's entries.
   *
   * @param versions cover those entries
   */
  public record Complete(long time, VersionVector versions) {}

  /**
   * The result of a read.
   *
   * @param page null if there is nothing to send
   * @param cursor covers only what the receiver has had before the page
   * @param more whether entries may follow the page, or will be ready without a further write
   */
  public record Reading(@Nullable Page page, VersionVector cursor, boolean more) {}

  private final Host host;
  private final Marks marks;

  public Sender(Host host) {
    this.host = host;
    this.marks = new Marks(host);
  }

  /** The time of the last entry that the receiver has had and this cluster has lost; or 0. */
  public long lastLost(Progress progress) {
    return Position.marks(progress.getLanesList())
        .filter(marks::isLost)
        .mapToLong(Mark::getLatest)
        .max()
        .orElse(0);
  }

  public Reading read(Progress progress, Order order) {
    if (order.patterns().isEmpty()) {
      return new Reading(null, VersionVector.EMPTY, false);
    }
    if (host.reports().isUnsettled()) {
      throw new LinkException(
          LinkException.BEHIND,
          "Node %s sends no entries while a fork is reported or a file is partly imported"
              .formatted(host.self()));
    }
    HeadsState heads = host.heads().get();
    ReplicaState state = host.state();
    Position position = Position.of(progress.getLanesList());
    Marks.Checked checked = marks.check(position, order.fallback(), state);
    Position start = checked.position();
    VersionVector from = start.cursor(order.patterns()).minimum(state.version());
    Page.Builder page = Page.newBuilder().setBase(position.hash()).addAllPatterns(order.patterns());
    if (!checked.forked().isEmpty() && !order.resync()) {
      // The fork is reported once. No further page is sent if the receiver has recorded it.
      boolean known = checked.forked().equals(Set.copyOf(progress.getForkedList()));
      return new Reading(known ? null : page.addAllForked(checked.forked()).build(), from, false);
    }
    EntryFilter filter = Position.filter(order.patterns());
    Slice slice = new Slice(host, heads, state, filter, from, order.bytes());
    List<Mark> reached = reached(slice, from, state, heads);
    boolean readToEnd = !slice.more && !checked.undecided();
    Position next = start.advance(order.patterns(), reached, 0);
    VersionVector to = next.cursor(order.patterns()).minimum(state.version());
    Complete complete = order.complete();
    // The page also confirms the time if it has passed all entries from before it. Waiting for the
    // end of the log would not do, because a busy site always has entries that are not yet signed.
    if (complete != null
        && (readToEnd
            || (!checked.undecided() && !host.mayHaveEntries(filter, to, complete.versions())))) {
      next = next.advance(order.patterns(), List.of(), complete.time());
    }
    long gap = gap(slice, isGap(start, from, to, order));
    // Even a page without entries is sent if it changes what the receiver has recorded.
    boolean needed =
        checked.restarted()
            || progress.getForkedCount() > 0
            || gap > 0
            || next.complete(order.patterns()) > start.complete(order.patterns())
            || isWorthPassing(filter, from, to, slice, state);
    if (!needed) {
      return new Reading(null, from, !readToEnd);
    }
    List<Missed> missed = new ArrayList<>();
    List<Entry> selected = selected(slice, start, order, progress.getAsideList(), missed, page);
    Proofs.add(page, selected, slice::head, host.tiles());
    if (order.receiver().equals(Provenance.HQ)) {
      page.setListsMissed(true).addAllMissed(missed);
      if (gap > 0) {
        page.addAllMissed(cut(start, isGap(start, from, to, order)));
      }
    } else if (progress.getAsideCount() > 0) {
      // A site keeps no list, and learns of an entry that was set aside as a gap.
      gap =
          missed.stream()
              .filter(one -> !one.getErased())
              .mapToLong(Missed::getTo)
              .reduce(gap, Math::max);
    }
    page.addAllLanes(next.lanes()).setGap(gap).setRestarted(checked.restarted());
    return new Reading(page.build(), from, !readToEnd);
  }

  /**
   * The marks that the receiver has after the slice. No mark passes an unsigned entry, because a
   * crash can take such an entry back.
   */
  private List<Mark> reached(
      Slice slice, VersionVector from, ReplicaState state, HeadsState heads) {
    Map<Origin, Entry> last = new HashMap<>();
    slice.entries.forEach(entry -> last.put(entry.origin(), entry));
    List<Mark> reached = new ArrayList<>();
    slice
        .next
        .minimum(state.version())
        .above(from)
        .forEach(
            (origin, version) -> {
              OriginState log = state.of(origin);
              Entry entry = last.get(origin);
              long latest = entry == null ? 0 : entry.timestamp();
              long size = marks.sizeAt(log, version);
              if (size > 0 && size <= heads.log(origin).size()) {
                marks.of(log, version, size, latest).ifPresent(reached::add);
              } else if (entry != null) {
                // The cursor has passed unsigned entries, so the mark ends at the slice's last
                // entry
                // of this log, which is signed.
                marks
                    .of(log, entry.version(), entry.sequence() + 1, latest)
                    .ifPresent(reached::add);
              }
            });
    return reached;
  }

  /**
   * Whether moving the position is worth a page. It is if the page has entries, passes a cut, or
   * passes {@link #IDLE_ENTRIES} of other streams. It is also if it passes only duplicates, because
   * that lets retention go on.
   */
  private boolean isWorthPassing(
      EntryFilter filter, VersionVector from, VersionVector to, Slice slice, ReplicaState state) {
    if (!slice.entries.isEmpty() || host.mayHaveEntries(filter, from, to)) {
      return true;
    }
    for (Map.Entry<Origin, Long> end : to.above(from).entrySet()) {
      Origin origin = end.getKey();
      long after = from.get(origin);
      OriginState log = state.of(origin);
      if (end.getValue() - after > IDLE_ENTRIES
          && marks.sizeAt(log, end.getValue()) - marks.sizeAt(log, after) > IDLE_ENTRIES) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the entries that the receiver gets. It adds those that it misses to a list, and erased
   * corrections to the page.
   */
  private List<Entry> selected(
      Slice slice,
      Position start,
      Order order,
      List<EntryName> aside,
      List<Missed> missed,
      Page.Builder page) {
    RemovalSet.Erasures erasures = host.removals().erasures();
    Map<String, VersionVector> had = new HashMap<>();
    List<Entry> selected = new ArrayList<>();
    for (Entry entry : slice.entries) {
      Provenance from = entry.attributes().from();
      VersionVector cursor = had.computeIfAbsent(entry.stream(), one -> start.cursor(List.of(one)));
      // The slice begins at the cursor for all patterns together, so the receiver may have this
      // entry already under one of them. Nor does it get its own entries back, or any of
      // statements.
      if (entry.version() <= cursor.get(entry.origin())
          || (from != null && from.site().equals(order.receiver()))
          || StatementStreams.includes(entry.stream())) {
        continue;
      }
      Correction correction = Correction.in(entry).orElse(null);
      if (correction != null && SentCorrections.returns(host, correction, order.receiver())) {
        continue;
      }
      boolean erased = erasures.covers(entry) || ExpiredCopies.isErased(entry);
      boolean isAside = !aside.isEmpty() && aside.contains(RefusedEntry.name(entry));
      // An erased event is only reported. An erased correction is sent as a header, because it must
      // still void its event. Any other entry without a body, and one that an administrator has set
      // aside, is reported as lost.
      if (erased && correction == null) {
        missed.add(Shortfalls.single(entry, true));
      } else if (erased && !isAside) {
        page.addErasedCorrections(SentCorrections.erased(entry));
      } else if (!entry.hasBody() || isAside) {
        missed.add(Shortfalls.single(entry, false));
      } else {
        selected.add(entry);
      }
    }
    return selected;
  }

  /**
   * Tests whether an expiry has taken entries that the receiver has not had. An expiry is ignored
   * if this page does not advance in its log, if it is older than the order allows, or if its
   * stream is not sent in pages. Otherwise it must reach beyond the receiver's mark. That is
   * checked by timestamp too, where the expiry has one, because a log that is sent again starts at
   * an earlier version although the receiver has had its entries.
   */
  private static Predicate<ExpiryCell> isGap(
      Position start, VersionVector from, VersionVector to, Order order) {
    return expiry -> {
      Origin origin = expiry.upTo().origin();
      if (to.get(origin) <= from.get(origin)
          || expiry.timestamp() <= order.since()
          || expiry.name().equals(StatementStreams.MANIFESTS)
          || !Patterns.anyCovers(order.patterns(), expiry.name())) {
        return false;
      }
      Mark had = start.mark(expiry.name(), origin);
      return expiry.upTo().version() > had.getVersion()
          && (expiry.latest() == 0 || expiry.latest() > had.getLatest());
    };
  }

  /**
   * The latest timestamp of an entry that is gone unsent; or 0. Call it after the read, because
   * retention may delete entries during the read.
   */
  private long gap(Slice slice, Predicate<ExpiryCell> isGap) {
    return slice.entries.stream()
        .filter(entry -> entry.absence() != null && entry.absence().cause() == Absence.Cause.LOST)
        .mapToLong(Entry::timestamp)
        .reduce(host.removals().expiries().latest(isGap), Math::max);
  }

  /** The parts of gaps whose headers are gone too, so that their entries cannot be counted. */
  private List<Missed> cut(Position start, Predicate<ExpiryCell> isGap) {
    List<Missed> missed = new ArrayList<>();
    for (ExpiryCell expiry : host.store().all(ExpiryCell.KIND).stream().filter(isGap).toList()) {
      Origin origin = expiry.upTo().origin();
      List<String> stream = List.of(expiry.name());
      Mark had = start.mark(expiry.name(), origin);
      LogStart cut = host.store().start(origin).orElse(null);
      // If the headers beyond the mark can still be read, selected() reports their entries one by
      // one.
      if (cut == null
          || !cut.mayInclude(expiry.name())
          || host.log().first(Position.filter(stream)).get(origin) <= had.getVersion()) {
        continue;
      }
      // The range ends at the cut, or at the last expired entry if that is earlier. It begins after
      // the last entry that the receiver has had, and not before the time up to which the receiver
      // is complete. That time is ignored if it lies beyond the range's end.
      long to = Math.min(cut.timestamp(), expiry.latest() == 0 ? Long.MAX_VALUE : expiry.latest());
      long complete = start.complete(stream);
      if (to > had.getLatest()) {
        missed.add(
            Missed.newBuilder()
                .setStream(expiry.name())
                .setOrigin(origin.toString())
                .setFrom(Math.max(had.getLatest() + 1, complete <= to ? complete : 0))
                .setTo(to)
                .build());
      }
    }
    return missed;
  }
}
