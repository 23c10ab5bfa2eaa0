package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Statement;
import io.parley.app.statement.service.UnbilledCache.Backlog;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.service.SiteReports;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Works out, for each billing period of a view, whether the period is open, waiting or closed, when
 * its next statement is due, and which entries retention must keep for that statement. It writes
 * nothing: {@link ClosingWork} orders the statements that are due.
 *
 * <p>The view's <b>grace</b> is how long a period waits for late entries after its end. Without a
 * grace, no statement is ever due, and users close periods by hand. With a grace:
 *
 * <ul>
 *   <li>A period's first statement is due at the end of its grace.
 *   <li>A period is <b>backfilled</b> if even its first entry was appended after the grace, as when
 *       old data is loaded. Its statement is due once the entries pause, so that it does not bill
 *       half of the load.
 *   <li>A closed period that has received late entries or corrections needs a further statement, a
 *       <b>supplement</b>. The supplement is due together with the next regular statement.
 * </ul>
 *
 * <p>Times are in microseconds since the epoch. Thread-safe.
 */
final class PeriodReviewer {
  /** A backfilled period is due once no entry has arrived for this long, or for a shorter grace. */
  private static final long BACKFILL_PAUSE = TimeUnit.MINUTES.toMicros(1);

  /** A backfilled period is due this long after its first entry, even without a pause. */
  private static final long MAX_BACKFILL = TimeUnit.HOURS.toMicros(1);

  /** A statement is reported as overdue this long after it became due. */
  private static final long OVERDUE = TimeUnit.HOURS.toMicros(1);

  /**
   * The result of reviewing a view.
   *
   * @param periods all periods that have rows or statements, the latest first
   * @param read the position in the log up to which the view's rows were complete
   * @param needed the entries that a further statement needs, or a statement that is not final yet
   * @param work roughly how many rows were read
   */
  record Review(List<PeriodStatus> periods, VersionVector read, Needed needed, long work) {
    static final Review NONE = new Review(List.of(), VersionVector.EMPTY, new Needed(), 0);

    /** Whether retention must keep an entry, because it is needed or has not been reviewed yet. */
    boolean needs(Entry entry) {
      return !EntryRef.of(entry).isCoveredBy(read) || needed.has(entry);
    }
  }

  private final Ledger ledger;
  final UnbilledCache backlogs;

  PeriodReviewer(Ledger ledger) {
    this.ledger = ledger;
    this.backlogs = new UnbilledCache(ledger);
  }

  /**
   * Returns the status of every period that has rows or statements, and the entries that they need.
   *
   * @param read how far the rows are known to be complete
   * @param unreachable the nodes that a closing would wait for
   */
  Review review(
      ViewReader rows, VersionVector read, Chain chain, long now, List<String> unreachable) {
    List<Span> all = new PeriodRows(rows).spans();
    Map<Long, List<Span>> spans = new TreeMap<>(Comparator.reverseOrder());
    chain.byPeriod().keySet().forEach(start -> spans.put(start, new ArrayList<>()));
    all.forEach(span -> spans.computeIfAbsent(span.period(), start -> new ArrayList<>()).add(span));
    List<PeriodStatus> periods = new ArrayList<>();
    Needed needed = new Needed();
    Chain sealed = chain.sealed();
    Circumstances around =
        new Circumstances(now, unreachable, ledger.sites(), ledger.unseen(rows, chain));
    long work = (long) all.size() + around.sent().size();
    for (Map.Entry<Long, List<Span>> one : spans.entrySet()) {
      List<Statement> closed = chain.byPeriod().getOrDefault(one.getKey(), List.of());
      Period period =
          closed.isEmpty() ? ledger.definition().periodAt(one.getKey()) : closed.get(0).period();
      Backlog found = backlogs.backlog(rows, chain, period, one.getValue());
      periods.add(status(period, closed, one.getValue(), found, around));
      work += closed.isEmpty() ? 0 : found.count();
      if (ledger.definition().excludes(period)) {
        continue;
      }
      if (sealed.of(period).size() == closed.size()) {
        needed.add(found.needed());
      } else {
        // A provisional statement can be superseded, so what it has read must be kept too.
        needed.add(Needed.beyond(sealed.cursor(period), one.getValue()));
        if (!sealed.cursor(period).covers(new PeriodRows(rows).corrections(period))) {
          // If a provisional credit is superseded, another statement needs the billed entry.
          needed.add(backlogs.backlog(rows, sealed, period, one.getValue()).needed());
        }
      }
    }
    return new Review(periods, read, needed, work);
  }

  /** Returns the status of one period, which need not have rows. */
  PeriodStatus status(
      ViewReader rows, Chain chain, Period period, long now, List<String> unreachable) {
    List<Span> spans = new PeriodRows(rows).spans(period);
    return status(
        period,
        chain.of(period),
        spans,
        backlogs.backlog(rows, chain, period, spans),
        new Circumstances(now, unreachable, ledger.sites(), ledger.unseen(rows, chain)));
  }

  /** The inputs of a status that are the same for all of the view's periods. */
  private record Circumstances(
      long now, List<String> unreachable, List<SiteReports.Sent> sent, Unseen unseen) {}

  private PeriodStatus status(
      Period period,
      List<Statement> closed,
      List<Span> spans,
      Backlog found,
      Circumstances around) {
    ViewDefinition definition = ledger.definition();
    if (definition.excludes(period)) {
      return new PeriodStatus(
          period,
          PeriodStatus.State.EXCLUDED,
          closed,
          found.account(),
          OptionalLong.empty(),
          false,
          List.of());
    }
    long now = around.now();
    Duration grace = definition.grace();
    long delay = grace == null ? 0 : TimeUnit.MICROSECONDS.convert(grace);
    OptionalLong due = OptionalLong.empty();
    if (grace != null && closed.isEmpty() && !spans.isEmpty()) {
      long latest = spans.stream().mapToLong(Span::latest).max().orElseThrow();
      long backfillEnd =
          Math.min(latest + Math.min(delay, BACKFILL_PAUSE), found.earliest() + MAX_BACKFILL);
      boolean isBackfilled = found.earliest() >= period.end() + delay;
      due = OptionalLong.of(isBackfilled ? backfillEnd : period.end() + delay);
    } else if (grace != null && !found.needed().isEmpty()) {
      // A supplement is made together with the first regular statement that is due after the
      // earliest late entry or correction. With months and a grace of one day, an entry for
      // January that arrives on 10 March is billed on 2 April. One that arrives on 1 March is
      // still within the grace of February, and is billed on 2 March. A period that was closed
      // early gets no supplement before the end of its own grace.
      long next = definition.periodAt(found.earliest() - delay).end();
      due = OptionalLong.of(Math.max(next, period.end()) + delay);
    }
    PeriodStatus.State unclosed =
        now < period.end() + delay ? PeriodStatus.State.OPEN : PeriodStatus.State.WAITING;
    PeriodStatus.State state = closed.isEmpty() ? unclosed : PeriodStatus.State.CLOSED;
    boolean needsStatement =
        state == PeriodStatus.State.WAITING || now >= due.orElse(Long.MAX_VALUE);
    boolean waits = needsStatement || !closed.stream().allMatch(Statement::isSealed);
    return new PeriodStatus(
        period,
        state,
        closed,
        found.account().plus(around.unseen().of(period, closed, found.count() > 0)),
        due,
        due.isPresent() && now - OVERDUE > due.getAsLong(),
        waits
            ? Stream.concat(
                    around.unreachable().stream(),
                    needsStatement
                        ? Missing.sites(around.sent(), period, 0).stream()
                        : Stream.empty())
                .toList()
            : List.of());
  }
}
