package io.parley.cli.statement;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.Correction;
import io.parley.app.view.Fate;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.cli.statement.Finding.Level;
import io.parley.cli.statement.LoggedRows.Cut;
import io.parley.cli.support.Units;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the logs that one statement has read, and how much of them cannot be checked.
 *
 * <p>A statement covers each log up to its cursor. Its <b>new</b> entries are those that no earlier
 * statement of the period has covered. The <b>source</b>, which is the node or archive that gives
 * the logs, may lack some: an entry is <b>gone</b> if only its header is left, and <b>unseen</b> if
 * it lies below a log's cut or beyond its signed head.
 *
 * <p>Suppose that Monday's statement bills 10 sales, and that 2 of them are erased later. A recount
 * finds 8. The 2 gone entries make {@link #billable} 2, so the statement is only partly checked.
 * Had it claimed 11, that would be a difference. Each count is thus an excuse for the statement,
 * and is kept as low as the evidence allows. {@link #creditable} does the same for credits.
 */
final class Coverage {
  private final Summary summary;
  private final StoredStatement stored;
  private final Map<Origin, SignedLog> logs;

  /** By origin, how far this statement has read the log. */
  private final Map<Origin, Summary.Log> read = new HashMap<>();

  /** The same for the period's previous statement; empty if there is none. */
  private final Map<Origin, Summary.Log> readBefore = new HashMap<>();

  private final VersionVector previousCursor;

  private final VersionVector cursor;

  /** The logs whose size and version in the summary name different entries. */
  private final Set<Origin> misplaced = new TreeSet<>();

  private final Map<Gap, Long> gaps = new EnumMap<>(Gap.class);

  /**
   * How many of the statement's listings of the current identity already excuse a row. Only that
   * identity is kept, because the rows of an identity come together.
   */
  private final Map<Key, Integer> usedListings = new HashMap<>();

  /** The latest statement of an earlier period that was made before this one. */
  private final @Nullable Summary ofEarlierPeriod;

  /** Why the entries are gone that the statement may bill. */
  private final Set<Gap> billedGaps = EnumSet.noneOf(Gap.class);

  // Expired or cut entries that are taken to belong to earlier periods, and so are no gaps.
  private long expiredBefore;
  // How many gone or doubtful rows, and how many unseen entries, the statement may have billed.
  private long billableRows;
  private long billableUnseen;

  /** How many gone, doubtful or unseen entries the statement may have credited. */
  private long creditable;

  /** How many corrections in the view's streams are new in this statement. */
  private long newCorrections;

  /**
   * Begins with nothing counted. {@code before} has the view's statements that precede this one.
   */
  Coverage(StoredStatement stored, Chain before, Map<Origin, SignedLog> logs) {
    List<Statement> earlier = before.of(stored.statement.period());
    this.ofEarlierPeriod =
        before.all().stream()
            .filter(one -> one.period().start() < stored.statement.period().start())
            .reduce((first, second) -> second)
            .map(Statement::summary)
            .orElse(null);
    this.summary = stored.statement.summary();
    this.stored = stored;
    this.logs = logs;
    this.cursor = summary.cursor();
    Summary last = earlier.isEmpty() ? null : earlier.getLast().summary();
    this.previousCursor = last == null ? VersionVector.EMPTY : last.cursor();
    summary.logs().forEach(log -> read.put(log.origin(), log));
    if (last != null) {
      last.logs().forEach(log -> readBefore.put(log.origin(), log));
    }
  }

  boolean covers(ViewRow row) {
    return row.ref().isCoveredBy(cursor);
  }

  boolean isVoided(ViewRow row) {
    return row.isVoidedAt(cursor);
  }

  /** Whether an earlier statement of the period has read an entry. */
  boolean isEarlier(ViewRow row) {
    return row.ref().isCoveredBy(previousCursor);
  }

  /** Whether this is the first statement of the period to read an entry. */
  boolean isNew(ViewRow row) {
    return covers(row) && !isEarlier(row);
  }

  /**
   * Takes each header. A summary gives each log's size, which its root proves, and a version, which
   * decides what is billed. This checks that both mean the same entry, and counts new corrections.
   */
  void header(Entry entry) {
    Summary.Log log = read.get(entry.origin());
    if (log != null && (entry.sequence() < log.size()) != (entry.version() <= log.version())) {
      misplaced.add(entry.origin());
    }
    if (Correction.in(entry).isPresent()
        && summary.heading().definition().filter().matchesStream(entry.stream())
        && isNew(ViewRow.ofCorrection(entry))) {
      newCorrections++;
    }
  }

  /** Counts an entry of which nobody can tell any more whether the statement should bill it. */
  void unknown(ViewRow row, Gap why) {
    long time = row.stamp().timestamp();
    if (!isNew(row) || isBeforePeriod(time)) {
      return;
    }
    // Only expiry takes the oldest entries first. An erasure or a loss can hit any period.
    if ((why == Gap.EXPIRED || why == Gap.NOT_STORED)
        && isOfEarlierPeriod(row.stamp().origin(), row.sequence(), time)) {
      expiredBefore++;
      return;
    }
    gaps.merge(why, 1L, Long::sum);
    Key identity = row.identity();
    // The summary has the timestamp of its earliest billed entry, so an older one is not billed.
    if (time >= summary.figures().earliest() && (identity == null || hasUnusedListing(identity))) {
      billableRows++;
      billedGaps.add(why);
      if (identity != null) {
        usedListings.keySet().retainAll(Set.of(identity));
        usedListings.merge(identity, 1, Integer::sum);
      }
    }
  }

  /**
   * Whether the statement can have billed one more row with this identity. It lists the identity of
   * each event that it bills. If a sale was sent three times and then erased, three rows are gone,
   * but the one listing excuses only one billed entry.
   */
  private boolean hasUnusedListing(Key identity) {
    return stored.listed(identity) > usedListings.getOrDefault(identity, 0);
  }

  /** Counts an earlier entry of which nobody can tell whether the statement should credit it. */
  void unknownCredit(ViewRow row, Gap why) {
    if (isEarlier(row) && !isBeforePeriod(row.stamp().timestamp())) {
      gaps.merge(why, 1L, Long::sum);
      creditable++;
    }
  }

  /**
   * Whether an entry was appended too early to belong to the period. That is never certain if the
   * view reads an event's time from its payload. The limit is the period's start, or the earliest
   * billed entry if that is older, as when a site's clock was ahead of headquarters'.
   */
  private boolean isBeforePeriod(long timestamp) {
    return summary.heading().definition().time() == null
        && timestamp < Math.min(summary.heading().period().start(), summary.figures().earliest());
  }

  /**
   * Whether ordinary retention explains an expired entry. A statement reads each log from its
   * start, so Tuesday's statement also covers Monday's entries. Their expiry must not make it only
   * partly checked, but without their bodies nothing proves that they were Monday's.
   *
   * <p>That is assumed if the entry is older than all that this statement bills, this statement
   * admits no loss, and a statement of an earlier period has read the entry. The assumption is
   * still reported as a doubt, which matters to a strict run.
   */
  private boolean isOfEarlierPeriod(Origin origin, long sequence, long timestamp) {
    return ofEarlierPeriod != null
        && timestamp < summary.figures().earliest()
        && !summary.partial()
        && summary.account().total().count(Fate.LOST) == 0
        && ofEarlierPeriod.logs().stream()
            .anyMatch(log -> log.origin().equals(origin) && sequence < log.size());
  }

  private long signedSize(Origin origin) {
    SignedLog log = logs.get(origin);
    return log == null ? 0 : log.size();
  }

  /** How many entries that the statement has read are unseen. Each may have had any identity. */
  long unseen(LoggedRows rows) {
    long unseen = 0;
    for (Summary.Log log : summary.logs()) {
      unseen += Math.min(log.size(), rows.cut(log.origin()).size());
      unseen += Math.max(0, log.size() - signedSize(log.origin()));
    }
    return unseen;
  }

  /** Whether the statement has read an unseen entry that may be later than the row. */
  boolean hasUnseenAfter(ViewRow row, LoggedRows rows) {
    for (Summary.Log log : summary.logs()) {
      Cut cut = rows.cut(log.origin());
      if (signedSize(log.origin()) < log.size()
          // What was cut from the row's own log is always earlier than the row.
          || (cut.size() > 0
              && !log.origin().equals(row.stamp().origin())
              && cut.latest() > row.stamp().timestamp())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Compares the summary's roots with the logs, and reports what could not be checked. Call it
   * once, after all rows.
   */
  void check(LoggedStatements statements, LoggedRows rows, Findings findings) {
    for (Summary.Log log : summary.logs()) {
      if (statements.contradicts(log)) {
        findings.differs(
            "the first %s of log %s do not have the root that the summary names"
                .formatted(Units.entries(log.size()), log.origin()));
      }
      countUnseen(log, rows.cut(log.origin()), findings);
    }
    countUnseenCredits(rows, findings);
    misplaced.forEach(
        origin ->
            findings.differs(
                "the summary's version and size of log %s name different entries"
                    .formatted(origin)));
    if (expiredBefore > 0) {
      findings.add(
          Level.DOUBT,
          "%s expired or cut, older than all that it bills, and taken to be of earlier periods"
              .formatted(Units.entries(expiredBefore)),
          Cause.EXPIRED);
    }
    if (gaps.isEmpty()) {
      return;
    }
    String sentence =
        gaps.entrySet().stream()
            .map(gap -> Units.number(gap.getValue()) + " " + gap.getKey().text)
            .collect(
                Collectors.joining(
                    ", ",
                    Units.entries(gaps.values().stream().mapToLong(count -> count).sum())
                        + " could not be checked: ",
                    ""));
    if (gaps.keySet().stream().anyMatch(Gap::isLag)) {
      findings.lags(sentence + ". Try again later, or at a node that has them");
    } else {
      findings.unchecked(sentence);
      nameCauses(findings);
    }
  }

  /**
   * Names erasure and expiry separately, so that accepting one does not excuse the other. If the
   * statement may bill such entries, only the cause for billed entries is offered. Otherwise
   * nothing here shows who has removed them, so accepting any one of the listed causes is enough.
   */
  private void nameCauses(Findings findings) {
    if (billedGaps.contains(Gap.ERASED)) {
      findings.ifStrict("it may bill entries that are erased now", Cause.ERASED);
    } else if (gaps.containsKey(Gap.ERASED)) {
      findings.ifStrict(
          "it has read erased entries, and does not bill them",
          Cause.ERASED,
          Cause.ERASED_BY_SITE,
          Cause.ERASED_BY_HQ);
    }
    Set<Gap> expiries = EnumSet.of(Gap.EXPIRED, Gap.LOST, Gap.CUT, Gap.NOT_STORED);
    if (billableUnseen > 0 || billedGaps.stream().anyMatch(expiries::contains)) {
      findings.ifStrict("it may bill entries that have expired since", Cause.EXPIRED);
    } else if (gaps.keySet().stream().anyMatch(expiries::contains)) {
      findings.ifStrict(
          "it has read expired entries, and does not bill them", Cause.EXPIRED, Cause.LOST);
    }
  }

  /** Counts the new entries of one log that lie below its cut or beyond its signed head. */
  private void countUnseen(Summary.Log log, Cut cut, Findings findings) {
    Summary.Log before = readBefore.get(log.origin());
    long from = before == null ? 0 : before.size();
    // The new entries below the cut have the sequences from "from" to from + below - 1. Their times
    // are unknown, so all are judged by the last sequence and the latest possible time.
    long below = Math.min(log.size(), cut.size()) - from;
    boolean matters = below > 0 && !isBeforePeriod(cut.latest());
    if (matters && isOfEarlierPeriod(log.origin(), from + below - 1, cut.latest())) {
      expiredBefore += below;
    } else if (matters) {
      gaps.merge(Gap.CUT, below, Long::sum);
      billableUnseen += cut.latest() >= summary.figures().earliest() ? below : 0;
    }
    long signed = signedSize(log.origin());
    long beyond = log.size() - Math.max(from, signed);
    if (beyond > 0) {
      gaps.merge(Gap.UNSIGNED, beyond, Long::sum);
      billableUnseen += beyond;
    }
    if (signed < log.size()) {
      findings.lags(
          "it has read %s of log %s, but the source has a signed head for only %s"
              .formatted(Units.entries(log.size()), log.origin(), Units.number(signed)));
    }
  }

  /**
   * Allows for credits of unseen entries. Suppose that Monday's first statement has read 500
   * entries which are now below the cut, and that its supplement reads 3 corrections. Each may void
   * one of the 500, so up to 3 credits cannot be checked: the lesser of the two counts.
   */
  private void countUnseenCredits(LoggedRows rows, Findings findings) {
    long earlier = 0;
    for (Summary.Log log : readBefore.values()) {
      Cut cut = rows.cut(log.origin());
      earlier += isBeforePeriod(cut.latest()) ? 0 : Math.min(log.size(), cut.size());
      earlier += Math.max(0, log.size() - signedSize(log.origin()));
    }
    // Any unseen new entry may be a correction too, if the statement's rules apply corrections.
    long corrections = newCorrections;
    if (summary.heading().rules() >= Heading.CORRECTION_RULES) {
      corrections += gaps.getOrDefault(Gap.CUT, 0L) + gaps.getOrDefault(Gap.UNSIGNED, 0L);
    }
    long possible = Math.min(earlier, corrections);
    if (possible > 0) {
      creditable += possible;
      findings.unchecked(
          "it may have to credit up to %s of earlier statements that this source lacks"
              .formatted(Units.entries(possible)));
    }
  }

  /** At most so many of the entries that the statement credits could not be checked. */
  long creditable() {
    return creditable;
  }

  /** At most so many of the entries that the statement bills could not be checked. */
  long billable() {
    return billableRows + billableUnseen;
  }

  /**
   * Whether the statement may bill unseen entries. A row that the recount bills may then be only a
   * repeat of the entry that the statement has billed.
   */
  boolean billsUnseen() {
    return billableUnseen > 0;
  }
}
