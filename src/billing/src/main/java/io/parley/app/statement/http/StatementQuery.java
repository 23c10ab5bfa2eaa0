package io.parley.app.statement.http;

import io.parley.access.Scope;
import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.http.Paths;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.WarningJson;
import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Tally;
import io.parley.app.statement.service.AccountWarnings;
import io.parley.app.statement.service.Books;
import io.parley.app.statement.service.ClosingNotes;
import io.parley.app.statement.service.ClosingRefusedException;
import io.parley.app.statement.service.Gaps;
import io.parley.app.statement.service.IncompleteException;
import io.parley.app.statement.service.PeriodStatus;
import io.parley.app.statement.service.StatementReader;
import io.parley.app.statement.service.Statements;
import io.parley.app.statement.service.VisibleBooks;
import io.parley.app.view.Omissions;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.ViewRights;
import io.parley.app.view.http.OmissionsJson;
import io.parley.app.view.http.ViewType;
import io.parley.app.view.query.PageToken;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.replica.EntryFilter;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request about a view's periods, on a server or in the in-memory cluster. A read may block for
 * seconds, and then fail with {@link ProblemKind#BEHIND}. Its result makes the JSON, which takes
 * the most memory. For one thread at a time.
 */
public final class StatementQuery {
  private static final int DEFAULT_KEYS = 1000;

  /** This and the next two mark the kind of a paging cursor, so that none is taken for another. */
  private static final char PERIODS = 'p';

  private static final char LINES = 'l';
  private static final char UNBILLED = 'u';

  /**
   * The items of some keys.
   *
   * @param erased the lines among them that are gone
   * @param omissions what unbilled lines leave out
   */
  record Page(List<Breakdown.Item> items, int erased, Omissions omissions, @Nullable String next) {}

  private final Statements statements;
  private final EntryFilter rights;
  private final ViewType type;
  private final View view;
  private final Map<String, List<String>> parameters;
  private final Slice slice;
  private final StatementJson json;
  private @Nullable VisibleBooks books;

  /**
   * @param rights selects the streams that the caller may read
   * @param parameters decoded. Unknown ones are ignored
   */
  public StatementQuery(
      Views views,
      Statements statements,
      EntryFilter rights,
      String name,
      Map<String, List<String>> parameters) {
    this(views, statements, rights, null, name, parameters);
  }

  /** The scope is that of the caller's link, or null. */
  public StatementQuery(
      Views views,
      Statements statements,
      EntryFilter rights,
      @Nullable Scope scope,
      String name,
      Map<String, List<String>> parameters) {
    this.statements = statements;
    this.rights = rights;
    this.type = new ViewType(views, statements, rights).within(scope);
    this.view = type.get(name);
    this.slice = type.slice(view, parameters);
    this.json = new StatementJson(slice);
    this.parameters = parameters;
    StatementRights.require(ViewRights.covers(rights, view.definition()), name);
  }

  /** A page of the periods that have entries or statements, the latest first. */
  public Supplier<byte[]> periods() {
    int limit = Paging.limit(parameter("limit"));
    long before = periodsBefore();
    String state = state();
    Predicate<PeriodStatus> wanted =
        one ->
            one.period().start() < before
                && (state == null || state.equals(Json.label(one.state())));
    List<PeriodStatus> found = read(() -> books().periods(wanted, limit + 1L));
    String next =
        found.size() > limit
            ? Cursor.encode(PERIODS, Long.toString(found.get(limit - 1).period().start()))
            : null;
    return () ->
        Paging.bytes(
            found.subList(0, Math.min(limit, found.size())),
            one -> Json.bytes(json.period(view.definition(), one)),
            StatementJson.end(next));
  }

  private long periodsBefore() {
    String after = parameter("after");
    if (after == null) {
      return Long.MAX_VALUE;
    }
    return Long.parseLong(cursor(PERIODS, after, "-?[0-9]{1,18}"));
  }

  /** A cursor may hold a key, so an error does not repeat it to a link. */
  private String cursor(char kind, String after, String form) {
    try {
      return Optional.of(Cursor.decode(kind, after))
          .filter(text -> text.matches(form))
          .orElseThrow(() -> Cursor.notOne(after));
    } catch (RequestException e) {
      throw slice.isAll() ? e : PageToken.wrong();
    }
  }

  private @Nullable String state() {
    String state = parameter("state");
    List<String> labels = Stream.of(PeriodStatus.State.values()).map(Json::label).toList();
    if (state != null && !labels.contains(state)) {
      throw RequestException.invalid(
          "state: got %s, want one of %s".formatted(Quoted.of(state), labels));
    }
    return state;
  }

  /** Any period, even one without entries. */
  public Supplier<byte[]> period(String name) {
    PeriodStatus status = read(() -> books().status(named(name)));
    JsonObjectBuilder next = read(() -> next(status));
    return () -> Json.bytes(json.detailed(view.definition(), status).addAll(next));
  }

  /**
   * What a period's next statement would bill, and what to know before it is made. The account must
   * stay readable, so values that leave something out are null instead of being refused.
   */
  private JsonObjectBuilder next(PeriodStatus status) {
    if (status.state() == PeriodStatus.State.EXCLUDED) {
      return Json.object();
    }
    List<Warning> ofAccount = AccountWarnings.of(view.name(), status);
    ClosingNotes notes = notes().orElse(null);
    if (notes == null) {
      return WarningJson.add(Json.object(), ofAccount);
    }
    Period period = status.period();
    ViewDefinition version = view.definition().at(period);
    List<@Nullable String> values = notes.unbilledValues(period);
    Optional<String> omission = Gaps.describe(books().omissions(period), view.name(), period);
    JsonObjectBuilder next = Json.object().add("definition", version.json());
    omission.ifPresent(text -> next.add("omission", text));
    if (omission.isPresent() && !isPartial()) {
      values = Collections.<@Nullable String>nCopies(values.size(), null);
    }
    return WarningJson.add(
        next.add("unbilledValues", Records.values(version.values(), values)),
        Stream.of(notes.warnings(period), notes.supplements(period), ofAccount)
            .flatMap(List::stream)
            .toList());
  }

  /** A link gets none, because they tell of prices and of other customers. */
  private Optional<ClosingNotes> notes() {
    return books() instanceof Books whole ? Optional.of(whole.notes()) : Optional.empty();
  }

  /** A period's statements, without their lines. */
  public Supplier<byte[]> statements(String name) {
    Period period = named(name);
    List<Statement> items = read(() -> books().statements(period));
    List<Statement> superseded = read(() -> books().superseded(period));
    return () ->
        Json.bytes(
            Json.object()
                .add("items", Json.array(items, json::statement))
                .add("superseded", Json.array(superseded, json::superseded)));
  }

  /** A statement with a page of its lines. */
  public Supplier<byte[]> statement(String period, String number) {
    Statement statement = find(period, number);
    Breakdown breakdown = breakdown(statement.heading().definition());
    int limit = limit(DEFAULT_KEYS);
    List<Warning> noted = notes().map(all -> all.warnings(statement)).orElse(List.of());
    return () -> {
      Page page = lines(statement, breakdown, parameter("after"), limit);
      List<Warning> warnings = new ArrayList<>(noted);
      if (page.erased() > 0) {
        warnings.add(AccountWarnings.ofGoneLines(statement, page.erased()));
      }
      return json(
          breakdown,
          statement.period(),
          page,
          json.detailed(statement, showsPayloads(), warnings).add("erased", page.erased()));
    };
  }

  /** A page of the lines that the period's next statement would have. */
  public Supplier<byte[]> unbilled(String name) {
    Period period = named(name);
    Breakdown breakdown = breakdown(books().definition().at(period));
    Page page = unbilledLines(period, breakdown, parameter("after"), limit(DEFAULT_KEYS));
    JsonObjectBuilder omitted = OmissionsJson.of(page.omissions());
    return () ->
        json(
            breakdown,
            period,
            page,
            page.omissions().isEmpty() ? omitted : omitted.add("partial", true));
  }

  private static byte[] json(
      Breakdown breakdown, Period period, Page page, JsonObjectBuilder rest) {
    return Paging.bytes(
        page.items(),
        item -> Json.bytes(StatementJson.item(breakdown, period, item)),
        rest.addAll(StatementJson.end(page.next())));
  }

  Page lines(Statement statement, Breakdown breakdown, @Nullable String after, int limit) {
    long version = linesAfter(statement, after);
    String key = key();
    if (key != null) {
      List<Line> line = read(() -> books().line(statement, key)).stream().toList();
      return new Page(breakdown.first(line).items(), 0, Omissions.NONE, null);
    }
    StatementReader.Lines lines = read(() -> books().lines(statement, version, limit));
    Breakdown.Part part =
        breakdown.first(lines.items().stream().map(StatementReader.StoredLine::line).toList());
    if (part.lines() < lines.items().size()) {
      // Only the reader can tell how many lines are gone from a shorter page.
      return lines(statement, breakdown, after, part.lines());
    }
    return new Page(
        part.items(),
        lines.removed(),
        Omissions.NONE,
        lines.next().isEmpty()
            ? null
            : Cursor.encode(LINES, statement.id() + " " + lines.next().getAsLong()));
  }

  /** A cursor names its statement, because a rival can take the number between two pages. */
  private long linesAfter(Statement statement, @Nullable String after) {
    if (after == null) {
      return 0;
    }
    String[] parts = cursor(LINES, after, "[^ ]* [0-9]{1,18}").split(" ", -1);
    if (!parts[0].equals(statement.id())) {
      throw RequestException.invalid(
          "after: got the next of statement %s, want one of %s. If that has superseded it, start again"
              .formatted(Quoted.of(parts[0]), statement.id()));
    }
    return Long.parseLong(parts[1]);
  }

  Page unbilledLines(Period period, Breakdown breakdown, @Nullable String after, int limit) {
    String previous = after == null ? null : cursor(UNBILLED, after, "(?s).*");
    ResultPage<Line> lines = read(() -> books().unbilled(period, previous, limit));
    Omissions omissions = read(() -> books().omissions(period));
    if (!isPartial() && !omissions.isEmpty()) {
      throw OmissionsJson.refusal(Gaps.describe(omissions, view.name(), period).orElseThrow());
    }
    Breakdown.Part part = breakdown.first(lines.items());
    String last =
        part.lines() < lines.items().size()
            ? Objects.requireNonNullElse(lines.items().get(part.lines() - 1).key(), Tally.NO_KEY)
            : lines.next();
    return new Page(
        part.items(), 0, omissions, last == null ? null : Cursor.encode(UNBILLED, last));
  }

  /** Runs a read that has no result. */
  void scan(Consumer<VisibleBooks> action) {
    read(
        () -> {
          action.accept(books());
          return true;
        });
  }

  /** Orders the period's next statement, and does not wait for it. */
  public CompletableFuture<Statements.Closed> close(String period, String by) {
    return statements
        .close(view, period, isForced(), isPartial(), by)
        .exceptionally(
            failure -> {
              throw refusal(failure);
            });
  }

  private RuntimeException refusal(Throwable failure) {
    if (failure instanceof ClosingRefusedException refused) {
      String detail = String.valueOf(refused.getMessage());
      return refused.missing().isEmpty()
          ? new RequestException(ProblemKind.PERIOD_OPEN, detail)
          : new RequestException(
              ProblemKind.PERIOD_WAITING,
              detail,
              Json.object().add("missing", Json.strings(refused.missing())).build());
    }
    if (failure instanceof IncompleteException) {
      return OmissionsJson.refusal(String.valueOf(failure.getMessage()));
    }
    return failure instanceof ViewBehindException behind
        ? type.refusal(behind)
        : new CompletionException(failure);
  }

  boolean isForced() {
    return QueryFlag.of("force", parameter("force"));
  }

  boolean isPartial() {
    return QueryFlag.of("partial", parameter("partial"));
  }

  /** Makes the body of the response to a closing, without waiting. Call it before the closing. */
  public Function<Statements.Closed, byte[]> closingResponse() {
    ClosingNotes notes = notes().orElseThrow();
    return closed -> Json.bytes(StatementJson.closed(closed, notes));
  }

  /** Where a statement is, given the API's base. */
  public static URI location(URI base, Statement statement) {
    Heading heading = statement.heading();
    return Paths.under(
        base,
        "views",
        heading.view(),
        "periods",
        heading.period().name(),
        "statements",
        Integer.toString(heading.number()));
  }

  VisibleBooks books() {
    if (books == null) {
      Books found = read(() -> statements.books(view));
      StatementRights.require(
          StatementRights.cover(rights, found.chain().all())
              && StatementRights.cover(rights, found.chain().superseded()),
          view.name());
      books = found.within(slice);
    }
    return books;
  }

  Period named(String period) {
    return books().definition().periodNamed(period);
  }

  Statement find(String period, String number) {
    if (!number.matches("[1-9][0-9]{0,8}")) {
      throw RequestException.invalid(
          "statement: got %s, want a whole number from 1".formatted(Quoted.of(number)));
    }
    return read(() -> books().statement(named(period), Integer.parseInt(number)));
  }

  Breakdown breakdown(ViewDefinition definition) {
    return Breakdown.of(definition, slice.columns(), parameters);
  }

  int limit(int byDefault) {
    return Paging.limit(parameter("limit"), byDefault, ViewLimits.GROUPS);
  }

  /** Refuses an empty key, with which a faulty script would get all customers' figures. */
  @Nullable String key() {
    if (parameters.getOrDefault("key", List.of()).contains("")) {
      throw RequestException.invalid("key: got \"\", want a value");
    }
    return slice.keys().size() == 1 ? slice.keys().iterator().next() : parameter("key");
  }

  boolean showsPayloads() {
    return type.showsPayloads();
  }

  boolean isSliced() {
    return !slice.isAll();
  }

  @Nullable String parameter(String name) {
    return parameters.getOrDefault(name, List.of()).stream()
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse(null);
  }

  <T> T read(Supplier<T> query) {
    return type.caughtUp(query);
  }
}
