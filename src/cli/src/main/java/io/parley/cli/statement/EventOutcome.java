package io.parley.cli.statement;

import io.parley.app.view.Correction;
import io.parley.cli.statement.SiteEvent.Stored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether an event ends at headquarters as its site has left it, for one {@link SiteEvent}.
 *
 * <p>The last correction in the log decides what is billed. Suppose that a shop replaces a sale of
 * 10 by 8 at 9:00, and by 6 at 9:05. Headquarters could bill something else by storing the two in
 * reverse order ({@link Discrepancy#REORDERED}), by adding a replacement or a void of its own
 * ({@link Discrepancy#CHANGED}, {@link Discrepancy#VOIDED}), or by storing another original with
 * the sale's id ({@link Discrepancy#RIVALLED}).
 *
 * @param stored the event's entries at headquarters, in the order of the log
 * @param absentCorrection when the site wrote its latest correction that has no signed copy here; 0
 *     if none is absent
 */
record EventOutcome(List<Stored> stored, long absentCorrection) {
  /**
   * Tells whether a stored entry makes the event end otherwise than its site has left it; null if
   * it does not, or if a later correction by the site overrides it.
   */
  @Nullable Discrepancy changeBy(Stored one, List<Stored> later) {
    Correction correction = one.correction();
    if (correction == null) {
      // An original that has its body but no site's signature competes with the site's entry.
      return one.site() == null && one.gap() == null ? Discrepancy.RIVALLED : null;
    }
    // The last correction in the log decides. This is the last later one that the site has signed.
    Stored winner =
        later.stream()
            .filter(
                other ->
                    other.site() != null
                        && other.correction() != null
                        && other.correction().isOfEventOf(correction))
            .reduce((first, second) -> second)
            .orElse(null);
    // The site's own correction is out of order if an older one overrides it. That does not matter
    // if an even later correction of the site is absent, which is reported by itself.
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
    // No site has signed this correction, and it decides. With a time, it is a replacement. A void
    // names its original's place only if headquarters has written it.
    if (one.time() != SiteEvent.NO_TIME) {
      return Discrepancy.CHANGED;
    }
    if (correction.original() != null) {
      return Discrepancy.VOIDED;
    }
    // This void came over the link without a signature, which is how a site's correction looks once
    // it is erased. If the site's latest correction is absent, this is taken to be that one, and
    // SiteEvent has already reported the absence. Otherwise nothing shows who wanted the void.
    boolean noSignedOneIsNewer =
        stored.stream()
            .noneMatch(
                other ->
                    other.site() != null
                        && other.correction() != null
                        && other.recorded() > absentCorrection);
    return absentCorrection > 0 && noSignedOneIsNewer ? null : Discrepancy.UNCHECKED;
  }
}
