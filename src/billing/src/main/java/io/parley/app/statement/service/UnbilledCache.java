package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Unbilled;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds what the next statement of a period would bill or credit: the period's <b>backlog</b>.
 *
 * <p>For a period without a statement, the backlog is all of its entries, and the view's {@link
 * Span} counts give it at once. For a closed period, it is the entries and corrections that arrived
 * after the period's last statement. Finding those means reading rows, so the result is cached
 * until the view gets a new statement, or the period's spans or corrections change.
 *
 * <p>Thread-safe.
 */
final class UnbilledCache {
  /**
   * The backlog of one period. The first three components are the inputs from which it was
   * computed.
   *
   * @param statement the id of the view's last statement; empty if the result is not cached
   * @param corrections the last versions of the corrections that concern the period
   * @param needed the entries that retention must keep for the next statement
   * @param earliest the earliest time at which one of those entries became needed
   */
  record Backlog(
      String statement,
      List<Span> spans,
      VersionVector corrections,
      Account account,
      Needed needed,
      long earliest) {
    /** The number of entries that the next statement bills or credits. */
    long count() {
      // An account has each pending credit as -1 billed, so subtracting adds the credits.
      return account.total().count(Fate.UNBILLED) - account.total().count(Fate.BILLED);
    }

    /**
     * Whether this result still applies. That needs the same statement and corrections, and
     * normally the same spans.
     *
     * <p>But suppose that January has nothing to bill, and its entries now expire day by day. Each
     * expiry changes the spans, and would cause another scan with the same empty result. So an
     * empty result stays valid until a span gets a later row, or counts a trace.
     */
    boolean isValidFor(String last, List<Span> now, VersionVector corrected) {
      if (!statement.equals(last) || !corrections.equals(corrected)) {
        return false;
      }
      boolean onlyNewRowsMatter =
          account.equals(Account.EMPTY)
              && now.stream().allMatch(span -> span.gone().equals(Fates.NONE));
      return onlyNewRowsMatter
          ? PeriodRows.ends(spans).covers(PeriodRows.ends(now))
          : spans.equals(now);
    }
  }

  private final Ledger ledger;
  private final Map<Period, Backlog> cached = new ConcurrentHashMap<>();

  UnbilledCache(Ledger ledger) {
    this.ledger = ledger;
  }

  void clear() {
    cached.clear();
  }

  /** Returns the backlog of a period, given the period's current spans. */
  Backlog backlog(ViewReader rows, Chain chain, Period period, List<Span> spans) {
    if (chain.of(period).isEmpty()) {
      // A span that counts gone entries by their traces has no timestamps, only 0. It is in the
      // account, but is ignored for the earliest time.
      Account.Builder account = new Account.Builder();
      spans.forEach(span -> account.add(span.site(), span.fates()));
      return new Backlog(
          "",
          spans,
          VersionVector.EMPTY,
          account.build(),
          Needed.beyond(VersionVector.EMPTY, spans),
          spans.stream().mapToLong(Span::earliest).filter(time -> time > 0).min().orElse(0));
    }
    Needed needed = new Needed();
    VersionVector corrections = new PeriodRows(rows).corrections(period);
    VersionVector ends = PeriodRows.ends(spans).merge(corrections);
    // The period's statements have read its last row and its last correction, so nothing is new.
    if (chain.cursor(period).covers(ends)) {
      return new Backlog("", spans, corrections, Account.EMPTY, needed, 0);
    }
    // Any new statement invalidates the result: one of another period may have billed a copy.
    String last = chain.last().orElseThrow().id();
    Backlog known = cached.get(period);
    if (known != null && known.isValidFor(last, spans, corrections)) {
      return known;
    }
    long[] earliest = {Long.MAX_VALUE};
    Unbilled.Observer hold =
        (row, status) -> {
          // A row is needed since its append, or, if it is voided, since the correction.
          Stamp since = status == ViewRow.Status.VOIDED ? row.voidedBy().getFirst() : row.stamp();
          earliest[0] = Math.min(earliest[0], since.timestamp());
          needed.add(row.stamp().origin(), row.stream(), row.stamp().version());
        };
    // The spans may include rows beyond the view's cursor. The result is cached for these spans, so
    // the scan must reach their ends too.
    Unbilled.Found found =
        ledger
            .unbilled(rows, chain, period, ledger.view.cursor().merge(ends))
            .forEach(row -> {}, row -> {}, hold);
    Backlog read = new Backlog(last, spans, corrections, found.account(), needed, earliest[0]);
    if (rows.isCurrent()) {
      cached.put(period, read);
    }
    return read;
  }
}
