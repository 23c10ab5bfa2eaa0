package io.parley.cli.statement;

import io.parley.app.statement.Statement;
import io.parley.app.view.Period;
import io.parley.cli.statement.Finding.Level;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Collects what a {@link CompletenessCheck} finds about one period, and turns it into {@link
 * Findings}. For each site, it reports the entries with a {@link Discrepancy}, and whether the
 * site's {@link ManifestChains} cover the whole period. Times are in microseconds since 1970.
 */
final class CompletenessReport {
  /** The most entries that are named for one discrepancy. The rest are only counted. */
  private static final int NAMED = 20;

  /**
   * A closing asks the sites for their manifests at most this long before it opens its statement.
   */
  private static final long CLOSING = TimeUnit.MINUTES.toMicros(1);

  /**
   * A start that demands the manifests from the very beginning. It is not 0, because a manifest
   * uses 0 for "no predecessor", and that must compare as earlier.
   */
  private static final long BEGINNING = 1;

  /** The first entries with one discrepancy, and the number of all. */
  private static final class Named {
    final SortedSet<String> first = new TreeSet<>();
    long count;
  }

  final Period period;

  /** False for a period that was closed by force, and is still going on. */
  final boolean hasEnded;

  /** Whether the view reads an event's time from its payload, and not from when it was recorded. */
  final boolean hasTime;

  private final Map<String, ManifestChains> sites;

  /** When the period's last statement was opened. */
  private final long closedAt;

  /** The time from which manifests must cover the sites' entries. */
  private final long start;

  /** When the closing asked the sites for their manifests, which must reach that time. */
  private long requestedAt;

  /** How many events are gone and perhaps billed, but in no manifest. */
  private long unlisted;

  private final Map<String, Map<Discrepancy, Named>> bySite = new HashMap<>();

  /** By site, how many entries its manifests list for this period. */
  private final Map<String, Long> listed = new HashMap<>();

  /**
   * Begins the report for the period of its last statement. {@code now} is by the verifier's clock.
   */
  CompletenessReport(Statement last, Map<String, ManifestChains> sites, long now) {
    this.sites = sites;
    this.period = last.period();
    this.hasEnded = period.end() <= now;
    this.hasTime = last.heading().definition().time() != null;
    this.closedAt = last.summary().place().opened();
    // This is the earliest possible time, which noteRequest raises if the log has the request.
    this.requestedAt = closedAt - CLOSING;
    // If Friday is closed by force on Wednesday, all that it bills was recorded before it began.
    // Manifests from Friday on would prove nothing about that, so all of them are demanded.
    this.start = closedAt < period.start() ? BEGINNING : Math.max(BEGINNING, period.start());
  }

  /**
   * Whether an absent entry that was recorded at this time counts against the period. A plain entry
   * belongs to the period in which it was recorded. But Monday's sale may be corrected on Thursday,
   * or be recorded then with Monday's date in its payload, so those two kinds have no upper limit.
   * The caller softens its finding if {@link #isLater} holds.
   */
  boolean mayHave(long recorded, boolean corrects) {
    return (hasTime || corrects) ? recorded >= start : period.has(recorded);
  }

  /**
   * Whether an entry was recorded too late for the period's statements to have left it out. That is
   * after both the closing and the period's end, because a forced closing can precede the end.
   */
  boolean isLater(long recorded) {
    return recorded > Math.max(closedAt, period.end());
  }

  /**
   * Takes a time at which headquarters has asked its sites for manifests. The last request before
   * the closing is the one that the closing has made.
   */
  void noteRequest(long time) {
    requestedAt = time <= closedAt ? Math.max(requestedAt, time) : requestedAt;
  }

  void countListed(String site) {
    listed.merge(site, 1L, Long::sum);
  }

  boolean isAmong(Collection<Period> periods) {
    return periods.stream().anyMatch(one -> one.start() == period.start());
  }

  /** Counts an entry that is gone and may be billed, but that no manifest lists. */
  void countUnlisted() {
    unlisted++;
  }

  void add(String site, Discrepancy kind, String entry) {
    Named named =
        bySite
            .computeIfAbsent(site, first -> new EnumMap<>(Discrepancy.class))
            .computeIfAbsent(kind, first -> new Named());
    named.count += named.first.add(entry) ? 1 : 0;
    // A mere doubt gets only three examples. The names begin with a time, so the earliest stay.
    if (named.first.size() > (kind.level == Level.DOUBT ? 3 : NAMED)) {
      named.first.remove(named.first.last());
    }
  }

  void print(Findings findings) {
    sites.forEach(
        (site, chains) -> {
          String prefix = "site " + site + ": ";
          bySite
              .getOrDefault(site, Map.of())
              .forEach((kind, named) -> findings.add(finding(prefix, kind, named)));
          printChains(site, chains, findings);
        });
    if (!hasEnded) {
      findings.ifStrict("the period has not ended, so it may get more entries", Cause.FORCED);
    }
    if (unlisted > 0 && !sites.isEmpty()) {
      findings.ifStrict(
          "%s gone and perhaps billed, but in no site's manifest"
              .formatted(Units.entries(unlisted)),
          Cause.OWN_ENTRIES);
    }
  }

  private static Finding finding(String prefix, Discrepancy kind, Named named) {
    List<String> details = new ArrayList<>(named.first);
    if (named.count > named.first.size()) {
      details.add("and %s more".formatted(Units.number(named.count - named.first.size())));
    }
    return new Finding(
        kind.level, kind.causes(), prefix + Units.entries(named.count) + " " + kind.text, details);
  }

  /** Reports whether a site's manifests cover the period without a gap, and how far they reach. */
  private void printChains(String site, ManifestChains chains, Findings findings) {
    String prefix = "site " + site + ": ";
    // No manifest can reach the end of a period that is still going on.
    long end = hasEnded ? period.end() : 0;
    long until = chains.completeUntil(start, end, requestedAt);
    if (until == 0) {
      findings.add(Level.UNPROVED, prefix + "not proved: " + chains.shortfall(start));
      return;
    }
    // An event with a time of its own may have been recorded long before its period, so only a
    // chain from the very beginning rules that out.
    if (hasTime && chains.completeUntil(BEGINNING, end, requestedAt) == 0) {
      findings.add(
          Level.DOUBT,
          prefix + "its manifests have a gap before the period, which may hide a booking for it",
          Cause.UNDATED);
    }
    printRestores(site, prefix, chains, findings);
    findings.note(
        prefix
            + "its manifests%s reach %s, and list %s for this period, corrections included%s"
                .formatted(
                    chains.began() > start
                        ? ", the first written at %s,"
                            .formatted(ManifestChains.time(chains.began()))
                        : "",
                    ManifestChains.time(until),
                    Units.entries(listed.getOrDefault(site, 0L)),
                    hasEnded ? "" : ". The period has not ended"));
    if (findings.isStrict()) {
      findings.note(
          prefix
              + "it lists only %s, so nothing shows what it keeps in other streams"
                  .formatted(String.join(", ", chains.streams)));
    }
  }

  /**
   * Reports what a site may have recorded in a database that it has lost. An unbroken chain does
   * not rule that out, because an empty database begins a new chain that looks complete. For
   * Monday's report, there are three signs:
   *
   * <ul>
   *   <li>The policy has two keys for one of the site's nodes, so there were two databases. But all
   *       manifests are of one, which began after Monday did. The other may have recorded Monday's
   *       sales.
   *   <li>The site's manifests begin on Wednesday, and list nothing for Monday. It may be a new
   *       shop, or one that has lost its database, so this is a weaker finding.
   *   <li>There are manifests of two databases, and the time between them overlaps the period.
   * </ul>
   */
  private void printRestores(String site, String prefix, ManifestChains chains, Findings findings) {
    if (chains.replaced && chains.began() > start && chains.gaps().isEmpty()) {
      findings.add(
          Level.UNPROVED,
          prefix
              + "not proved: the policy has a replaced key of it, and no manifest is of an earlier database",
          Cause.RESTORED);
    } else if (chains.began() >= period.end() && !listed.containsKey(site)) {
      findings.add(
          Level.PARTLY,
          prefix
              + "its first manifest is later than the period, so it is not proved that it had no other database then",
          Cause.RESTORED);
    }
    chains
        .gaps()
        .forEach(
            (to, from) -> {
              // A gap matters if it overlaps the time from the period's start until its end or its
              // closing. If it spans the whole period, nothing is proved.
              if (to > start && from < Math.max(closedAt, period.end())) {
                findings.add(
                    from <= start && to >= period.end() ? Level.UNPROVED : Level.PARTLY,
                    prefix
                        + "it was restored or replaced, so no manifest covers what it has lost between %s and %s"
                            .formatted(ManifestChains.time(from), ManifestChains.time(to)),
                    Cause.RESTORED);
              }
            });
  }
}
