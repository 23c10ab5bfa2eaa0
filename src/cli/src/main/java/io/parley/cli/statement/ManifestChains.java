package io.parley.cli.statement;

import io.parley.app.statement.Manifest;
import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The verified manifests of one site, and the times that they cover. A {@link Manifest} is a site's
 * signed list of the entries that it has recorded, and names the time of the manifest before it.
 * Only an unbroken chain of them proves that the lists are complete. A restore of the site forks
 * the chain. Times are in microseconds since 1970.
 */
final class ManifestChains {
  /**
   * A manifest without its items. {@link Manifest} describes its times.
   *
   * @param skew how far the site's clock was ahead of headquarters'
   * @param listsView whether its streams include all that the view reads
   */
  private record Link(
      long previous, long since, long until, long skew, List<String> streams, boolean listsView) {}

  private static final String IF_UNINVOLVED =
      "If the site never writes to the view's streams, use a policy without it, and add --accept "
          + Cause.OTHER_SITE.label();

  /** The most that a site's clock is believed to be behind, because no site signs its skew. */
  private static final long MAX_SKEW = TimeUnit.MINUTES.toMicros(10);

  /** The manifests, by the time at which the site wrote them. */
  private final NavigableMap<Long, Link> byTime = new TreeMap<>();

  /** When each of the site's databases began to write manifests. A restore adds one. */
  private final NavigableSet<Long> starts = new TreeSet<>();

  /** When the site itself last erased anything; or 0. */
  private long erased;

  /** Entries until this time may have expired at the site before they could be sent; or 0. */
  private long lost;

  /** Whether the policy shows that the site has had more than one database. */
  final boolean replaced;

  /** The patterns that its manifests list. */
  final Set<String> streams = new TreeSet<>();

  ManifestChains(boolean replaced) {
    this.replaced = replaced;
  }

  void add(Manifest manifest, Provenance from, ViewDefinition view) {
    boolean listsView =
        view.streams().stream().allMatch(one -> Patterns.anyCovers(manifest.streams(), one.text()));
    byTime.put(
        from.time(),
        new Link(
            manifest.previous(),
            manifest.since(),
            manifest.until(),
            from.skew(),
            manifest.streams(),
            listsView));
    streams.addAll(manifest.streams());
    starts.add(manifest.started());
    erased = Math.max(erased, manifest.erased());
    lost = Math.max(lost, manifest.lost());
  }

  /** The time of the last manifest; or 0. */
  long last() {
    return byTime.isEmpty() ? 0 : byTime.lastKey();
  }

  /**
   * Whether an erasure that a manifest blames on headquarters may have been the site's own. The
   * site may have erased another version of the event, which takes this entry with it. Or it may
   * have erased the entry, and have forgotten that when it was restored from a backup.
   *
   * @param recorded when the entry was first written
   * @param hasVersions whether headquarters has several entries of the event
   */
  boolean mayHaveErased(long recorded, boolean hasVersions) {
    return (hasVersions && erased > recorded) || wasRestoredAfter(recorded);
  }

  /** Whether the site may have listed an entry, and then been unable to send it. */
  boolean mayHaveLost(long recorded) {
    return lost >= recorded || wasRestoredAfter(recorded);
  }

  private boolean wasRestoredAfter(long time) {
    return starts.size() > 1 && starts.last() > time;
  }

  /**
   * Returns the time until which an unbroken chain lists all entries since {@code start}; 0 if no
   * chain reaches far enough.
   *
   * @param end the period's end, which the chain must reach
   * @param requestedAt when the closing asked for manifests, which the chain must reach too
   */
  long completeUntil(long start, long end, long requestedAt) {
    return completeUntil(start, end, requestedAt, Link::listsView);
  }

  private long completeUntil(long start, long end, long requestedAt, Predicate<Link> lists) {
    // This collects the times of the manifests whose chain reaches back to start without a gap.
    Set<Long> unbroken = new HashSet<>();
    long until = 0;
    for (Map.Entry<Long, Link> one : byTime.entrySet()) {
      Link link = one.getValue();
      // Nothing since start may have expired unlisted. The previous manifest is not needed if it
      // was written before start, because it lists only entries from before its own time.
      if (lists.test(link)
          && link.since() < start
          && (link.previous() < start || unbroken.contains(link.previous()))) {
        unbroken.add(one.getKey());
        // The request was timed by the clock of headquarters, and until() by the site's. So the
        // request is moved back by as much as the site's clock was behind, up to MAX_SKEW.
        if (link.until()
            >= Math.max(end, requestedAt + Math.max(-MAX_SKEW, Math.min(0, link.skew())))) {
          until = Math.max(until, link.until());
        }
      }
    }
    return until;
  }

  /**
   * Whether the manifests list every entry that the site can have sent to a stream by some time. An
   * entry without a body that they do not list is then not this site's. That needs a site that has
   * only ever had one database, which already wrote manifests by then. Its unbroken chain must list
   * the stream, and reach {@link #MAX_SKEW} beyond that time, because the clocks may differ.
   *
   * @param stored the time at which headquarters stored the entry, by its own clock
   */
  boolean listsAllSent(String stream, long stored) {
    // A start of 1 demands a chain from the very beginning: only a manifest with neither a
    // predecessor nor expired entries has times of 0, which are less.
    return !replaced
        && starts.size() == 1
        && began() <= stored
        && completeUntil(
                1, stored + MAX_SKEW, 0, link -> Patterns.anyCovers(link.streams(), stream))
            > 0;
  }

  /** Why {@link #completeUntil} has found no chain. */
  String shortfall(long start) {
    if (byTime.isEmpty()) {
      return "this source has no manifest that the policy's keys prove. Both ends need version 1.1.0, and the site's rules must name a stream of the view. "
          + IF_UNINVOLVED;
    }
    if (byTime.values().stream().noneMatch(Link::listsView)) {
      return "its manifests list only %s, so nothing shows what it has recorded in the view's streams. %s. Otherwise add them to its rules, and close the period again"
          .formatted(String.join(", ", streams), IF_UNINVOLVED);
    }
    // With no end to reach, this finds how far the unbroken chain goes.
    long until = completeUntil(start, 0, 0);
    boolean broken = byTime.values().stream().anyMatch(link -> link.until() > until);
    return broken
        ? "no manifest covers the time after %s. One is absent or lists other streams, or entries expired before they were listed"
            .formatted(time(Math.max(start, until)))
        : "its manifests end at %s. Close the period again while the site is connected. If it has ended for good, remove it from the policy. %s"
            .formatted(time(until), IF_UNINVOLVED);
  }

  /**
   * The times that a restore has left uncovered. It maps the start of each later database to the
   * time of the last manifest before that.
   */
  Map<Long, Long> gaps() {
    Map<Long, Long> gaps = new TreeMap<>();
    starts.forEach(
        start ->
            Optional.ofNullable(byTime.lowerKey(start))
                .ifPresent(before -> gaps.put(start, before)));
    return gaps;
  }

  /** When the database of the earliest manifest began to write them. */
  long began() {
    return starts.first();
  }

  static Instant time(long micros) {
    return EventTime.instant(micros).truncatedTo(ChronoUnit.SECONDS);
  }
}
