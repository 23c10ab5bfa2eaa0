package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.Overruns;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.SiteReports.Shortfall;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.app.view.trace.Traces;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds to a period's account the entries that the view has never read at any node.
 *
 * <p>Suppose that a sale is appended on 3 February, and is erased while the view is being built.
 * The time of the sale was in its payload, so nobody can tell whether it was of January or
 * February. The next statements of both months must then say "erased: unknown", and not "erased:
 * 0". March is not affected, because it began after the append. There are two sources of such
 * entries:
 *
 * <ul>
 *   <li>Entries of this cluster that were erased or expired unread. The {@link Traces} tell only
 *       the timestamp of the latest one, so their counts are always unknown.
 *   <li>Entries that a site has recorded, but has lost or erased before the upload. The site
 *       reports them as a {@link Shortfall}, which may have an exact count.
 * </ul>
 *
 * <p>An unknown count makes a closing write a statement (see {@link Account#needsStatement}). So
 * what a statement has reported must not be reported again, or each closing of that period would
 * write another supplement. Times are in microseconds since the epoch.
 *
 * @param expiredBefore the greatest timestamp of an entry that expired before the view was defined
 * @param countsSites whether the counts that sites have reported can be exact
 */
record Unseen(
    Views views,
    View view,
    Traces traces,
    List<Shortfall> shortfalls,
    long expiredBefore,
    boolean countsSites) {

  /**
   * The same with the sites' counts unknown. A statement that was forced without some nodes needs
   * this, because those nodes may have entries that a site has reported as gone.
   */
  Unseen withoutSiteCounts() {
    return new Unseen(views, view, traces, shortfalls, expiredBefore, false);
  }

  /**
   * Returns the counts that the period's next statement must add for entries that were never read.
   *
   * @param closed the period's statements so far
   * @param late whether the period has unbilled entries, which shows that it is still being loaded
   */
  Account of(Period period, List<Statement> closed, boolean late) {
    Summary last = closed.isEmpty() ? null : closed.get(closed.size() - 1).summary();
    long lastOpened = last == null ? 0 : last.place().opened();
    List<String> leftOut = last == null ? List.of() : last.missing();
    long allNodesHeard = lastOpenedWithAllNodes(closed);
    // Once January is closed in the ordinary way, an entry that vanishes in June is assumed not to
    // be January's. That is not assumed if January has no statement, is still being loaded, or was
    // closed before its end.
    boolean expectsEntries = last == null || late || lastOpened < period.end();

    Account.Builder account = new Account.Builder();
    // A node or site that a forced closing has left out may also have had entries of the period.
    if (expectsEntries || !leftOut.isEmpty()) {
      // The traces give 0 for "none", which must not count as within the period.
      long start = Math.max(1, period.start());
      // The last statement has reported the entries from before its opening, unless it has left
      // out somebody who had them.
      addGoneUnread(account, leftOut.isEmpty() ? Math.max(start, lastOpened) : start);
      if (mayHaveLostUnread(start, allNodesHeard, last == null)) {
        account.addAnywhere(Fates.unknown(Fate.LOST));
      }
    }

    // A node that the last statement has left out may have known of any site's shortfall.
    boolean lastLeftOutNode = allNodesHeard < lastOpened;
    for (Shortfall one : shortfalls) {
      // A statement that had heard from all nodes has accounted for all earlier reports.
      if (one.reported() > allNodesHeard
          && mayBelongTo(period.start(), period.end(), one, view.definition())
          && (expectsEntries || lastLeftOutNode || leftOut.contains(Missing.name(one.site())))) {
        Fate fate = one.cause() == SiteReports.Cause.LOST ? Fate.LOST : Fate.ERASED;
        // The count is exact only if all the entries certainly belong to this unclosed period.
        boolean exact =
            countsSites
                && view.definition().time() == null
                && last == null
                && one.count() >= 0
                && period.has(one.from())
                && period.has(one.to());
        account.add(one.site(), exact ? Fates.of(fate, one.count()) : Fates.unknown(fate));
      }
    }
    return account.build();
  }

  /**
   * The times of the appends of entries that were lost unread, and may have been late ones of a
   * closed period. Only the period of the append has them in its account.
   */
  Stream<Long> lateLosses(Statement first, Predicate<String> sites) {
    Period period = first.period();
    long closed = first.summary().place().opened();
    return Stream.concat(
        Stream.of(Math.min(Overruns.since(views, view.name(), 0), traces.unreadExpired()))
            .filter(time -> time >= Math.max(closed, period.start())),
        shortfalls.stream()
            .filter(one -> one.cause() == SiteReports.Cause.LOST && sites.test(one.site()))
            .filter(one -> one.reported() > closed)
            .filter(one -> mayBelongTo(period.start(), period.end(), one, view.definition()))
            .map(Shortfall::to));
  }

  /** Makes counts unknown if an entry that was appended from this time on is gone unread. */
  private void addGoneUnread(Account.Builder account, long since) {
    if (traces.unreadErased() >= since) {
      account.addAnywhere(Fates.unknown(Fate.ERASED));
    }
    // Retention normally keeps each entry that a statement has yet to bill. So an expired entry is
    // taken for one of those that are never billed; mayHaveLostUnread finds the exceptions.
    if (traces.unreadExpired() >= since) {
      account.addAnywhere(Fates.unknown(Fate.REPEATED, Fate.REJECTED, Fate.CONFLICT, Fate.ERASED));
    }
  }

  /**
   * Whether an entry that should have been billed may have expired unread. Two things must both
   * reach into the period: expiry that has not waited for billing, and unread entries. If the view
   * had read all that a hard limit took, their traces give exact counts instead.
   *
   * @param allNodesHeard the {@link Overruns} that were recorded up to this time are in a statement
   * @param first whether the period has no statement yet. Only its first one reports what had
   *     expired before the view was defined
   */
  private boolean mayHaveLostUnread(long periodStart, long allNodesHeard, boolean first) {
    long expiredUnbilled =
        Math.max(Overruns.since(views, view.name(), allNodesHeard), first ? expiredBefore : 0);
    return Math.min(expiredUnbilled, traces.unreadExpired()) >= periodStart;
  }

  /**
   * Whether a site's missing entries can concern a period. Those recorded in December cannot
   * concern January. Those recorded in February can if the view reads the time from the payload, or
   * if one may be a correction of an event of January.
   */
  static boolean mayBelongTo(long start, long end, Shortfall entries, ViewDefinition view) {
    return entries.to() >= start
        && (view.time() != null || entries.mayCorrect() || entries.from() < end);
  }

  /**
   * When the last statement was opened that had heard from all nodes; or 0. A later one may not
   * have known of a loss that another node had recorded.
   */
  private static long lastOpenedWithAllNodes(List<Statement> closed) {
    return closed.stream()
        .map(Statement::summary)
        .filter(one -> Missing.nodes(one.missing()).isEmpty())
        .mapToLong(one -> one.place().opened())
        .max()
        .orElse(0);
  }
}
