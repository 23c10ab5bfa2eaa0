package io.parley.api.stream;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.CellFeed;
import io.parley.node.state.CellService;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The events of one client's watch on named items, such as registers: first their current values
 * and a {@code synced} marker, then the latest value of each item that changes. Frequent changes
 * are coalesced, but the last one is always sent.
 *
 * <p>An item is stored as <b>cells</b> ({@link NamedCell}), each with the origin and version of its
 * write. The stream's position and the client's cursor are version vectors, so they are valid at
 * any node: an item is sent again if it has a cell above them. {@link WatchIds} forms the ids.
 *
 * <p><b>Finding changes.</b> A stream that is behind attaches to the {@link CellFeed}, scans the
 * store up to that point, and reads each changed item. From then on it sends the feed's <b>cuts</b>
 * (the changes up to some commit), and reads nothing from the store unless the feed detaches it.
 *
 * <p><b>Resets.</b> If this node lacks a write that the client may have seen, the stream sends
 * {@code reset} and all values again, because it cannot tell a lost write from a late one. It also
 * resets if a deletion may have left no cell to find: the tombstone was purged before the stream
 * read it, or this node missed the tombstone and removed the value by <b>reconciliation</b>, which
 * compares its cells with a peer's.
 *
 * <p><b>Consistency.</b> The client's values are consistent if they are those after one commit.
 * Reads of the store may see later commits than the stream's position, so the values are consistent
 * once the position covers all that those reads can have seen. The first cut after the reads
 * achieves this, however busy the node is, and so does every further cut.
 */
public final class CellEvents implements EventSource {
  static final String RESET = "reset";

  private static final int PAGE = 50;

  /** A page that is sent as one event costs less, and so may have more items. */
  private static final int LARGE_PAGE = 500;

  /** A page ends once it reaches this size. */
  private static final int PAGE_CHARS = 128 * 1024;

  /** A scan pauses once it has found this many names. */
  private static final int MAX_CHANGED = 1024;

  private enum Phase {
    FIRST_VALUES,
    VALUES_AFTER_RESET,
    CHANGES
  }

  private final Map<CellKind<?>, WatchFilter> watched;
  private final Supplier<ReplicaState> state;
  private final CellService cells;
  private final CellScan scan;
  private final CellFeed.Follower follower;
  private final int pageItems;
  private final PendingItems pending = new PendingItems();
  private final Runnable pollSoon;

  /** Whether the {@code synced} event has data; see {@link WatchFormat}. */
  private final boolean syncedData;

  /** The changes up to here have been found, but may still be pending. */
  private VersionVector position;

  /** The position up to which all changes were sent, apart from values yet to be listed. */
  private VersionVector sent;

  private Phase phase = Phase.CHANGES;

  /** The versions of all values that the client may have. This can be ahead of the position. */
  private VersionVector shown;

  /** Whether the client may have deleted values that this node has yet to remove. */
  private boolean unreconciled;

  /** The cells that reconciliation had removed when the stream started over; -1 if not counted. */
  private long removals = -1;

  /** Whether the scan has found that a fork's writes were withdrawn. The client may have them. */
  private boolean withdrawn;

  /** Whether the next page must begin with {@code reset}. */
  private boolean resetDue;

  /** Whether {@code synced} was sent since the stream last started over. */
  private boolean synced;

  /** The number of log entries when last checked, since some counters change with each entry. */
  private long entries = -1;

  /** Whether the last scan left cells unread. */
  private boolean scanUnfinished;

  /** Where the follower was attached, until the scan has got there. */
  private @Nullable ReplicaState attachedAt;

  /** Whether the stream is within one of the feed's cuts. */
  private boolean inCut;

  /** Whether this page has read values or names from the store. */
  private boolean readStore;

  /**
   * Starts a watch with the current values, or resumes it after a cursor.
   *
   * @param watched at most one filter for each kind
   * @param after what the client has seen
   * @param cells the stored cells, which include every write that {@code state} covers
   * @param pollSoon asks for another page in a moment, also when there are no more now
   */
  public CellEvents(
      List<WatchFilter> watched,
      Optional<VersionVector> after,
      WatchFormat format,
      Supplier<ReplicaState> state,
      CellService cells,
      CellFeed feed,
      Runnable pollSoon) {
    this.watched = WatchFilter.byKind(watched);
    this.state = state;
    this.cells = cells;
    this.pollSoon = pollSoon;
    this.scan = new CellScan(cells);
    this.follower = WatchFilter.follower(feed, watched);
    this.pageItems = format == WatchFormat.PAGES ? LARGE_PAGE : PAGE;
    this.syncedData = format != WatchFormat.PLAIN;
    ReplicaState now = state.get();
    this.shown = now.version();
    this.unreconciled = !now.isReconciled();
    this.sent = after.orElse(now.version()).minimum(now.version());
    this.position = sent;
    if (after.isEmpty()) {
      startOver(now, Phase.FIRST_VALUES);
    } else if (!WatchIds.canResume(after.get(), now.version())) {
      reset(now);
    }
  }

  private void startOver(ReplicaState now, Phase next) {
    follower.detach();
    inCut = false;
    phase = next;
    position = now.version();
    shown = position;
    synced = false;
    unreconciled = !now.isReconciled();
    removals = unreconciled ? removals(now) : -1;
    scanUnfinished = false;
    entries = now.entries();
    pending.addAllWatched(watched.values());
  }

  /** Starts over with all values. */
  private void reset(ReplicaState now) {
    resetDue = true;
    startOver(now, Phase.VALUES_AFTER_RESET);
  }

  /**
   * Whether reconciliation has ended, or has removed further cells, so that a reset is due. It
   * lasts while a peer is unreachable, so the stream cannot wait for its end.
   */
  private boolean reconciledMore() {
    ReplicaState now = state.get();
    return unreconciled && (now.isReconciled() || (synced && removals(now) != removals));
  }

  private static long removals(ReplicaState now) {
    return now.origins().values().stream().mapToLong(one -> one.pruning().removals()).sum();
  }

  /** Whether the store has lost writes under the running stream. */
  private boolean storeLostWrites() {
    return !state.get().version().covers(shown) && !cells.visibleState().version().covers(shown);
  }

  @Override
  public EventPage next() {
    if (storeLostWrites() || reconciledMore()) {

      reset(state.get());
    }
    List<String> page = nextValues();
    List<Event> events = new ArrayList<>();
    if (resetDue) {
      resetDue = false;
      events.add(Event.ofMarker(RESET, idOfSent(), true));
    }
    shown = shown.merge(readStore ? cells.visibleState().version() : position);
    boolean complete = isComplete();
    for (int i = 0; i < page.size(); i++) {
      String json = page.get(i);
      // The first id does not advance the client, but records what it may see in this page. Only
      // the last id advances it, and only if no change is left.
      VersionVector first = i == 0 && phase != Phase.FIRST_VALUES ? idOfSent() : null;
      events.add(new Event(complete && i == page.size() - 1 ? id(position) : first, () -> json));
    }
    if (complete) {
      sent = position;
      phase = Phase.CHANGES;
      if (!synced && !scanUnfinished) {
        synced = true;
        events.add(Event.ofMarker("synced", id(position), syncedData));
      }
    }
    return new EventPage(events, scanUnfinished || !complete || reconciledMore());
  }

  /** Whether all changes up to the position are in the pages so far. */
  private boolean isComplete() {
    return pending.isEmpty() && !inCut;
  }

  /** Whether the pages so far leave the client with the values after one commit. */
  boolean isConsistent() {
    return synced && isComplete() && !scanUnfinished && position.covers(shown);
  }

  @Override
  public void close() {
    follower.close();
  }

  /** No node can resume from the empty vector, so a client that reconnects with it is reset. */
  private VersionVector id(VersionVector reached) {
    return unreconciled ? VersionVector.EMPTY : WatchIds.of(reached, shown);
  }

  private VersionVector idOfSent() {
    return phase == Phase.VALUES_AFTER_RESET ? VersionVector.EMPTY : id(sent);
  }

  /** The next page of current values. */
  private List<String> nextValues() {
    readStore = false;
    if (!isComplete() || !findChanges()) {
      // This page leaves out changes whose commits may not wake the stream again.
      pollSoon.run();
    }
    boolean room = pending.size() < pageItems;
    readStore |= pending.listMore(pageItems);
    // Keep scanning during a long listing. Otherwise purges would overtake the position, and the
    // stream would reset for ever.
    if (room && pending.hasListings()) {
      scanTo(state.get());
    }
    List<String> page = new ArrayList<>();
    int chars = 0;
    while ((inCut || pending.hasNext()) && page.size() < pageItems && chars < PAGE_CHARS) {
      Optional<String> json = inCut ? nextOfCut() : nextOfStore();
      json.ifPresent(page::add);
      chars += json.map(String::length).orElse(0);
    }
    return page;
  }

  /** Finds the next changes, and returns whether they include the latest commit. */
  private boolean findChanges() {
    ReplicaState now = state.get();
    unreconciled |= !now.isReconciled();
    if (!follower.isAttached()) {
      attachedAt = follower.attach(now);
    }
    if (attachedAt != null) {
      scanTo(attachedAt);
      attachedAt = scanUnfinished ? attachedAt : null;
      return false;
    }
    // The cut must cover what was shown, or it would replace newer values with older ones.
    Optional<ReplicaState> end = follower.cut(shown);
    end.ifPresent(cut -> shown = shown.merge(cut.version()));
    inCut = end.isPresent();
    return inCut;
  }

  private Optional<String> nextOfCut() {
    Optional<CellFeed.Item> next = follower.poll();
    Optional<ReplicaState> reached = follower.reached();
    if (reached.isPresent()) {
      position = position.merge(reached.get().version());
      entries = reached.get().entries();
    }
    inCut = next.isPresent() && reached.isEmpty();
    return next.flatMap(
        item ->
            Objects.requireNonNull(watched.get(item.name().kind()))
                .kind()
                .json(item.name().text(), item.cells(), item.state()));
  }

  private Optional<String> nextOfStore() {
    PendingItems.Item next = pending.next();
    readStore = true;
    return next.kind().json(next.name(), cells.read(next.kind().kind(), next.name()), state.get());
  }

  /** Collects some of the names that changed between the position and a state. */
  private void scanTo(ReplicaState end) {
    unreconciled |= !end.isReconciled();
    if (end.entries() != entries) {
      entries = end.entries();
      watched
          .values()
          .forEach(one -> one.ofTheLog().forEach(name -> pending.addIfWatched(one, name)));
    }
    VersionVector from = position;
    position =
        scan.read(from, end.version(), this::onCellFound, () -> pending.size() >= MAX_CHANGED);
    scanUnfinished = !position.covers(end.version());
    Set<Origin> scanned = position.above(from).keySet();
    if (!scanned.isEmpty()) {
      // Check for purges after the scan, because a purge may have run during it.
      ReplicaState now = cells.visibleState();

      if (withdrawn
          || scanned.stream().anyMatch(one -> CellScan.purged(now.of(one)) > from.get(one))) {

        withdrawn = false;
        reset(now);
      }
    }
  }

  private void onCellFound(NamedCell cell) {
    withdrawn |= CellKinds.traits(cell.kind()).withdrawsWrites(cell);
    WatchFilter one = watched.get(cell.kind());
    if (one != null) {
      pending.addIfWatched(one, cell.name());
    }
  }
}
