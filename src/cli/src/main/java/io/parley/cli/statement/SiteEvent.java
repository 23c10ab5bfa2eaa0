package io.parley.cli.statement;

import io.parley.app.statement.Manifest;
import io.parley.app.view.Correction;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a site has listed of one event in its manifests with what headquarters has stored
 * of it, and adds each {@link Discrepancy} to the {@link CompletenessReport} of the period that it
 * concerns.
 *
 * <p>A listed entry needs a copy that the site has signed. An equal entry with the same id will do,
 * because a retry is stored once. A correction needs its own copy, because their order matters. The
 * event must also end as the site has left it, so its last correction must be the site's last.
 *
 * <p>An absent entry has no time of its own, so its period is the hard case. It is the period that
 * has billed it, else that of the event it corrects, else one whose statement admits such a loss.
 * Failing those, it counts against each period that its time of recording allows.
 *
 * <p>For example, a shop lists a sale that it recorded on Tuesday at 0:10, and headquarters has no
 * copy. If the view dates events by their recording, the sale counts against Tuesday alone. If it
 * reads the time from the payload, the sale may be Monday's too, and counts against both days. But
 * if Monday was closed before 0:10, its statement cannot have left the sale out, and Monday is at
 * worst not proved.
 *
 * <p>Times are in microseconds since 1970. An entry's <b>recorded</b> time is when it was first
 * written, which for a copy was at the site. Its event's time decides its period, and may differ.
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
   * @param content a hash that tells entries with one id apart
   * @param time its event's time; {@link #NO_TIME} for a void, and without a body
   * @param unread why the view does not count it, if it does not
   */
  record Stored(
      String name,
      EntryRef ref,
      boolean hasIdentity,
      @Nullable String site,
      @Nullable Gap gap,
      @Nullable Correction correction,
      long recorded,
      int content,
      long time,
      @Nullable Discrepancy unread) {}

  /** What the events of one check share. */
  record Context(
      ViewDefinition view,
      Map<String, ManifestChains> sites,
      List<CompletenessReport> reports,
      StatementReads reads,
      OutsideEntries outside) {}

  static final long NO_TIME = Long.MIN_VALUE;

  /** The event's entries at headquarters, which the caller adds in the order of the log. */
  final List<Stored> stored = new ArrayList<>();

  final GoneVersions gone;

  private final Context context;

  /** The listings of each entry. Several manifests may list one entry, in different states. */
  private final Map<List<?>, List<Listed>> listed = new LinkedHashMap<>();

  private final List<CompletenessReport> reports;
  private final Absences absences;

  /**
   * When the site wrote its latest correction that has no signed copy here, or 0 if none is absent.
   * {@link #checkListed} sets it, and so must run before the {@link EventOutcome} is created.
   */
  private long absentCorrection;

  SiteEvent(Context context) {
    this.context = context;
    this.reports = context.reports();
    this.absences = new Absences(stored, listed.values(), context.sites());
    this.gone = new GoneVersions(stored, context.reads());
  }

  static String name(String stream, Origin origin, long sequence, long time) {
    return "%s %s %s/%s".formatted(ManifestChains.time(time), stream, origin, sequence);
  }

  /** Adds a listing. Those with the same site, recorded time and node are of one entry. */
  void add(Listed one) {
    listed
        .computeIfAbsent(
            List.of(one.site(), one.item().time(), one.item().origin().node()),
            first -> new ArrayList<>())
        .add(one);
  }

  /** Reports all discrepancies. Call it once, after all records of the event were added. */
  void judge() {
    listed.values().forEach(this::checkListed);
    List<Stored> signed = stored.stream().filter(one -> one.site() != null).toList();
    signed.forEach(this::checkSigned);
    if (signed.isEmpty() && listed.isEmpty()) {
      // No site vouches for the event. If it has lost its body, a statement may have billed an
      // entry that headquarters added itself.
      reports.stream().filter(gone::mayBeBilledIn).forEach(CompletenessReport::countUnlisted);
    }
    EventOutcome outcome = new EventOutcome(stored, absentCorrection);
    // Report each change to an event that a site has signed. The finding names the site's first
    // entry, unless it is about a correction of the site that was stored out of order.
    for (int i = 0; i < stored.size() && !signed.isEmpty(); i++) {
      Discrepancy kind = outcome.changeBy(stored.get(i), stored.subList(i + 1, stored.size()));
      Stored named = kind == Discrepancy.REORDERED ? stored.get(i) : signed.get(0);
      if (kind != null) {
        reports.stream()
            .filter(this::hasEntryInPeriod)
            .forEach(
                report -> report.add(Objects.requireNonNull(named.site()), kind, named.name()));
      }
    }
  }

  /**
   * Reports a stored entry that its site has signed, if no manifest lists it yet or the view keeps
   * it out of the statements.
   */
  private void checkSigned(Stored one) {
    String site = Objects.requireNonNull(one.site());
    long last = absences.chainsOf(site).last();
    for (CompletenessReport report : reports) {
      // The entry is newer than the site's last manifest, so others from that time may be absent
      // unnoticed. A site without any manifest is reported by CompletenessReport.
      if (last > 0 && one.recorded() > last && report.hasEnded && isInPeriod(report, one)) {
        report.add(site, Discrepancy.UNLISTED, one.name());
      }
    }
    if (one.time() == NO_TIME || isCorrectedBySite(one)) {
      return;
    }
    Period period = context.view().periodAt(one.time());
    boolean inRecomputedPeriod = false;
    for (CompletenessReport report : reports) {
      inRecomputedPeriod |= isInPeriod(report, one);
      if (one.unread() != null
          && (isInPeriod(report, one) || mayBeMisplaced(one, period, report))) {
        report.add(site, one.unread(), one.name());
      }
    }
    // The entry counts in a period that is not being checked, and no statement of that period has
    // read it. The view's definition may have put it there to keep it unbilled.
    if (!inRecomputedPeriod && !context.reads().hasRead(period, one.ref())) {
      context.outside().addUnread(site, one.time(), one.recorded());
    }
  }

  /**
   * Whether the site has later corrected this entry, which then rightly counts nowhere. A
   * correction names an original by its content or its time, and follows any correction of the same
   * event.
   */
  private boolean isCorrectedBySite(Stored one) {
    Correction own = one.correction();
    for (Stored other : stored) {
      Correction later = other.correction();
      if (later != null
          && other.site() != null
          && other.recorded() > one.recorded()
          && (own == null
              ? later.content() == one.content() || later.appended() == one.recorded()
              : later.isOfEventOf(own))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a skipped or rejected entry that the view puts into another period may truly be of the
   * report's. That needs a view which takes times from the payload, and an entry that was recorded
   * between the start of the report's period and the later of its end and its closing.
   *
   * <p>There are two cases. If the view cannot read the time, it dates the entry by its append, so
   * a refund for Monday that is recorded on Tuesday lands in Tuesday. And headquarters' formula can
   * move an entry out of the period of its append, into one that nobody audits.
   */
  private boolean mayBeMisplaced(Stored one, Period period, CompletenessReport report) {
    Correction correction = one.correction();
    long appended = correction == null ? one.recorded() : correction.appended();
    // mayHave and isLater bound the append. The last line has the two cases, in the order above.
    return report.hasTime
        && report.mayHave(appended, false)
        && !report.isLater(appended)
        && (one.time() == appended || (context.outside().computesTime() && !period.has(appended)));
  }

  /**
   * The time at which the event counts as its site has left it: that of its last signed correction,
   * or else of its first signed entry. For a missing event, it is the recorded time. It is {@link
   * #NO_TIME} if there is nothing to bill.
   */
  long billableAt() {
    if (stored.isEmpty()) {
      List<Listed> all = listed.values().stream().flatMap(List::stream).toList();
      return !all.isEmpty() && absences.of(all) == Discrepancy.MISSING
          ? all.get(0).item().time()
          : NO_TIME;
    }
    return stored.stream()
        .filter(one -> one.site() != null)
        .reduce((earlier, later) -> later.correction() == null ? earlier : later)
        .filter(one -> one.unread() == null)
        .map(Stored::time)
        .orElse(NO_TIME);
  }

  private static boolean isInPeriod(CompletenessReport report, Stored one) {
    return report.period.has(one.time());
  }

  private boolean hasEntryInPeriod(CompletenessReport report) {
    return stored.stream().anyMatch(one -> isInPeriod(report, one));
  }

  /**
   * Looks for the copy of one listed entry, given all its listings, and reports it if it is absent.
   */
  private void checkListed(List<Listed> listings) {
    String site = listings.get(0).site();
    Manifest.Item item = listings.get(0).item();
    Stored copy =
        stored.stream()
            .filter(one -> listings.stream().anyMatch(listing -> isCopy(one, listing)))
            .findFirst()
            .orElse(null);
    if (copy == null) {
      absentCorrection = Math.max(absentCorrection, item.corrects() ? item.time() : 0);
      reportAbsent(listings);
      return;
    }
    for (CompletenessReport report : reports) {
      if (isInPeriod(report, copy) || (item.corrects() && hasEntryInPeriod(report))) {
        report.countListed(site);
      }
    }
  }

  private void reportAbsent(List<Listed> listings) {
    String site = listings.get(0).site();
    Manifest.Item item = listings.get(0).item();
    String name =
        name(item.stream(), item.origin(), item.sequence(), item.time())
            + (item.corrects() ? ", a correction" : "");
    Discrepancy absence = absences.of(listings);
    long corrections = listed.values().stream().filter(one -> one.get(0).item().corrects()).count();
    List<Period> billed = gone.billedIn(listings, corrections);
    // A view without a time of its own dates each event by its recording, which the manifest gives.
    List<Period> admitted =
        context.view().time() == null ? List.of() : gone.admittedIn(site, item.corrects());
    boolean reported = false;
    for (CompletenessReport report : reports) {
      // The branches try the ways to find the period in the order of the class comment.
      Discrepancy kind;
      if (!billed.isEmpty()) {
        kind = report.isAmong(billed) ? gone.afterBilling(absence) : null;
      } else if (item.corrects() && (hasEntryInPeriod(report) || report.isAmong(gone.periods()))) {
        kind = absence;
      } else if (!admitted.isEmpty()) {
        kind = report.isAmong(admitted) ? absence : null;
      } else {
        kind = byRecordedTime(report, listings, absence);
      }
      if (kind != null) {
        reported = true;
        if (kind != Discrepancy.ABSENT_EARLIER) {
          report.countListed(site);
        }
        report.add(site, kind, name);
      }
    }
    // If no recomputed period has reported the entry, it may be hidden in another period, unless it
    // was billed or the site itself has erased it. OutsideEntries then counts it if the period of
    // its recording is not closed, or if a statement admits that it was erased. Recomputing a
    // closed period would report it there.
    if (reported || !billed.isEmpty() || absence == Discrepancy.WITHDRAWN) {
      return;
    }
    if (admitted.isEmpty()) {
      if (!context.reads().isClosed(context.view().periodAt(item.time()))) {
        context.outside().addUnread(site, item.time(), item.time());
      }
    } else if (absence == Discrepancy.ERASED) {
      context.outside().addErased(admitted.get(0));
    }
  }

  /** What an absent entry means for a period if no statement places it; null if nothing. */
  private @Nullable Discrepancy byRecordedTime(
      CompletenessReport report, List<Listed> listings, Discrepancy absence) {
    Manifest.Item item = listings.get(0).item();
    boolean erased = absence == Discrepancy.ERASED || absence == Discrepancy.ERASED_BY_EITHER;
    if (!report.mayHave(item.time(), item.corrects())) {
      // The entry was recorded before the period, so it can belong to it only as an advance
      // booking. That is reported if headquarters may have removed it. Coverage counts expiries.
      boolean mayBeRemovedByHq =
          erased || absence == Discrepancy.MISSING || absence == Discrepancy.MAYBE_LOST;
      return report.hasTime && mayBeRemovedByHq ? Discrepancy.ABSENT_EARLIER : null;
    }
    if (report.isLater(item.time()) && !hasEntryInPeriod(report)) {
      if (erased) {
        return Discrepancy.ERASED_LATER;
      }
      return absence == Discrepancy.MISSING ? Discrepancy.ABSENT_LATER : absence;
    }
    // An erasure is not proved to have left the entry out of this period if the entry may repeat a
    // billed one, or if the period's statements have read it and count no erased entry.
    boolean doubtful =
        gone.mayRepeatBilled(listings)
            || (report.hasTime && gone.isDeniedBy(report.period, listings.get(0).site()));
    return absence == Discrepancy.ERASED && doubtful ? Discrepancy.ERASED_UNDATED : absence;
  }

  /**
   * Whether a stored entry stands for a listed one. It is the same append, or a retry with equal
   * content. A listing with the content 0 has no hash, so only its time can match.
   */
  private static boolean isCopy(Stored copy, Listed listing) {
    Manifest.Item item = listing.item();
    return listing.site().equals(copy.site())
        && item.corrects() == (copy.correction() != null)
        && (item.time() == copy.recorded()
            || (item.content() != 0 && item.content() == copy.content()));
  }
}
