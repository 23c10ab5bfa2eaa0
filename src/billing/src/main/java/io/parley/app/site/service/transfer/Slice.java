package io.parley.app.site.service.transfer;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.SignedLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.ReplicaState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the entries for one page of a site link, from a cursor on. It takes only entries that a
 * signed head covers, because each needs a proof. It ends between two commits, so that the receiver
 * stores a commit whole. The constructor does all the work.
 */
final class Slice {
  private static final int ENTRIES = 2048;

  /**
   * More than any commit can hold. A longer run of entries only looks like one commit, and is
   * divided.
   */
  private static final long MAX_BYTES = 128L << 20;

  private final Host host;
  private final HeadsState signed;
  private final ReplicaState state;
  private final EntryFilter filter;
  private final Map<Origin, Head> heads = new HashMap<>();

  /** Each identity once, in the log's order. */
  final List<Entry> entries = new ArrayList<>();

  /** The cursor after them. */
  VersionVector next;

  /** Whether selected entries may follow. */
  boolean more;

  /** Whether the next one waits for its signature or its body. */
  boolean blocked;

  /**
   * @param state covers the heads
   * @param bytes it ends at the last boundary before this size, or else at the first after it
   */
  Slice(
      Host host,
      HeadsState signed,
      ReplicaState state,
      EntryFilter filter,
      VersionVector from,
      long bytes) {
    this.host = host;
    this.signed = signed;
    this.state = state;
    this.filter = filter;
    this.next = from;
    int end = read(bytes);
    if (end < entries.size()) {
      entries.subList(end, entries.size()).clear();
      Map<Origin, Long> last = new HashMap<>();
      entries.forEach(entry -> last.put(entry.origin(), entry.version()));
      next = from.merge(VersionVector.of(last));
      more = true;
    }
  }

  /**
   * Reads until it has a whole commit, or can read no further, and returns how many of the entries
   * belong to the page.
   */
  private int read(long bytes) {
    long weight = 0;
    int ready = 0;
    while (true) {
      Feed feed =
          Feed.read(
              host.store(),
              host.index(),
              state,
              next,
              filter,
              host.writer().lostWrites(),
              ENTRIES,
              bytes);
      entries.addAll(feed.entries());
      next = feed.next();
      more = feed.more();
      for (; ready < entries.size() && isSigned(entries.get(ready)); ready++) {
        weight += entries.get(ready).weight();
      }
      blocked = feed.behind() || ready < entries.size();
      int end = (!more && !blocked) || weight > MAX_BYTES ? ready : lastBoundary(ready);
      if (end > 0 || blocked || !more) {
        return end;
      }
    }
  }

  /**
   * Whether a signed head covers an entry. An origin's head is chosen at its first entry and then
   * kept, and one that the writer has signed itself is preferred.
   */
  private boolean isSigned(Entry entry) {
    Head head =
        heads.computeIfAbsent(
            entry.origin(),
            origin -> {
              SignedLog log = signed.log(origin);
              return log.latestByWriter()
                  .filter(own -> own.size() > entry.sequence())
                  .or(log::latest)
                  .orElse(null);
            });
    return head != null && head.size() > entry.sequence();
  }

  /** The head that covers the entries of one of its origins. */
  Head head(Origin origin) {
    return Objects.requireNonNull(heads.get(origin));
  }

  /**
   * How many of the first entries hold whole commits; at most {@code max}. The commits of different
   * origins can be interleaved. So a backward pass marks each entry whose commit goes on, and a
   * forward pass finds the last point at which no origin is within a commit.
   */
  private int lastBoundary(int max) {
    boolean[] continued = new boolean[entries.size()];
    Map<Origin, Optional<Entry>> following = new HashMap<>();
    for (int i = entries.size() - 1; i >= 0; i--) {
      Entry entry = entries.get(i);
      continued[i] =
          following
              .computeIfAbsent(entry.origin(), origin -> after(entry))
              .filter(later -> sameCommit(entry, later))
              .isPresent();
      following.put(entry.origin(), Optional.of(entry));
    }
    Set<Origin> open = new HashSet<>();
    int end = 0;
    for (int i = 0; i < max; i++) {
      if (continued[i]) {
        open.add(entries.get(i).origin());
      } else {
        open.remove(entries.get(i).origin());
      }
      end = open.isEmpty() ? i + 1 : end;
    }
    return end;
  }

  /** The first selected entry of the same log that the feed has not passed. */
  private Optional<Entry> after(Entry entry) {
    Origin origin = entry.origin();
    return next.get(origin) >= state.version(origin)
        ? Optional.empty()
        : host.index().headers(filter, origin, next.get(origin), state.version(origin), 1).stream()
            .findFirst();
  }

  /**
   * Within a commit, each version is stamped one microsecond after the one before (invariant I13 of
   * the design).
   */
  private static boolean sameCommit(Entry entry, Entry later) {
    return later.timestamp() - entry.timestamp() == later.version() - entry.version();
  }
}
