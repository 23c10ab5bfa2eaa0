package io.parley.app.view.http;

import io.parley.access.Scope;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.WarningJson;
import io.parley.app.view.Omissions;
import io.parley.app.view.Omissions.Doubt;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.EntryOrder;
import io.parley.app.view.query.QueryParser;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.StoredFormulas;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request for a view's totals or entries, on a server or in the in-memory cluster for tests. It
 * checks the caller's rights, runs the query, and adds what the result lacks and any warnings. A
 * read may block for seconds, and then fail with {@link ProblemKind#BEHIND}.
 */
public final class ViewQuery {
  private static final int DEFAULT_TOTALS = 1000;

  /** A row with its entry. */
  record Found(ViewRow row, Entry entry) {}

  /** A page of totals, and what it lacks. */
  record Totals(View.Result<ResultPage<Total>> page, Omissions omissions, List<Warning> warnings) {}

  private final Views views;
  private final ViewType type;
  private final BilledPeriods statements;
  private final View view;

  /** Present if this node was behind its peers when the request began. */
  private final Optional<ReplicaLag> lag;

  private final Slice slice;
  private final boolean hasPeriods;
  private final boolean isLink;
  private final WholeLog log;
  private final EntryFilter rights;
  private final Map<String, List<String>> parameters;

  /**
   * @param rights selects the streams that the caller may read
   * @param parameters decoded, and without empty values. Unknown ones are ignored
   */
  public ViewQuery(
      Views views,
      BilledPeriods statements,
      WholeLog log,
      EntryFilter rights,
      String name,
      Map<String, List<String>> parameters) {
    this(views, statements, log, rights, null, name, parameters);
  }

  /** As above, for a caller who may have come with a customer link, whose limits are the scope. */
  public ViewQuery(
      Views views,
      BilledPeriods statements,
      WholeLog log,
      EntryFilter rights,
      @Nullable Scope scope,
      String name,
      Map<String, List<String>> parameters) {
    this.type = new ViewType(views, statements, rights).within(scope);
    this.views = views;
    this.statements = statements;
    this.parameters = parameters;
    this.lag = views.nodeLag();
    this.view = type.get(name, allowsPartial());
    this.slice = type.slice(view, parameters);
    this.hasPeriods = view.definition().period() != null;
    this.isLink = scope != null;
    this.log = log;
    this.rights = rights;
  }

  /** The JSON of a page of totals. */
  public byte[] totals() {
    return readTotals().get();
  }

  /** The JSON of a page of a search. */
  public byte[] entries() {
    return readEntries().get();
  }

  /** The JSON of a page of rejected entries and conflicts. */
  public byte[] rejected() {
    return readRejected().get();
  }

  /**
   * Waits for the view and queries it. The returned supplier makes the JSON, so that a caller can
   * reserve memory for that step alone, and not during the wait.
   */
  Supplier<byte[]> readTotals() {
    TotalsQuery query = totalsQuery();
    Totals totals = totals(query, parameter("after"), totalsLimit(DEFAULT_TOTALS));
    ViewDefinition definition = definition();
    return () ->
        ViewJson.page(
            totals.page(),
            total -> ViewJson.total(definition, query, total),
            WarningJson.add(OmissionsJson.of(totals.omissions()), totals.warnings()));
  }

  /** As {@link #readTotals}. The result also reads the entries. */
  Supplier<byte[]> readEntries() {
    Selection selection = searchSelection();
    EntryOrder order = entryOrder();
    int limit = Paging.limit(parameter("limit"));
    List<Warning> warnings = new ArrayList<>(VersionWarnings.of(definition(), selection));
    warnings.addAll(lagWarning());
    warnings.addAll(rulesWarnings(selection));
    View.Result<ResultPage<ViewRow>> rows =
        read(
            selection,
            reader -> {
              ResultPage<ViewRow> page = reader.search(selection, order, parameter("after"), limit);
              warnings.addAll(QueryWarnings.of(definition(), selection, reader, page));
              return page;
            });
    return () ->
        ViewJson.page(
            withEntries(rows),
            found -> ViewJson.entry(definition(), found, slice, showsPayloads()),
            WarningJson.add(Json.object(), warnings));
  }

  /** As {@link #readEntries}. */
  Supplier<byte[]> readRejected() {
    View.Result<ResultPage<ViewRow>> rows =
        listed(parameter("after"), Paging.limit(parameter("limit")));
    return () -> ViewJson.page(withEntries(rows), ViewJson::rejected, Json.object());
  }

  ViewDefinition definition() {
    return view.definition();
  }

  TotalsQuery totalsQuery() {
    return type.access()
        .permitted(
            parser()
                .totals(
                    rights, isLink ? Map.of() : new StoredFormulas(views, view.name()).texts()));
  }

  private QueryParser parser() {
    // A date in from or to means the start of its period. A statement fixes the bounds of
    // the period that it closes, so the parser needs the definition with those bounds.
    return new QueryParser(
        hasPeriods ? type.caughtUp(() -> statements.boundedDefinition(view)) : definition(),
        parameters,
        slice);
  }

  int totalsLimit(int byDefault) {
    return Paging.limit(parameter("limit"), byDefault, ViewLimits.GROUPS);
  }

  Columns columns() {
    return slice.columns();
  }

  boolean showsPayloads() {
    return type.showsPayloads();
  }

  boolean allowsPartial() {
    return QueryFlag.of("partial", parameter("partial"));
  }

  @Nullable String parameter(String name) {
    return parameters.getOrDefault(name, List.of()).stream().findFirst().orElse(null);
  }

  /**
   * Reads one page of totals. For a view with periods, it goes through the statements, which supply
   * the figures of closed periods whose rows have expired. It refuses totals that leave something
   * out, unless the caller accepts that.
   */
  Totals totals(TotalsQuery query, @Nullable String after, int limit) {
    record Read(ResultPage<Total> page, Omissions omissions, List<Warning> warnings) {}
    if (lag.isPresent() && !allowsPartial()) {
      throw new RequestException(
          ProblemKind.BEHIND,
          "view %s: %s; try again later, ask another node, or add partial=true"
              .formatted(Quoted.of(view.name()), lag.get().text()));
    }
    Selection selection = query.selection();
    BilledPeriods.Totals closed =
        hasPeriods ? type.caughtUp(() -> statements.totals(view, query)) : null;
    // The page, its omissions and its warnings all come from one reader.
    Function<ViewReader, Read> action =
        rows -> {
          ResultPage<Total> page =
              fittingPage(
                  max ->
                      closed == null
                          ? rows.totals(query, after, max)
                          : closed.page(rows, after, max),
                  limit);
          return new Read(
              page,
              closed == null
                  ? statements
                      .omissions(view, rows, selection)
                      .with(Doubt.EXPIRED, mayHaveExpired(selection))
                      .with(
                          Doubt.MAY_COUNT_VOIDED,
                          !page.items().isEmpty() && rows.mayCountVoided(selection.from()))
                  : closed.omissions(rows),
              QueryWarnings.of(definition(), selection, rows, page));
        };
    View.Result<Read> read =
        closed == null
            ? read(selection, action)
            : type.caughtUp(() -> closed.read(allowsPartial(), action));
    Read value = read.value();
    Omissions omissions = value.omissions().with(Doubt.BEHIND, read.partial() || lag.isPresent());
    OmissionsJson.require(omissions, allowsPartial(), view.name());
    return new Totals(
        new View.Result<>(value.page(), !omissions.isEmpty()),
        omissions,
        Stream.of(
                RollUpWarnings.of(definition(), query, this::newest),
                lagWarning(),
                VersionWarnings.of(definition(), query),
                QueryWarnings.ofComparison(definition(), query),
                rulesWarnings(selection),
                query.derivation().warnings(),
                value.warnings())
            .flatMap(List::stream)
            .toList());
  }

  /** The warnings about the view's rules. A link gets none, as a customer cannot act on them. */
  private List<Warning> rulesWarnings(Selection selection) {
    return isLink ? List.of() : VersionWarnings.ofRules(definition(), selection);
  }

  private List<Warning> lagWarning() {
    return lag.stream()
        .map(one -> new Warning("node-behind", "Entries may be missing, because " + one.text()))
        .toList();
  }

  /**
   * Whether to mark a result as partial because the node is behind its peers. That is done only on
   * request, because other clients take the mark to mean that entries have expired.
   */
  private boolean lacksWrites() {
    return lag.isPresent() && allowsPartial();
  }

  /**
   * Whether selected entries may have expired. An event is appended no earlier than its own time,
   * so an expiry that ends before the selected times has taken none of them.
   */
  private boolean mayHaveExpired(Selection selection) {
    // latestOf gives 0 if nothing has expired, which must not count for a range from before 1970.
    return views.removals().expiries().latestOf(definition(), selection.streams())
        >= Math.max(1, selection.from());
  }

  private static ResultPage<Total> fittingPage(IntFunction<ResultPage<Total>> pages, int limit) {
    ResultPage<Total> page = pages.apply(limit);
    int fitting = fitting(page.items());
    // A page that is too large is read again instead of being cut, because only the reader can
    // make the token for the next page.
    return fitting < page.items().size() ? pages.apply(fitting) : page;
  }

  /** How many totals fit a page. The one that reaches the limit of bytes is the last. */
  private static int fitting(List<Total> totals) {
    int count = 0;
    for (long left = EventLog.PAGE_BYTES; left > 0 && count < totals.size(); count++) {
      left -= chars(totals.get(count).group()) + chars(totals.get(count).values());
    }
    return count;
  }

  View.Result<ResultPage<ViewRow>> search(@Nullable String after, int limit) {
    Selection selection = searchSelection();
    EntryOrder order = entryOrder();
    return read(selection, reader -> reader.search(selection, order, after, limit));
  }

  private Optional<Entry> newest(Selection selection) {
    List<ViewRow> rows =
        read(selection, reader -> reader.search(selection, null, 1)).value().items();
    return rows.stream().findFirst().flatMap(new RowEntries(log, rights, rows)::of);
  }

  private EntryOrder entryOrder() {
    return new QueryParser(definition(), parameters, slice).entryOrder();
  }

  private Selection searchSelection() {
    type.access().requireEntries();
    String order = parameter("order");
    if (order != null && !order.equals("desc")) {
      throw RequestException.invalid("order: got %s, want desc".formatted(Quoted.of(order)));
    }
    return parser().selection(rights);
  }

  View.Result<ResultPage<ViewRow>> listed(@Nullable String after, int limit) {
    Selection selection = parser().selection(rights);
    return read(selection, reader -> reader.rejected(selection, after, limit));
  }

  private <T> View.Result<T> read(Selection selection, Function<ViewReader, T> query) {
    return type.caughtUp(
        () -> statements.read(view, allowsPartial(), Tolerance.of(selection), query));
  }

  /** Fetches the rows' entries. The page ends early once they reach the limit of bytes. */
  View.Result<ResultPage<Found>> withEntries(View.Result<ResultPage<ViewRow>> rows) {
    return new View.Result<>(withEntries(rows.value()), rows.partial() || lacksWrites());
  }

  private ResultPage<Found> withEntries(ResultPage<ViewRow> rows) {
    List<Found> found = new ArrayList<>();
    RowEntries entries = new RowEntries(log, rights, rows.items());
    long left = EventLog.PAGE_BYTES;
    for (ViewRow row : rows.items()) {
      if (left <= 0) {
        return new ResultPage<>(
            found, ViewReader.after(entryOrder(), found.get(found.size() - 1).row()));
      }
      Entry entry = entries.of(row).orElse(null);
      if (entry != null) {
        found.add(new Found(row, entry));
        left -= entry.header().size() + chars(row.reading());
      }
    }
    return new ResultPage<>(found, rows.next());
  }

  private static long chars(Reading reading) {
    return Stream.concat(reading.fields().stream(), reading.values().stream())
        .mapToLong(ViewQuery::chars)
        .sum();
  }

  /** The length of some texts together. */
  public static long chars(List<? extends @Nullable String> texts) {
    long chars = 0;
    for (String text : texts) {
      chars += text == null ? 0 : text.length();
    }
    return chars;
  }
}
