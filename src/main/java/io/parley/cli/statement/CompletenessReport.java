package io.parley.cli.statement;

import io.parley.app.statement.Statement;
import io.parley.app.view.Period;
import io.parley.cli.support.Units;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** What the manifests show about one period. */
final class CompletenessReport {
  /** The rest are only counted. */
  private static final int NAMED = 20;

  /**
   * A closing may have asked the sites this long before it opened its statement, but no earlier.
   */
  private static final long CLOSING = TimeUnit.MINUTES.toMicros(1);

  private static final class Named {
    final SortedSet<String> first = new TreeSet<>();
    long count;
  }

  final Period period;

  /** False for a period that was closed by force, and is still going on. */
  final boolean hasEnded;

  private final Map<String, ManifestChains> sites;
  private final boolean hasTime;
  private final long closed;
  private final long start;
  private long asked;
  private final Map<String, Map<Discrepancy, Named>> bySite = new HashMap<>();
  private final Map<String, Long> listed = new HashMap<>();

  /**
   * @param now by the verifier's clock
   */
  CompletenessReport(Statement last, Map<String, ManifestChains> sites, long now) {
    this.sites = sites;
    this.period = last.period();
    this.hasEnded = period.end() <= now;
    this.hasTime = last.heading().definition().time() != null;
    this.closed = last.summary().place().opened();
    this.asked = closed - CLOSING;
    this.start = closed < period.start() ? 1 : Math.max(1, period.start());
  }

  /** Whether an entry whose body is absent may belong to the period. */
  boolean mayHave(long recorded, boolean corrects) {
    return (hasTime || corrects) ? recorded >= start : period.has(recorded);
  }

  /** Whether an entry was recorded too late for the period's statements to have left it out. */
  boolean isLater(long recorded) {
    return recorded > Math.max(closed, period.end());
  }

  void noteRequest(long time) {
    asked = time <= closed ? Math.max(asked, time) : asked;
  }

  void countListed(String site) {
    listed.merge(site, 1L, Long::sum);
  }

  void add(String site, Discrepancy kind, String entry) {
    Named named =
        bySite
            .computeIfAbsent(site, first -> new EnumMap<>(Discrepancy.class))
            .computeIfAbsent(kind, first -> new Named());
    named.count += named.first.add(entry) ? 1 : 0;
    if (named.first.size() > (kind.level == Discrepancy.Level.NOTE ? 3 : NAMED)) {
      named.first.remove(named.first.last());
    }
  }

  void print(Findings findings) {
    sites.forEach((site, chains) -> print(site, chains, findings));
  }

  private void print(String site, ManifestChains chains, Findings findings) {
    BiConsumer<Discrepancy.Level, String> say =
        (level, text) -> findings.add(level, "site %s: %s".formatted(site, text));
    Map<Discrepancy, Named> found = bySite.getOrDefault(site, Map.of());
    found.forEach(
        (kind, named) -> {
          say.accept(kind.level, Units.entries(named.count) + " " + kind.text);
          named.first.forEach(entry -> findings.add(kind.level, "  " + entry));
          if (named.count > named.first.size()) {
            findings.add(
                kind.level,
                "  and %s more".formatted(Units.number(named.count - named.first.size())));
          }
        });

    long until = chains.completeUntil(start, hasEnded ? period.end() : 0, asked);
    if (until == 0) {
      say.accept(Discrepancy.Level.UNPROVED, "not proved: " + chains.shortfall(start));
      return;
    }
    if (chains.replaced && chains.began() > start && chains.gaps().isEmpty()) {
      say.accept(
          Discrepancy.Level.UNPROVED,
          "not proved: the policy has a replaced key of it, and no manifest is of an earlier database");
    } else if (chains.began() >= period.end() && !listed.containsKey(site)) {
      say.accept(
          Discrepancy.Level.PARTLY,
          "its first manifest is later than the period, so it is not proved that it had no other database then");
    }
    chains
        .gaps()
        .forEach(
            (to, from) -> {
              if (to > start && from < Math.max(closed, period.end())) {
                say.accept(
                    from <= start && to >= period.end()
                        ? Discrepancy.Level.UNPROVED
                        : Discrepancy.Level.PARTLY,
                    "it was restored or replaced, so no manifest covers what it has lost between %s and %s"
                        .formatted(ManifestChains.time(from), ManifestChains.time(to)));
              }
            });
    say.accept(
        Discrepancy.Level.NOTE,
        "its manifests%s reach %s, and list %s for this period, corrections included%s"
            .formatted(
                chains.began() > start
                    ? ", the first written at %s,".formatted(ManifestChains.time(chains.began()))
                    : "",
                ManifestChains.time(until),
                Units.entries(listed.getOrDefault(site, 0L)),
                hasEnded ? "" : ". The period has not ended"));
  }
}
