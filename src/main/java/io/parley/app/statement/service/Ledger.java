package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Chain;
import io.parley.app.statement.History;
import io.parley.app.statement.RowsChangedException;
import io.parley.app.statement.SiteSummaries;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Unbilled;
import io.parley.app.view.ClosedBounds;
import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.RemovalSet.Expiries;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.SiteReports.Shortfall;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
   * @param read how far the rows were complete
   * @param needed by a further statement, or by one that is not final yet
   * @param work about how many rows were read
   */
  record Review(List<PeriodStatus> periods, VersionVector read, Needed needed, long work) {
    static final Review NONE = new Review(List.of(), VersionVector.EMPTY, new Needed(), 0);

    boolean needs(Entry entry) {
      return !EntryRef.of(entry).isCoveredBy(read) || needed.has(entry);
    }
  }

  /**
   * The entries of a period that no statement has read, and what they were found from.
   *
   * @param earliest the least timestamp of a needed one
   */
  private record Late(
      String statement,
      List<Span> spans,
      VersionVector corrections,
      Account account,
      Needed needed,
      long earliest) {
    /** The entries that the next statement bills or credits. */
    long count() {
      return account.total().count(Fate.UNBILLED) - account.total().count(Fate.BILLED);
    }

    /** Removals change the spans all the time, and can leave nothing new to read. */
    boolean holdsFor(String last, List<Span> now, VersionVector corrected) {
      return statement.equals(last)
          && corrections.equals(corrected)
          && ((account.equals(Account.EMPTY)
                  && now.stream().allMatch(span -> span.gone().equals(Fates.NONE)))
              ? PeriodRows.ends(spans).covers(PeriodRows.ends(now))
              : spans.equals(now));
    }
  }

  final View view;
  final Views views;
  final SiteSummaries siteSummaries = new SiteSummaries();
  private final StatementReader reader;
  private final Supplier<SiteReports> sites;
  private final Reconciler reconciler;
  private final Map<Period, Late> late = new ConcurrentHashMap<>();
  private volatile long generation;

  /** As of the last review in the background. */
  volatile Review reviewed = Review.NONE;

  Ledger(View view, Views views, StatementReader reader, Supplier<SiteReports> sites) {
    this.sites = sites;
    this.view = view;
    this.views = views;
    this.reader = reader;
    this.reconciler = new Reconciler(view, reader);
  }

  /** With the bounds of the closed periods, as of the last call of {@link #keepBounds}. */
  ViewDefinition definition() {
    return view.definition();
  }

  /** Forgets what it has found if versions may name other entries now. */
  void reloaded(long current) {
    if (generation != current) {
      generation = current;
      late.clear();
      reviewed = Review.NONE;
    }
  }

  /** Call it with each chain before the view is read, because that may have to be built again. */
  Chain keepBounds(Chain chain) {
    view.keep(chain.fits(definition()) ? chain.bounds(definition()) : ClosedBounds.NONE);
    return chain;
  }

  /** Lets the rows follow the final statements; see {@link Reconciler#follow}. */
  void follow(ViewReader rows, Chain chain, boolean background) {
    if (Catalog.obstacle(chain, definition()) == null) {
      VersionVector upTo = view.cursor();

      reconciler.follow(rows, history(chain.sealed()), chain, upTo, background, this::isWhole);
    }
  }

  /** Whether no entry that a statement has billed can be gone. */
  private boolean isWhole(Statement statement) {
    Summary summary = statement.summary();
    return (summary.figures().entries() == 0
            || summary.figures().earliest() > expiredUpTo(stream -> true))
        && views.removals().erasures().all().stream()
            .allMatch(one -> one.version() <= summary.cursor().get(one.origin()));
  }

  /** As {@link View#read}, with rows that follow the final statements. */
  <T> View.Result<T> read(
      Chain chain, boolean partial, Tolerance accepted, Function<ViewReader, T> query) {
    // A statement by a new definition must not be compared with rows of the old one.
    long closed =
        chain.all().stream().mapToLong(one -> one.period().end()).max().orElse(Long.MIN_VALUE);
    try {
      return view.read(
          partial,
          accepted.needing(closed),
          rows -> {
            if (rows.isRightBefore(closed)) {
              follow(rows, chain, false);
            }
            return query.apply(rows);
          });
    } catch (RowsChangedException e) {
      throw new ViewBehindException("view \"%s\": %s".formatted(view.name(), e.getMessage()));
    }
  }

  History history(Chain chain) {
    long gone = Math.max(expiredUpTo(stream -> true), views.removals().erasures().latest);
    List<Statement> lacking =
        chain.all().stream()
            .filter(
                one ->
                    (one.summary().figures().entries() > 0
                            && one.summary().figures().earliest() <= gone)
                        || (gone > 0 && one.summary().account().total().count(Fate.VOIDED) > 0))
            .toList();
    return new History(definition(), chain, lacking, reader);
  }

  Unbilled unbilled(ViewReader rows, Chain chain, Period period, VersionVector upTo) {
    return new Unbilled(history(chain), new PeriodRows(rows), period, upTo);
  }

  /** The sites that feed the view. */
  List<SiteReports.Sent> sites() {
    return sites.get().of(definition());
  }

  List<Shortfall> shortfalls() {
    return sites.get().shortfalls(definition());
  }

  boolean awaitsManifest(long asked) {
    return sites.get().awaitsManifest(definition(), asked);
  }

  SiteReports siteReports() {
    return sites.get();
  }

  /**
   * The greatest timestamp of an expired entry in those of the view's streams that are selected.
   */
  long expiredUpTo(Predicate<String> streams) {
    return views.removals().expiries().latestOf(definition(), streams);
  }

  Unseen unseen(ViewReader rows, Chain chain) {
    return new Unseen(
        views, view, new PeriodRows(rows).traces(), shortfalls(), expiredBefore(chain));
  }

  /** An earlier release has not recorded what had expired when it defined the view. */
  long expiredBefore(Chain chain) {
    long defined = view.stored().time();
    long since =
        chain.all().isEmpty()
            ? defined
            : Math.min(defined, chain.all().get(0).summary().place().opened());
    ViewDefinition definition = definition();
    return views
        .removals()
        .expiries()
        .latest(cell -> cell.timestamp() < since && Expiries.isOf(definition, cell));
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
    Needed needed = new Needed();
    Chain sealed = chain.sealed();
    Circumstances around = new Circumstances(now, unreachable, sites(), unseen(rows, chain));
    long work = (long) all.size() + around.sent().size();
    for (Map.Entry<Long, List<Span>> one : spans.entrySet()) {
      List<Statement> closed = chain.byPeriod().getOrDefault(one.getKey(), List.of());
      Period period =
          closed.isEmpty() ? definition().periodAt(one.getKey()) : closed.get(0).period();
      Late found = late(rows, chain, period, one.getValue());
      periods.add(status(period, closed, one.getValue(), found, around));
      work += closed.isEmpty() ? 0 : found.count();
      if (definition().excludes(period)) {
        continue;
      }
      if (sealed.of(period).size() == closed.size()) {
        needed.add(found.needed());
      } else {
        needed.add(Needed.beyond(sealed.cursor(period), one.getValue()));
        if (!sealed.cursor(period).covers(new PeriodRows(rows).corrections(period))) {
          // If a provisional credit is superseded, another statement needs the billed entry.
          needed.add(late(rows, sealed, period, one.getValue()).needed());
        }
      }
    }
    return new Review(periods, read, needed, work);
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
        new Circumstances(now, unreachable, sites(), unseen(rows, chain)));
  }

  private Late late(ViewReader rows, Chain chain, Period period, List<Span> spans) {
    if (chain.of(period).isEmpty()) {
      Account.Builder account = new Account.Builder();
      spans.forEach(span -> account.add(span.site(), span.fates()));
      return new Late(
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
    if (chain.cursor(period).covers(ends)) {
      return new Late("", spans, corrections, Account.EMPTY, needed, 0);
    }
    // A statement of another period can hold a copy.
    String last = chain.last().orElseThrow().id();
    Late known = late.get(period);
    if (known != null && known.holdsFor(last, spans, corrections)) {
      return known;
    }
    long[] earliest = {Long.MAX_VALUE};
    ObjLongConsumer<ViewRow> hold =
        (row, since) -> {
          earliest[0] = Math.min(earliest[0], since);
          needed.add(row.stamp().origin(), row.stream(), row.stamp().version());
        };
    Consumer<ViewRow> holdVoided = row -> hold.accept(row, row.voidedBy().get(0).timestamp());
    Unbilled.Found found =
        unbilled(rows, chain, period, view.cursor().merge(ends))
            .forEach(
                new Unbilled.Observer() {
                  @Override
                  public void accept(ViewRow row, int rules) {
                    hold.accept(row, row.stamp().timestamp());
                  }

                  @Override
                  public void voided(ViewRow row) {
                    holdVoided.accept(row);
                  }

                  @Override
                  public void leftOut(ViewRow row) {
                    hold.accept(row, row.stamp().timestamp());
                  }
                },
                holdVoided);
    Late read = new Late(last, spans, corrections, found.account(), needed, earliest[0]);
    if (rows.isCurrent()) {
      late.put(period, read);
    }
    return read;
  }

  /** What is the same for all periods. */
  private record Circumstances(
      long now, List<String> unreachable, List<SiteReports.Sent> sent, Unseen unseen) {}

  private PeriodStatus status(
      Period period, List<Statement> closed, List<Span> spans, Late found, Circumstances around) {
    ViewDefinition definition = definition();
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
      long loaded = Math.min(latest + Math.min(delay, PAUSE), found.earliest() + MAX_LOADING);
      boolean afterwards = found.earliest() >= period.end() + delay;
      due = OptionalLong.of(afterwards ? loaded : period.end() + delay);
    } else if (grace != null && !found.needed().isEmpty()) {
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
        found.account().plus(around.unseen().of(period, closed, found.count() > 0)),
        due,
        due.isPresent() && now - OVERDUE > due.getAsLong(),
        waits
            ? Stream.concat(
                    around.unreachable().stream(),
                    needsStatement ? Missing.sites(around.sent(), period).stream() : Stream.empty())
                .toList()
            : List.of());
  }
}
