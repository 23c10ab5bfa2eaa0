package io.parley.node.statement;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.view.SiteReports;
import io.parley.node.view.View;
import io.parley.node.view.Views;
import io.parley.replica.ExpiryCell;
import io.parley.replica.internal.StatementStreams;
import io.parley.statement.Billing;
import io.parley.statement.Chain;
import io.parley.statement.Statement;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.index.Counts;
import io.parley.view.index.PeriodRows;
import io.parley.view.index.PeriodRows.Span;
import io.parley.view.index.ViewReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the rows of one view with its statements. Thread-safe. */
final class Ledger {
  /** A period that is loaded after its grace closes once its entries pause for this long. */
  private static final long PAUSE = TimeUnit.MINUTES.toMicros(1);

  private static final long MAX_LOADING = TimeUnit.HOURS.toMicros(1);
  private static final long OVERDUE = TimeUnit.HOURS.toMicros(1);

  /**
   * All periods that have rows or statements, the latest first.
   *
   * @param billed no entry up to this needs a further statement, or one that is not final yet
   * @param work about how many rows were read
   */
  record Review(List<PeriodStatus> periods, VersionVector billed, long work) {}

  /**
   * The unbilled rows of a closed period, and what they were found from.
   *
   * @param first by origin, the least version
   * @param earliest the least timestamp
   */
  private record Late(
      String statement, List<Span> spans, long count, Map<Origin, Long> first, long earliest) {

    /** Removals change the counts all the time, and can leave nothing new to bill. */
    boolean holdsFor(String last, List<Span> now) {
      return statement.equals(last)
          && (count > 0 ? spans.equals(now) : ends(spans).covers(ends(now)));
    }

    private static VersionVector ends(List<Span> spans) {
      return VersionVector.of(spans.stream().collect(Collectors.toMap(Span::origin, Span::last)));
    }
  }

  final View view;
  final ViewDefinition definition;
  private final Views views;
  private final StatementReader reader;
  private final SiteReports sites;
  private final Map<Period, Late> late = new ConcurrentHashMap<>();
  private volatile long generation;

  /** As of the last review in the background. */
  volatile Review reviewed = new Review(List.of(), VersionVector.EMPTY, 0);

  Ledger(View view, Views views, StatementReader reader, SiteReports sites) {
    this.sites = sites;
    this.view = view;
    this.definition = view.definition();
    this.views = views;
    this.reader = reader;
  }

  /** Forgets what it has found if versions may name other entries now. */
  void reloaded(long current) {
    if (generation != current) {
      generation = current;
      late.clear();
      reviewed = new Review(List.of(), VersionVector.EMPTY, 0);
    }
  }

  Unbilled unbilled(ViewReader rows, Chain chain, Period period, VersionVector upTo) {
    Billing billing = new Billing(definition, chain, period, upTo, reader::identities);
    // Without a time of its own, a repeat is in the period of its append.
    List<Statement> elsewhere =
        definition.time() != null
            ? List.of()
            : chain.all().stream()
                .filter(one -> !one.period().equals(period))
                .filter(expired())
                .toList();
    return new Unbilled(
        definition, period, chain.of(period), elsewhere, billing, new PeriodRows(rows), reader);
  }

  /** The sites that feed the view. */
  List<SiteReports.Sent> sites() {
    return sites.of(definition);
  }

  /** Tests whether a statement's entries may have expired. */
  Predicate<Statement> expired() {
    long latest = expiredUpTo(cell -> true);
    return one -> one.summary().figures().earliest() <= latest;
  }

  /** The greatest timestamp of an entry of the view's streams that these records have expired. */
  long expiredUpTo(Predicate<ExpiryCell> records) {
    return views
        .removals()
        .expiries()
        .latest(
            records.and(
                cell ->
                    !StatementStreams.includes(cell.name())
                        && definition.streams().stream()
                            .anyMatch(one -> one.matches(cell.name()))));
  }

  /**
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
    Map<Origin, Long> billed = new HashMap<>(read.asMap());
    Chain sealed = chain.sealed();
    List<SiteReports.Sent> sent = sites();
    long work = (long) all.size() + sent.size();
    for (Map.Entry<Long, List<Span>> one : spans.entrySet()) {
      List<Statement> closed = chain.byPeriod().getOrDefault(one.getKey(), List.of());
      Period period = closed.isEmpty() ? definition.periodAt(one.getKey()) : closed.get(0).period();
      Late found = late(rows, chain, period, one.getValue());
      periods.add(status(period, closed, one.getValue(), found, now, unreachable, sent));
      work += closed.isEmpty() ? 0 : found.count();
      Map<Origin, Long> first =
          sealed.of(period).size() == closed.size()
              ? found.first()
              : firstBeyond(sealed.cursor(period), one.getValue());
      first.forEach(
          (origin, version) ->
              billed.computeIfPresent(origin, (same, upTo) -> Math.min(upTo, version - 1)));
    }
    return new Review(periods, VersionVector.of(billed), work);
  }

  /** Of any period, even one without rows. */
  PeriodStatus status(
      ViewReader rows, Chain chain, Period period, long now, List<String> unreachable) {
    List<Span> spans = new PeriodRows(rows).spans(period);
    return status(
        period,
        chain.of(period),
        spans,
        late(rows, chain, period, spans),
        now,
        unreachable,
        sites());
  }

  /** No statement needs a rejected entry, whose time may only be that of its append. */
  private static Map<Origin, Long> firstBeyond(VersionVector cursor, List<Span> spans) {
    return spans.stream()
        .filter(span -> span.last() > cursor.get(span.origin()))
        .filter(span -> !span.counts().equals(new Counts(0, 0, 0, span.counts().rejected())))
        .collect(
            Collectors.toMap(
                Span::origin, span -> Math.max(span.first(), cursor.get(span.origin()) + 1)));
  }

  private Late late(ViewReader rows, Chain chain, Period period, List<Span> spans) {
    List<Statement> closed = chain.of(period);
    if (closed.isEmpty()) {
      return new Late(
          "",
          spans,
          spans.stream().mapToLong(span -> span.counts().entries()).sum(),
          firstBeyond(VersionVector.EMPTY, spans),
          spans.stream().mapToLong(Span::earliest).min().orElse(0));
    }
    if (firstBeyond(chain.cursor(period), spans).isEmpty()) {
      return new Late("", spans, 0, Map.of(), 0);
    }
    // A statement of another period can hold a copy.
    String last = chain.last().orElseThrow().id();
    Late known = late.get(period);
    if (known != null && known.holdsFor(last, spans)) {
      return known;
    }
    Map<Origin, Long> first = new HashMap<>();
    long[] count = {0};
    long[] earliest = {Long.MAX_VALUE};
    unbilled(rows, chain, period, view.cursor().merge(Late.ends(spans)))
        .forEach(
            row -> {
              count[0]++;
              earliest[0] = Math.min(earliest[0], row.stamp().timestamp());
              first.merge(row.stamp().origin(), row.stamp().version(), Math::min);
            });
    Late found = new Late(last, spans, count[0], first, earliest[0]);
    if (rows.isCurrent()) {
      late.put(period, found);
    }
    return found;
  }

  private PeriodStatus status(
      Period period,
      List<Statement> closed,
      List<Span> spans,
      Late found,
      long now,
      List<String> unreachable,
      List<SiteReports.Sent> sent) {
    Duration grace = definition.grace();
    long delay = grace == null ? 0 : TimeUnit.MICROSECONDS.convert(grace);
    OptionalLong due = OptionalLong.empty();
    if (grace != null && closed.isEmpty() && !spans.isEmpty()) {
      long latest = spans.stream().mapToLong(Span::latest).max().orElseThrow();
      long loaded = Math.min(latest + Math.min(delay, PAUSE), found.earliest() + MAX_LOADING);
      boolean afterwards = found.earliest() >= period.end() + delay;
      due = OptionalLong.of(afterwards ? loaded : period.end() + delay);
    } else if (grace != null && found.count() > 0) {
      // A supplement is made together with the next regular statement.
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
        found.count(),
        spans.stream().mapToLong(span -> span.counts().rejected()).sum(),
        due,
        due.isPresent() && now - OVERDUE > due.getAsLong(),
        waits
            ? Stream.concat(
                    unreachable.stream(),
                    needsStatement ? Missing.sites(sent, period).stream() : Stream.empty())
                .toList()
            : List.of());
  }
}
