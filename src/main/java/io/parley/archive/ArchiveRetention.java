package io.parley.archive;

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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies a stream's retention to its archived and local entries together. */
final class ArchiveRetention {
  private final ArchiveReader node;

  /** By stream, the first entry of the last plan. If it is still there, something holds it. */
  private final Map<String, Stamp> planned = new HashMap<>();

  ArchiveRetention(ArchiveReader node) {
    this.node = node;
  }

  /** Run it before the uploads, whose entries the local totals count too. */
  void run(Run run) {
    run.each(
        List.copyOf(run.tallies.keySet()),
        part -> run.tallies.put(part, withoutExpired(run, part)));
    Map<String, List<Part>> parts =
        run.tallies.keySet().stream()
            .filter(part -> !run.tally(part).isEmpty())
            .collect(Collectors.groupingBy(Part::stream));
    run.each(
        run.input.policies(),
        policy -> plan(run, policy, parts.getOrDefault(policy.name(), List.of())));
  }

  private Tally withoutExpired(Run run, Part part) {
    Tally tally = run.tally(part);
    long expired = run.expired(part);
    if (tally.isEmpty() || tally.from() > expired) {
      return tally;
    }
    if (tally.upTo() <= expired) {
      return tally.emptied();
    }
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

  private boolean hasHeaders(Part part, Tally tally) {
    return tally.from() > node.logs.first(part.origin()).version();
  }

  /** For a count that begins among headers that are gone. */
  private Tally recount(Part part, Tally outdated, long expired) {
    Tally tally = Tally.NONE;
    for (Iterator<Entry> entries = entries(part, expired, outdated.upTo()); entries.hasNext(); ) {
      tally = tally.plus(entries.next());
    }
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
    long first =
        parts.stream()
            .map(run::tally)
            .mapToLong(Tally::first)
            .reduce(local.entries() == 0 ? Long.MAX_VALUE : local.first(), Math::min);
    if (limits.stream().noneMatch(one -> one.isExceeded(run.input.now() - first, entries, bytes))) {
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
    int forced = 0;
    while (due.size() < 4 * Run.ENTRIES && limits.stream().anyMatch(oldest::exceeds)) {
      forced += oldest.exceeds(policy.hardLimit()) ? 1 : 0;
      EntrySummary entry = oldest.take();
      due.add(entry);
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

  /**
   * Whether the store still has every body that the totals count. One that went meanwhile would be
   * paid for with another.
   */
  private boolean isUnchanged(Run run, String stream) {
    ReplicaState before = run.input.state();
    ReplicaState now = node.logs.visible();
    return Stream.concat(
                node.store.named(ExpiryCell.KIND, stream).stream(), node.records.erasures())
            .allMatch(cell -> cell.version() <= before.version(cell.origin()))
        && now.cuts().above(before.version()).isEmpty();
  }

  /** A total that is too high would expire entries that must stay. */
  private static boolean isCountedOnce(Run run, Part part) {
    return run.tally(part).from() > run.expired(part) && run.done(part) >= run.tally(part).upTo();
  }

  /** Shows each entry with a body if the totals count it. */
  private OldestEntries.Source source(Run run, String stream) {
    OldestEntries.Source local = OldestEntries.local(node.store, run.input.state(), stream);
    return (origin, after, max) -> {
      Part part = new Part(origin, stream);
      Tally tally = run.tally(part);
      if (after < tally.upTo() && !tally.isEmpty()) {
        return node.logs.headers(part, Math.max(after, tally.from() - 1), tally.upTo()).stream()
            .map(one -> EntrySummary.withBody(one.stamp(), one.header(), 0))
            .toList();
      }
      return local.read(origin, after, max);
    };
  }
}
