package io.parley.cli.statement;

import io.parley.app.statement.IdentityBlock.Kind;
import io.parley.app.statement.Manifest;
import io.parley.app.view.Correction;
import io.parley.app.view.Period;
import io.parley.app.view.Sighting;
import io.parley.cli.statement.SiteEvent.Listed;
import io.parley.cli.statement.SiteEvent.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the statements say about the versions of a {@link SiteEvent} that have no body any more. The
 * versions of an event are its original entries and their corrections. A statement lists each event
 * that it bills, and that list outlives an erasure. So an entry that was billed is not left out,
 * although its amount can no longer be checked.
 */
@NullMarked
final class GoneVersions {
  /**
   * A statement's listing of the event.
   *
   * @param sighting the time and content hash of the listed entry; null in a statement of an
   *     earlier release, which lists only the identity
   */
  record Mention(Period period, Kind kind, @Nullable Sighting sighting) {
    /**
     * Whether this listing is of a manifest's item. A content of 0 is unknown, and matches nothing.
     */
    boolean isOf(Manifest.Item item) {
      return (kind == Kind.BILLED || kind == Kind.VOIDED)
          && (sighting == null
              || sighting.appended() == item.time()
              || (item.content() != 0 && sighting.content() == item.content()));
    }
  }

  final List<Mention> mentions = new ArrayList<>();
  private final List<Stored> stored;
  private final StatementReads reads;

  /**
   * @param stored all entries of the event at headquarters, which the caller fills in
   */
  GoneVersions(List<Stored> stored, StatementReads reads) {
    this.stored = stored;
    this.reads = reads;
  }

  /** The periods whose statements list any version of the event. */
  List<Period> periods() {
    return mentions.stream().map(Mention::period).distinct().toList();
  }

  /** The entries without a body: either only the corrections, or only the others. */
  private Stream<Stored> gone(boolean corrections) {
    return stored.stream()
        .filter(one -> one.gap() != null && corrections == (one.correction() != null));
  }

  private List<Correction> corrections() {
    return stored.stream().flatMap(one -> Stream.ofNullable(one.correction())).toList();
  }

  /**
   * The periods whose statements have dealt with an absent entry while it still had its body. If
   * there are any, the entry was not left out, and only its amount is unproved. An empty result
   * means that nothing excuses the absence.
   *
   * <p>An original is matched by its time or content with the entries that the statements list as
   * billed or voided. A correction cannot be matched in that way, so all the site's corrections of
   * the event are judged together, and take the periods of the event.
   *
   * <p>For example, a shop replaces a billed sale, and headquarters later erases the customer. If a
   * supplement has applied the replacement in between, the result is the sale's period. If the
   * erasure came first, the result is empty, because headquarters has kept the correction out of
   * the totals.
   *
   * @param listings what the manifests say of that one entry
   * @param listedCorrections how many corrections of the event the site has listed
   */
  List<Period> billedIn(List<Listed> listings, long listedCorrections) {
    if (listings.get(0).item().corrects()) {
      return hasAppliedCorrections(listings.get(0).site(), listedCorrections)
          ? periods()
          : List.of();
    }
    List<Mention> own =
        mentions.stream()
            .filter(one -> listings.stream().anyMatch(listing -> one.isOf(listing.item())))
            .toList();
    // A statement says that the entry was voided, but the site lists no correction, and the source
    // has none, as when it lies below a cut. The site has not asked for that void, so the
    // statement's listing must not excuse the entry's absence.
    boolean unexplained =
        own.stream().anyMatch(one -> one.kind() == Kind.VOIDED)
            && listedCorrections == 0
            && corrections().isEmpty();
    return unexplained ? List.of() : own.stream().map(Mention::period).toList();
  }

  /**
   * Whether the statements have applied a site's corrections that are gone now. No statement lists
   * a void, so the evidence is indirect, and has three parts. Headquarters has at least as many
   * copied corrections as the site has listed, so none was dropped on the way. No statement admits
   * that it has left out one of the gone ones as erased or lost. And each gone one was read by a
   * statement of a period that lists the event.
   */
  private boolean hasAppliedCorrections(String site, long listed) {
    // A correction that was copied from a site does not name the place of its original.
    return corrections().stream().filter(one -> one.original() == null).count() >= listed
        && admittedIn(site, true).isEmpty()
        && gone(true)
            .allMatch(one -> periods().stream().anyMatch(its -> reads.hasRead(its, one.ref())));
  }

  /**
   * Returns the discrepancy of an absent entry, given that it was billed before. An erasure or
   * expiry then only leaves its amount unproved. But if the event's last correction is
   * headquarters' own, the entry is reported as voided. Otherwise headquarters could hide a credit
   * for a shop's sale by erasing the sale afterwards.
   */
  Discrepancy afterBilling(Discrepancy absence) {
    List<Correction> all = corrections();
    // Only a correction that headquarters has written names the place of its original.
    boolean voided = !all.isEmpty() && all.get(all.size() - 1).original() != null;
    return switch (absence) {
      case WITHDRAWN -> Discrepancy.BILLED_AND_WITHDRAWN;
      case ERASED, ERASED_BY_EITHER -> voided ? Discrepancy.VOIDED : Discrepancy.BILLED_AND_ERASED;
      case GONE, NOT_IN_SOURCE -> voided ? Discrepancy.VOIDED : Discrepancy.BILLED_AND_EXPIRED;
      default -> absence;
    };
  }

  /**
   * The periods whose statements admit that they have left out such a gone entry; see {@link
   * StatementReads#admitting}.
   *
   * @param corrections whether to look at the corrections, or at the other entries
   */
  List<Period> admittedIn(String site, boolean corrections) {
    return gone(corrections)
        .flatMap(
            one -> reads.admitting(one.ref(), Objects.requireNonNull(one.gap()), site).stream())
        .toList();
  }

  /**
   * Whether there are gone entries other than corrections, and the period {@link
   * StatementReads#denies denies} each of them.
   */
  boolean isDeniedBy(Period period, String site) {
    return gone(false).findAny().isPresent()
        && gone(false).allMatch(one -> reads.denies(period, one.ref(), site));
  }

  /**
   * Whether an absent entry may be a mere repeat of a billed one. That cannot be ruled out if it
   * was erased before the site listed it, because the manifest then has no hash of its content.
   */
  boolean mayRepeatBilled(List<Listed> listings) {
    return !mentions.isEmpty()
        && listings.stream().allMatch(one -> !one.item().corrects() && one.item().content() == 0);
  }

  /**
   * Whether a period may bill a version that is gone. It may if its statements list the event. An
   * entry without an id is never listed, so it suffices that the period has read it, and that its
   * time may lie in the period.
   */
  boolean mayBeBilledIn(CompletenessReport report) {
    return (gone(true).findAny().isPresent() || gone(false).findAny().isPresent())
        && (report.isAmong(periods())
            || gone(false)
                .anyMatch(
                    one ->
                        !one.hasIdentity()
                            && (report.hasTime || report.period.has(one.recorded()))
                            && reads.hasRead(report.period, one.ref())));
  }
}
