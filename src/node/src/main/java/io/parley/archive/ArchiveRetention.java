package io.parley.archive;

import io.parley.archive.erased.ErasedCounter;
import io.parley.archive.erased.ErasedSet;
import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.retention.Archiving;
import io.parley.retention.OldestEntries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a stream's retention limits to its archived and local entries together. The limits cover
 * both, so the cleaner cannot decide from the database alone.
 *
 * <p>Each run has three steps:
 *
 * <ol>
 *   <li>Subtract the entries that have expired from the archive's totals (the {@link Tally} of each
 *       {@link Part}).
 *   <li>Count the erased entries, which those totals still include.
 *   <li>For each stream over a limit, list its oldest entries in {@link Run#due}. The cleaner
 *       decides whether they may expire.
 * </ol>
 *
 * <p>A total that is too high would expire entries that must stay. So a stream is skipped whenever
 * its totals may be outdated.
 */
final class ArchiveRetention {
  private final ArchiveReader node;
  private final ErasedCounter erased;

  /**
   * By stream, the first entry of the last plan. If the next plan begins with the same entry, a
   * hold is blocking its expiry, and planning further entries would be wasted.
   */
  private final Map<String, Stamp> planned = new HashMap<>();

  /** The totals whose erased entries were counted in this run. */
  private Map<Part, Tally> counted = Map.of();

  ArchiveRetention(ArchiveReader node, ErasedCounter erased) {
    this.erased = erased;
    this.node = node;
  }

  /**
   * Plans the expiries. Call it before the uploads: a newly uploaded entry is in both the archive's
   * and the local totals, and would count twice.
   */
  void run(Run run) {
    run.each(
        List.copyOf(run.tallies.keySet()),
        part -> run.tallies.put(part, withoutExpired(run, part)));
    // Count all parts in this run. countUploads then repeats only those that have changed.
    counted = Map.of();
    Set<Origin> counting = countErased(run);
    Map<String, List<Part>> parts =
        run.tallies.keySet().stream()
            .filter(part -> !run.tally(part).isEmpty())
            .collect(Collectors.groupingBy(Part::stream));
    // Until the erased entries are counted, a total is too high.
    parts.values().removeIf(its -> its.stream().map(Part::origin).anyMatch(counting::contains));
    run.each(
        run.input.policies(),
        policy -> plan(run, policy, parts.getOrDefault(policy.name(), List.of())));
  }

  /** Run it after the uploads, so that their erased entries are counted in the same commit. */
  void countUploads(Run run) {
    var _ = countErased(run);
    erased.publish();
  }

  /** Returns the logs in which more is left to count. */
  private Set<Origin> countErased(Run run) {
    Map<Origin, Map<String, ErasedCounter.Span>> spans = new TreeMap<>();
    run.tallies.forEach(
        (part, tally) -> {
          if (!tally.equals(counted.get(part))) {
            spans
                .computeIfAbsent(part.origin(), origin -> new HashMap<>())
                .put(part.stream(), new ErasedCounter.Span(tally.from(), tally.upTo()));
          }
        });
    counted = new HashMap<>(run.tallies);
    Set<Origin> counting = new HashSet<>();
    run.each(
        spans.entrySet(),
        log -> {
          if (erased.follow(log.getKey(), log.getValue())) {
            counting.add(log.getKey());
            run.more = true;
          }
        });
    return counting;
  }

  /** Returns a part's totals without its expired entries. A large expiry takes several runs. */
  private Tally withoutExpired(Run run, Part part) {
    Tally tally = run.tally(part);
    long expired = run.expired(part);
    if (tally.isEmpty() || tally.from() > expired) {
      return tally;
    }
    if (tally.upTo() <= expired) {
      return tally.emptied();
    }
    // Subtract the expired entries one by one. Each step needs the following entry too, which
    // becomes the tally's first.
    Iterator<Entry> entries = entries(part, tally.from() - 1, tally.upTo());
    Entry first = entries.hasNext() ? entries.next() : null;
    Tally rest = tally;
    for (int count = 0;
        first != null && first.version() <= expired && count < 4 * Run.ENTRIES && entries.hasNext();
        count++) {
      Entry next = entries.next();
      rest = rest.minus(first, next);
      first = next;
    }
    return hasHeaders(part, tally) ? rest : recount(part, tally, expired);
  }

  /** Whether the headers of all entries that the tally counts can still be read. */
  private boolean hasHeaders(Part part, Tally tally) {
    return tally.from() > node.logs.first(part.origin()).version();
  }

  /**
   * Adds up the remaining entries. Subtracting is impossible if the headers of the expired entries,
   * which have their sizes, are gone.
   */
  private Tally recount(Part part, Tally outdated, long expired) {
    Tally tally = Tally.NONE;
    for (Iterator<Entry> entries = entries(part, expired, outdated.upTo()); entries.hasNext(); ) {
      tally = tally.plus(entries.next());
    }
    // If the count has not reached the last archived entry, headers are missing. The outdated
    // totals then stay, and isCountedOnce keeps them from being used.
    return tally.upTo() == outdated.upTo() ? tally : outdated;
  }

  private Iterator<Entry> entries(Part part, long after, long upTo) {
    return Stream.iterate(
            node.logs.headers(part, after, upTo),
            page -> !page.isEmpty(),
            page -> node.logs.headers(part, WholeLogs.last(page).version(), upTo))
        .flatMap(List::stream)
        .iterator();
  }

  /**
   * Lists a stream's oldest entries in {@link Run#due} until the rest is within its limits, or the
   * plan is full. It plans nothing for a stream without archived entries.
   */
  private void plan(Run run, RetentionCell policy, List<Part> parts) {
    String stream = policy.name();
    List<RetentionLimits> limits = List.of(policy.retention(), policy.hardLimit());
    if (limits.stream().allMatch(RetentionLimits.NONE::equals)
        || run.input.busy().contains(stream)) {
      return;
    }
    if (parts.isEmpty() || !parts.stream().allMatch(part -> isCountedOnce(run, part))) {
      return;
    }
    LogIndex.StreamSummary local =
        run.input.totals().getOrDefault(stream, new LogIndex.StreamSummary(0, 0, 0, 0));
    long entries = local.entries() + parts.stream().map(run::tally).mapToLong(Tally::entries).sum();
    long bytes = local.bytes() + parts.stream().map(run::tally).mapToLong(Tally::bytes).sum();
    for (Part part : parts) {
      ErasedSet.Totals gone = erased.of(part.origin(), stream).totals();
      entries -= gone.entries();
      bytes -= gone.bytes();
    }
    long oldestTimestamp =
        parts.stream()
            .map(run::tally)
            .mapToLong(Tally::first)
            .reduce(local.entries() == 0 ? Long.MAX_VALUE : local.first(), Math::min);
    if (!isExceeded(limits, run.input.now() - oldestTimestamp, entries, bytes)) {
      return;
    }
    OldestEntries oldest =
        new OldestEntries(
            source(run, stream),
            run.input.state(),
            entries,
            bytes,
            origin -> run.expired(new Part(origin, stream)),
            run.input.now());
    List<EntrySummary> due = new ArrayList<>();
    // The number of due entries that exceed the hard limit, and so expire despite any hold.
    int forced = 0;
    while (due.size() < 4 * Run.ENTRIES && limits.stream().anyMatch(oldest::exceeds)) {
      forced += oldest.exceeds(policy.hardLimit()) ? 1 : 0;
      EntrySummary entry = oldest.take();
      due.add(entry);
      // The put remembers this plan's first entry, and returns that of the last plan; see planned.
      if (due.size() == 1 && entry.stamp().equals(planned.put(stream, entry.stamp()))) {
        break;
      }
    }
    if (!due.isEmpty()
        && isUnchanged(run, stream)
        && parts.stream().allMatch(part -> hasHeaders(part, run.tally(part)))) {
      run.due.add(new Archiving.Due(policy, due, forced));
    }
  }

  private static boolean isExceeded(
      List<RetentionLimits> limits, long age, long entries, long bytes) {
    return limits.stream().anyMatch(one -> one.isExceeded(age, entries, bytes));
  }

  /**
   * Whether no expiry, erasure or cut has arrived since the totals were taken. Otherwise the totals
   * would count bodies that are gone, and other entries would expire in their place.
   */
  private boolean isUnchanged(Run run, String stream) {
    ReplicaState before = run.input.state();
    ReplicaState now = node.logs.visible();
    return Stream.concat(
                node.store.named(ExpiryCell.KIND, stream).stream(), node.records.erasures())
            .allMatch(cell -> cell.version() <= before.version(cell.origin()))
        && now.cuts().above(before.version()).isEmpty();
  }

  /**
   * Whether a part's totals include no expired entry, and none that the local totals also count.
   */
  private static boolean isCountedOnce(Run run, Part part) {
    return run.tally(part).from() > run.expired(part) && run.done(part) >= run.tally(part).upTo();
  }

  /**
   * Reads a stream's archived and then its local entries. An entry appears to have a body exactly
   * if the totals count it, so an archived entry has one unless it is erased.
   */
  private OldestEntries.Source source(Run run, String stream) {
    OldestEntries.Source local = OldestEntries.local(node.store, run.input.state(), stream);
    return (origin, after, max) -> {
      Part part = new Part(origin, stream);
      Tally tally = run.tally(part);
      if (after < tally.upTo() && !tally.isEmpty()) {
        ErasedSet gone = erased.of(origin, stream);
        return node.logs.headers(part, Math.max(after, tally.from() - 1), tally.upTo()).stream()
            .map(
                one ->
                    gone.contains(one.version())
                        ? EntrySummary.of(one.without(Absence.ARCHIVED))
                        : EntrySummary.withBody(one.stamp(), one.header(), 0))
            .toList();
      }
      return local.read(origin, after, max);
    };
  }
}
