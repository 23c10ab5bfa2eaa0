package io.parley.cli.statement;

import io.parley.app.statement.Manifest;
import io.parley.cli.statement.SiteEvent.Listed;
import io.parley.cli.statement.SiteEvent.Stored;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells why headquarters has no copy of an entry that a site has listed in a manifest, for one
 * {@link SiteEvent}. An entry counts as missing, which accuses headquarters, only if no erasure,
 * expiry, restore or lag of the source can explain its absence.
 *
 * @param stored the event's entries at headquarters
 * @param listed the listings of each of the event's entries
 */
record Absences(
    List<Stored> stored, Collection<List<Listed>> listed, Map<String, ManifestChains> sites) {
  /**
   * Tells why a listed entry has no copy. The first reason that applies wins, so that a known
   * reason goes before a possible one, and the accusation comes last:
   *
   * <ol>
   *   <li>A manifest says that the site has erased it.
   *   <li>A manifest or a header shows another erasure.
   *   <li>Its body is gone for another reason, at either end.
   *   <li>The site may have lost it before it could send it.
   *   <li>It is missing, unless this source need not have its copy.
   * </ol>
   *
   * @param listings all listings of one entry. A later manifest lists it again when it is erased
   */
  Discrepancy of(List<Listed> listings) {
    Manifest.Item item = listings.get(0).item();
    Set<Manifest.State> states =
        listings.stream().map(one -> one.item().state()).collect(Collectors.toSet());
    // An entry without a body no longer says which of the site's entries it was made from. Its
    // header still shows whether it is a correction, so any of the same kind may be the copy.
    Set<Gap> gaps =
        stored.stream()
            .filter(one -> item.corrects() == (one.correction() != null))
            .flatMap(one -> Stream.ofNullable(one.gap()))
            .collect(Collectors.toSet());
    if (states.contains(Manifest.State.ERASED_BY_SITE)) {
      return Discrepancy.WITHDRAWN;
    }
    if (states.contains(Manifest.State.ERASED_BY_HQ) || gaps.contains(Gap.ERASED)) {
      // A site sends its erasure before the manifest that lists it, so an erased copy alone may be
      // the site's doing. Headquarters is blamed only if a manifest blames it too.
      return states.contains(Manifest.State.ERASED_BY_HQ) && !siteMayHaveErased(listings)
          ? Discrepancy.ERASED
          : Discrepancy.ERASED_BY_EITHER;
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

  /**
   * Whether the site may have caused an erasure for which its manifest blames headquarters. Suppose
   * that a shop records a sale, replaces it, and erases the replacement. That takes the original
   * with it, although the shop never named it. This needs several entries of the event. A site that
   * was restored may also have forgotten its own erasure.
   */
  private boolean siteMayHaveErased(List<Listed> listings) {
    boolean hasSeveralEntries = stored.size() > 1;
    return chainsOf(listings.get(0).site())
        .mayHaveErased(firstRecorded(listings), hasSeveralEntries);
  }

  /**
   * The recorded time by which to judge whether the site itself may have erased an entry. It is the
   * entry's own, unless the event was corrected and the entry may repeat an earlier one that is
   * also listed as erased by headquarters.
   *
   * <p>A site's erasure of a replacement also takes the repeats of the original that are recorded
   * while the erasure is on its way. Suppose that a shop records a sale at 9:00, replaces it,
   * erases the replacement at 10:00, and records the sale again at 10:01. The repeat is later than
   * the shop's last erasure, so by its own time headquarters would be blamed. By 9:00, it is not.
   */
  private long firstRecorded(List<Listed> listings) {
    boolean corrected = stored.stream().anyMatch(one -> one.correction() != null);
    return listed.stream()
        .filter(other -> corrected && mayBeEqual(listings, other))
        .flatMap(List::stream)
        .map(Listed::item)
        .filter(item -> item.state() == Manifest.State.ERASED_BY_HQ && !item.corrects())
        .mapToLong(Manifest.Item::time)
        .reduce(listings.get(0).item().time(), Math::min);
  }

  /** Whether two listed entries may have the same content. A hash of 0 is unknown, and fits any. */
  private static boolean mayBeEqual(List<Listed> some, List<Listed> others) {
    return Stream.concat(some.stream(), others.stream())
            .map(one -> one.item().content())
            .filter(content -> content != 0)
            .distinct()
            .count()
        <= 1;
  }

  ManifestChains chainsOf(String site) {
    return Objects.requireNonNull(sites.get(site));
  }
}
