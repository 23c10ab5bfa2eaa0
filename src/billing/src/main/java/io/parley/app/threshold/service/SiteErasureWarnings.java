package io.parley.app.threshold.service;

import io.parley.app.view.index.RemovalSet;
import io.parley.merkle.Hash;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the thresholds and notices whose keys a site has erased. They belong to headquarters, where
 * other sites may use the same key, so only an administrator here can remove them. For one thread
 * at a time.
 */
final class SiteErasureWarnings {
  private final Thresholds.Parts parts;

  /**
   * The erasures, thresholds and counts of notices from which {@link #warnings} was computed. The
   * search reads the store, so it is repeated only when one of them changes.
   */
  private List<?> inputs = List.of();

  private List<String> warnings = List.of();

  SiteErasureWarnings(Thresholds.Parts parts) {
    this.parts = parts;
  }

  /** The erasures by which sites have erased a key in all streams, by the key's hash. */
  static Map<Hash, List<ErasureCell>> byKey(RemovalSet.Erasures erasures) {
    return erasures.all().stream()
        .filter(
            one -> {
              Provenance.Scope scope = one.scope();
              return scope != null && !scope.ofEntry() && one.stream() == null;
            })
        .collect(Collectors.groupingBy(ErasureCell::target));
  }

  /** A site that has erased a threshold's key since the threshold was defined. */
  static Optional<String> erasingSite(Threshold threshold, Map<Hash, List<ErasureCell>> byKey) {
    return Stream.ofNullable(threshold.key())
        .flatMap(key -> byKey.getOrDefault(ErasureCell.hashOf(key), List.of()).stream())
        .filter(one -> threshold.defined() < one.absence().time())
        .map(SiteErasureWarnings::siteOf)
        .sorted()
        .findFirst();
  }

  private static String siteOf(ErasureCell erasure) {
    return Objects.requireNonNull(erasure.scope()).site();
  }

  /**
   * The current warnings. Monitors read them, so they have neither a key nor a threshold's name.
   */
  List<String> of(Map<String, List<Threshold>> byView) {
    Map<String, Long> notices = new TreeMap<>();
    for (var stream : parts.log().local().streams().entrySet()) {
      if (StatementStreams.holdsNotices(stream.getKey())) {
        notices.put(stream.getKey(), stream.getValue().entries());
      }
    }
    if (byView.isEmpty() && notices.isEmpty()) {
      return List.of();
    }
    RemovalSet.Erasures erasures = parts.views().removals().erasures();
    List<?> now = List.of(erasures, byView, notices);
    if (!now.equals(inputs)) {
      Map<Hash, List<ErasureCell>> byKey = byKey(erasures);
      SortedSet<String> found = new TreeSet<>();
      byView.forEach(
          (view, thresholds) ->
              thresholds.stream()
                  .flatMap(one -> erasingSite(one, byKey).stream())
                  .forEach(
                      site ->
                          found.add(
                              "erasure at site %s: thresholds of view \"%s\" still have the key. Their list marks them with keyErasedAt. Delete them, or erase the key here"
                                  .formatted(site, view))));
      notices.keySet().forEach(stream -> found.addAll(ofNotices(stream, byKey, erasures)));
      warnings = List.copyOf(found);
      inputs = now;
    }
    return warnings;
  }

  /** One warning for each site that has erased a key which a notice in this stream still has. */
  private Collection<String> ofNotices(
      String stream, Map<Hash, List<ErasureCell>> byKey, RemovalSet.Erasures erasures) {
    Map<String, String> bySite = new HashMap<>();
    for (ErasureCell erasure : byKey.values().stream().flatMap(List::stream).toList()) {
      // The store can find the entries that an erasure covers, but a site's erasure has a scope,
      // and so covers no entry here. This stand-in without a scope serves only as the query, and
      // is never stored.
      ErasureCell probe =
          new ErasureCell(
              erasure.stamp(), "search", null, erasure.target(), stream, List.of(), null);
      bySite.computeIfAbsent(
          siteOf(erasure),
          site ->
              parts.store().erasable(probe, 1).stream()
                  .map(EntrySummary::entry)
                  .flatMap(
                      header -> parts.log().entry(EntryRef.of(header), EntryFilter.ALL).stream())
                  .filter(notice -> !erasures.covers(notice))
                  .map(
                      notice ->
                          "erasure at site %s: notices in stream \"%s\" still have the key, such as entry %s/%s. Erase the key here, with --stream %s"
                              .formatted(site, stream, notice.origin(), notice.sequence(), stream))
                  .findFirst()
                  .orElse(null));
    }
    return bySite.values();
  }
}
