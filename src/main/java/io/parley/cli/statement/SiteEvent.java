package io.parley.cli.statement;

import io.parley.app.statement.Manifest;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a site has listed of one event with what headquarters has stored of it.
 *
 * <p>A listed entry needs a copy that the site has signed. An equal entry with the same id will do,
 * because a retry is stored once. A correction needs its own copy, because their order matters. The
 * event must also end as the site has left it, so its last correction must be the site's last.
 */
final class SiteEvent {
  /**
   * An entry in a manifest.
   *
   * @param certain whether the source must have its copy
   */
  record Listed(String site, Manifest.Item item, boolean certain) {}

  /**
   * An entry at headquarters.
   *
   * @param site null unless the signature of a site is proved
   * @param recorded when it was first written
   * @param time its event's; {@link #NO_TIME} for a void, and without a body
   * @param unread why the view does not count it, if it does not
   */
  record Stored(
      String name,
      @Nullable String site,
      @Nullable Gap gap,
      @Nullable Correction correction,
      long recorded,
      int content,
      long time,
      @Nullable Discrepancy unread) {}

  static final long NO_TIME = Long.MIN_VALUE;

  /** In the order of the log. */
  final List<Stored> stored = new ArrayList<>();

  private final Map<List<?>, List<Listed>> listed = new LinkedHashMap<>();
  private final Map<String, ManifestChains> sites;
  private final List<CompletenessReport> reports;

  /** When the site wrote its latest correction that has no signed copy here. */
  private long absentCorrection;

  SiteEvent(Map<String, ManifestChains> sites, List<CompletenessReport> reports) {
    this.sites = sites;
    this.reports = reports;
  }

  static String name(String stream, Origin origin, long sequence, long time) {
    return "%s %s %s/%s".formatted(ManifestChains.time(time), stream, origin, sequence);
  }

  void add(Listed one) {
    listed
        .computeIfAbsent(
            List.of(one.site(), one.item().time(), one.item().origin().node()),
            first -> new ArrayList<>())
        .add(one);
  }

  void judge() {
    listed.values().forEach(this::find);
    List<Stored> signed = stored.stream().filter(one -> one.site() != null).toList();
    for (Stored one : signed) {
      String site = Objects.requireNonNull(one.site());
      long last = chainsOf(site).last();
      for (CompletenessReport report : reports) {
        if (one.unread() != null && has(report, one)) {
          report.add(site, one.unread(), one.name());
        }
        if (last > 0 && one.recorded() > last && report.hasEnded && has(report, one)) {
          report.add(site, Discrepancy.UNLISTED, one.name());
        }
      }
    }
    for (int i = 0; i < stored.size() && !signed.isEmpty(); i++) {
      Discrepancy kind = change(stored.get(i), stored.subList(i + 1, stored.size()));
      Stored named = kind == Discrepancy.REORDERED ? stored.get(i) : signed.get(0);
      if (kind != null) {
        reports.stream()
            .filter(this::hasAny)
            .forEach(
                report -> report.add(Objects.requireNonNull(named.site()), kind, named.name()));
      }
    }
  }

  /**
   * The time at which the event counts as its site has left it, or else at which a missing one was
   * recorded. It is {@link #NO_TIME} if there is nothing to bill.
   */
  long billableAt() {
    if (stored.isEmpty()) {
      List<Listed> all = listed.values().stream().flatMap(List::stream).toList();
      return absence(all) == Discrepancy.MISSING ? all.get(0).item().time() : NO_TIME;
    }
    return stored.stream()
        .filter(one -> one.site() != null)
        .reduce((earlier, later) -> later.correction() == null ? earlier : later)
        .filter(one -> one.unread() == null)
        .map(Stored::time)
        .orElse(NO_TIME);
  }

  private ManifestChains chainsOf(String site) {
    return Objects.requireNonNull(sites.get(site));
  }

  private static boolean has(CompletenessReport report, Stored one) {
    return report.period.has(one.time());
  }

  private boolean hasAny(CompletenessReport report) {
    return stored.stream().anyMatch(one -> has(report, one));
  }

  /** Takes all listings of one entry. */
  private void find(List<Listed> listings) {
    String site = listings.get(0).site();
    Manifest.Item item = listings.get(0).item();
    Stored copy =
        stored.stream()
            .filter(one -> listings.stream().anyMatch(listing -> isCopy(one, listing)))
            .findFirst()
            .orElse(null);
    if (copy == null && item.corrects()) {
      absentCorrection = Math.max(absentCorrection, item.time());
    }
    for (CompletenessReport report : reports) {
      if ((copy == null ? report.mayHave(item.time(), item.corrects()) : has(report, copy))
          || (item.corrects() && hasAny(report))) {
        report.countListed(site);
        if (copy == null) {
          Discrepancy kind = absence(listings);
          boolean later =
              kind.level == Discrepancy.Level.FAILED
                  && report.isLater(item.time())
                  && !hasAny(report);
          report.add(
              site,
              later ? Discrepancy.ABSENT_LATER : kind,
              name(item.stream(), item.origin(), item.sequence(), item.time())
                  + (item.corrects() ? ", a correction" : ""));
        }
      }
    }
  }

  private static boolean isCopy(Stored copy, Listed listing) {
    Manifest.Item item = listing.item();
    return listing.site().equals(copy.site())
        && item.corrects() == (copy.correction() != null)
        && (item.time() == copy.recorded()
            || (item.content() != 0 && item.content() == copy.content()));
  }

  /**
   * A site's erasure of a replacement also takes the repeats of its original that are recorded
   * while the erasure is on its way. So an erased entry is as old as the first one that it may
   * repeat.
   */
  private long firstRecorded(List<Listed> listings) {
    boolean corrected = stored.stream().anyMatch(one -> one.correction() != null);
    return listed.values().stream()
        .filter(other -> corrected && mayBeEqual(listings, other))
        .flatMap(List::stream)
        .map(Listed::item)
        .filter(item -> item.state() == Manifest.State.ERASED_BY_HQ && !item.corrects())
        .mapToLong(Manifest.Item::time)
        .reduce(listings.get(0).item().time(), Math::min);
  }

  private static boolean mayBeEqual(List<Listed> some, List<Listed> others) {
    return Stream.concat(some.stream(), others.stream())
            .map(one -> one.item().content())
            .filter(content -> content != 0)
            .distinct()
            .count()
        <= 1;
  }

  private Discrepancy absence(List<Listed> listings) {
    Manifest.Item item = listings.get(0).item();
    Set<Manifest.State> states =
        listings.stream().map(one -> one.item().state()).collect(Collectors.toSet());
    Set<Gap> gaps =
        stored.stream()
            .filter(one -> item.corrects() == (one.correction() != null))
            .flatMap(one -> Stream.ofNullable(one.gap()))
            .collect(Collectors.toSet());
    if (states.contains(Manifest.State.ERASED_BY_SITE)) {
      return Discrepancy.WITHDRAWN;
    }
    if (states.contains(Manifest.State.ERASED_BY_HQ) || gaps.contains(Gap.ERASED)) {
      // A site sends its erasure before the manifest that lists it.
      return !states.contains(Manifest.State.ERASED_BY_HQ)
              || chainsOf(listings.get(0).site())
                  .mayHaveErased(firstRecorded(listings), stored.size() > 1)
          ? Discrepancy.ERASED_BY_EITHER
          : Discrepancy.ERASED;
    }
    if (!gaps.isEmpty() || states.contains(Manifest.State.GONE)) {
      return Discrepancy.GONE;
    }
    if (chainsOf(listings.get(0).site()).mayHaveLost(item.time())) {
      return Discrepancy.MAYBE_LOST;
    }
    return listings.stream().anyMatch(Listed::certain)
        ? Discrepancy.MISSING
        : Discrepancy.NOT_IN_SOURCE;
  }

  /** What an entry has done to the site's event, unless the later ones undo that. */
  private @Nullable Discrepancy change(Stored one, List<Stored> later) {
    Correction correction = one.correction();
    if (correction == null) {
      return one.site() == null && one.gap() == null ? Discrepancy.RIVALLED : null;
    }
    Stored winner =
        later.stream()
            .filter(
                other ->
                    other.site() != null
                        && other.correction() != null
                        && other.correction().isOfEventOf(correction))
            .reduce((first, second) -> second)
            .orElse(null);
    if (one.site() != null) {
      return winner != null
              && winner.recorded() < one.recorded()
              && absentCorrection < one.recorded()
          ? Discrepancy.REORDERED
          : null;
    }
    if (winner != null) {
      return null;
    }
    if (one.time() != NO_TIME) {
      return Discrepancy.CHANGED;
    }
    if (correction.original() != null) {
      return Discrepancy.VOIDED;
    }
    // A link has stored it. An erased correction of the site's leaves such a void.
    boolean explained =
        stored.stream()
            .noneMatch(
                other ->
                    other.site() != null
                        && other.correction() != null
                        && other.recorded() > absentCorrection);
    return absentCorrection > 0 && explained ? null : Discrepancy.UNCHECKED;
  }
}
