package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.Formulas;
import io.parley.client.internal.view.ViewPages;
import io.parley.client.internal.view.ViewSelection;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Totals and searches over all entries of a {@link View}, or over some of them. Times are the
 * events' own. Immutable.
 *
 * <p>Results are lazy streams that need no closing. A stream is no snapshot: it requests further
 * pages as it is consumed, each with its own timeout. If the view is still filling when that
 * expires, it throws an {@link UnavailableException} that says how far the view is.
 *
 * <p>If totals would leave out entries that are rejected, in conflict or expired, the call or its
 * stream throws a {@link PartialResultException}. See {@link #allowPartial}.
 *
 * @since 1.0.0
 */
public class ViewQuery {
  /** A search often needs only the first few entries. */
  private static final int FIRST_PAGE = 100;

  private static final Map<TemporalUnit, String> WINDOWS =
      Map.of(
          ChronoUnit.MINUTES, "minute",
          ChronoUnit.HOURS, "hour",
          ChronoUnit.DAYS, "day",
          ChronoUnit.WEEKS, "week",
          ChronoUnit.MONTHS, "month",
          IsoFields.QUARTER_YEARS, "quarter",
          ChronoUnit.YEARS, "year");

  final Nodes nodes;
  final String path;
  final ViewSelection selection;
  final Shape shape;

  /**
   * What a result shows of the selected entries.
   *
   * @param values the values that totals have; empty for all
   * @param formulas the parameters {@code derive} and {@code having}. They are kept apart from the
   *     selection, because they apply only to totals
   */
  record Shape(
      List<String> values,
      List<String> sort,
      long limit,
      boolean allowsPartial,
      ViewSelection formulas) {
    static final Shape DEFAULT =
        new Shape(List.of(), List.of(), Long.MAX_VALUE, false, ViewSelection.ALL);
  }

  ViewQuery(Nodes nodes, String path, ViewSelection selection, Shape shape) {
    this.nodes = nodes;
    this.path = path;
    this.selection = selection;
    this.shape = shape;
  }

  private ViewQuery selecting(ViewSelection other) {
    return new ViewQuery(nodes, path, other, shape);
  }

  private ViewQuery shaped(Shape other) {
    return new ViewQuery(nodes, path, selection, other);
  }

  /** Only the entries of the streams that match any pattern, as in {@link Parley#streams}. */
  public ViewQuery inStreams(String... patterns) {
    return selecting(selection.with("stream", LogFilter.of(patterns).patterns()));
  }

  /** Only the entries with this key, which the view may take from a field. */
  public ViewQuery ofKey(String key) {
    return selecting(selection.with("key", List.of(notEmpty("key", key))));
  }

  /** Only the entries that came from this site. */
  public ViewQuery ofSite(String site) {
    return selecting(selection.with("site", List.of(notEmpty("site", site))));
  }

  /** Only the entries whose field has this value, or is an array that has it. */
  public ViewQuery where(String field, String value) {
    String parameter = "field." + Arguments.name("field", field);
    return selecting(selection.with(parameter, List.of(notEmpty(field, value))));
  }

  private static String notEmpty(String name, String value) {
    if (Objects.requireNonNull(value, name).isEmpty()) {
      throw new IllegalArgumentException(
          "%s: got \"\", want a value; whereMissing(\"%s\") finds the entries without one"
              .formatted(name, name));
    }
    return value;
  }

  /**
   * Only the entries that have no value in this field, or that have no {@code "key"} or {@code
   * "site"}.
   */
  public ViewQuery whereMissing(String field) {
    return selecting(selection.missing(Arguments.name("field", field)));
  }

  /**
   * Only the entries for which a formula is true, and any earlier filter too. Its names are the
   * view's fields and values, {@code key}, {@code stream} and {@code site}.
   *
   * <pre>{@code
   * sales.filter("country <> ? and revenue >= ?", country, 100)
   * }</pre>
   *
   * @param arguments a string, a number or a boolean for each {@code ?} outside quotes. An argument
   *     cannot change the formula, so pass a user's input this way
   * @throws IllegalArgumentException if the arguments do not fit. The node checks the formula
   *     itself when the query runs
   */
  public ViewQuery filter(String formula, Object... arguments) {
    return selecting(
        selection.adding("filter", Formulas.bind(formula, arguments), "(%s) and (%s)"));
  }

  /**
   * Escapes a text so that it matches only itself in a pattern of {@code like}.
   *
   * <pre>{@code
   * sales.filter("item like ?", ViewQuery.escapeLike(prefix) + "%")
   * }</pre>
   */
  public static String escapeLike(String text) {
    return text.replaceAll("[\\\\%_]", "\\\\$0");
  }

  /**
   * Only the entries whose texts have all these words, and those of any earlier call. Case and
   * accents are ignored.
   *
   * @param words may include {@code "a phrase"}, {@code prefix*} and {@code -excluded}
   */
  public ViewQuery containing(String words) {
    if (Objects.requireNonNull(words, "words").isBlank()) {
      throw new IllegalArgumentException("words: got a blank text, want at least one word");
    }
    return selecting(selection.adding("q", words, "%s %s"));
  }

  /** Only the entries at or after this time. */
  public ViewQuery from(Instant time) {
    return selecting(selection.startingAt(Objects.requireNonNull(time, "from")));
  }

  /** Only the entries of this day or later, in the view's time zone. */
  public ViewQuery from(LocalDate day) {
    return selecting(selection.startingAt(Objects.requireNonNull(day, "from")));
  }

  /** Only the entries before this time. */
  public ViewQuery to(Instant time) {
    return selecting(selection.endingAt(Objects.requireNonNull(time, "to")));
  }

  /** Only the entries before this day, in the view's time zone. */
  public ViewQuery to(LocalDate day) {
    return selecting(selection.endingAt(Objects.requireNonNull(day, "to")));
  }

  /**
   * Totals have only these of the view's values and stored formulas. Leaving out a {@code unique}
   * one saves time.
   */
  public ViewQuery withValues(String... names) {
    return shaped(
        new Shape(
            names("value", names), shape.sort, shape.limit, shape.allowsPartial, shape.formulas));
  }

  /**
   * Totals come in this order, over all windows and groups, with absent values last. For entries,
   * use {@link #entriesSortedBy}.
   *
   * @param names of values, of what the totals are by, or {@code "start"}. A minus sign in front,
   *     as in {@code "-revenue"}, puts the largest first
   */
  public ViewQuery sortedBy(String... names) {
    List<String> sort = List.of(names);
    sort.forEach(name -> Arguments.name("sort", name.replaceFirst("^-", "")));
    return shaped(new Shape(shape.values, sort, shape.limit, shape.allowsPartial, shape.formulas));
  }

  /**
   * Totals get a further value, from a formula over their values.
   *
   * <pre>{@code
   * sales.derive("share", "round(100 * revenue / total(revenue), 1)").totals("key")
   * }</pre>
   *
   * @param arguments as for {@link #filter}
   * @since 1.1.0
   */
  public ViewQuery derive(String name, String formula, Object... arguments) {
    return withFormulas(
        shape.formulas.repeating(
            "derive", Arguments.name("value", name) + "=" + Formulas.bind(formula, arguments)));
  }

  /**
   * Only the totals for which a formula over their values is true, and any earlier one too.
   *
   * @param arguments as for {@link #filter}
   * @since 1.1.0
   */
  public ViewQuery having(String formula, Object... arguments) {
    return withFormulas(
        shape.formulas.adding("having", Formulas.bind(formula, arguments), "(%s) and (%s)"));
  }

  private ViewQuery withFormulas(ViewSelection formulas) {
    return shaped(new Shape(shape.values, shape.sort, shape.limit, shape.allowsPartial, formulas));
  }

  /** Only this many totals or entries. With {@link #sortedBy}, it gives the top ones. */
  public ViewQuery limit(int count) {
    if (count < 1) {
      throw new IllegalArgumentException("limit: got " + count + ", want 1 or more");
    }
    return shaped(new Shape(shape.values, shape.sort, count, shape.allowsPartial, shape.formulas));
  }

  /**
   * Totals may lack entries, instead of throwing a {@link PartialResultException}. {@link
   * ViewTotal#omissions} says which.
   */
  public ViewQuery allowPartial() {
    return shaped(new Shape(shape.values, shape.sort, shape.limit, true, shape.formulas));
  }

  /**
   * One total for each group that has entries, ordered by group unless the query is sorted.
   *
   * @param by {@code "key"}, {@code "stream"}, {@code "site"} or names of fields; without any,
   *     there is one group
   */
  public Stream<ViewTotal> totals(String... by) {
    return totalsPer("", by);
  }

  /**
   * As {@link #totals(String...)}, for each calendar unit of the view's time zone, oldest first.
   *
   * @param window {@code MINUTES}, {@code HOURS}, {@code DAYS}, {@code WEEKS}, {@code MONTHS} or
   *     {@code YEARS}. The view's {@code periodStart} shifts those of a day or longer
   */
  public Stream<ViewTotal> totals(ChronoUnit window, String... by) {
    return totals((TemporalUnit) window, by);
  }

  /** As {@link #totals(ChronoUnit, String...)}, and also for {@link IsoFields#QUARTER_YEARS}. */
  public Stream<ViewTotal> totals(TemporalUnit window, String... by) {
    String name = WINDOWS.get(Objects.requireNonNull(window, "window"));
    if (name == null) {
      throw new IllegalArgumentException(
          "window: got %s, want MINUTES, HOURS, DAYS, WEEKS, MONTHS, QUARTER_YEARS or YEARS"
              .formatted(window instanceof ChronoUnit unit ? unit.name() : window));
    }
    return totalsPer(name, by);
  }

  /**
   * The node's hints at why this query may find less than was meant, such as a wildcard in {@link
   * #where}. They are sentences for people.
   */
  public List<String> warnings() {
    return firstEntry().texts("warnings");
  }

  /**
   * As {@link #warnings}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> warningsAsync() {
    return Threads.inBackground(this::warnings);
  }

  /**
   * The stable codes of the {@link #warnings}, in the same order.
   *
   * @since 1.2.0
   */
  public List<String> warningCodes() {
    return firstEntry().texts("warningCodes");
  }

  /**
   * As {@link #warningCodes}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> warningCodesAsync() {
    return Threads.inBackground(this::warningCodes);
  }

  private JsonObject firstEntry() {
    return Outcome.of(RepeatableCall.read(nodes, selection.addTo(path + "/entries?limit=1")));
  }

  /** What the totals of these entries lack, even if there are no totals. */
  public ViewOmissions omissions() {
    return new ViewOmissions(
        ViewPages.read(nodes, withFormulas(ViewSelection.ALL).totalsPath(""), true));
  }

  /**
   * As {@link #omissions}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<ViewOmissions> omissionsAsync() {
    return Threads.inBackground(this::omissions);
  }

  private Stream<ViewTotal> totalsPer(String window, String[] by) {
    String query =
        Nodes.withParameter(totalsPath(window, by), "sort", String.join(",", shape.sort));
    return new ViewPages(nodes, query, shape.allowsPartial, page -> {})
        .pages((int) Math.min(shape.limit, ViewPages.PAGE))
        .flatMap(
            page -> {
              ViewTotal.Notes notes = ViewTotal.Notes.of(page);
              return page.objects("items", total -> new ViewTotal(total, this, notes)).stream();
            })
        .limit(shape.limit);
  }

  private String totalsPath(String window, String... by) {
    return selection
        .with("window", List.of(window))
        .with("by", List.of(String.join(",", names("by", by))))
        .with("values", List.of(String.join(",", shape.values)))
        .addTo(shape.formulas.addTo(path + "/totals"));
  }

  private static List<String> names(String what, String[] names) {
    return Stream.of(names).map(name -> Arguments.name(what, name)).toList();
  }

  /** The entries that the view counts, newest first. An identity occurs once. */
  public Stream<ViewEntry> entries() {
    return entries(selection.addTo(path + "/entries"));
  }

  /**
   * The same entries in the order of a value, with absent values last and equal ones newest first.
   *
   * @param value the name of a sum, minimum, maximum or average. A minus sign in front puts the
   *     largest first
   * @since 1.1.0
   */
  public Stream<ViewEntry> entriesSortedBy(String value) {
    Arguments.name("sort", value.replaceFirst("^-", ""));
    return entries(Nodes.withParameter(selection.addTo(path + "/entries"), "sort", value));
  }

  Stream<ViewEntry> entries(String query) {
    return new ViewPages(nodes, query)
        .items((int) Math.min(shape.limit, FIRST_PAGE), ViewEntry::of)
        .limit(shape.limit);
  }

  /** All entries of another selection, whatever this query's limit. */
  Stream<ViewEntry> entriesOf(ViewSelection other) {
    return new ViewQuery(nodes, path, other, Shape.DEFAULT).entries();
  }

  /** Reads the view's definition, and returns the time at which each of its days starts. */
  Function<LocalDate, Instant> dayStarts() {
    JsonObject view = Outcome.of(RepeatableCall.read(nodes, path)).object("definition");
    ZoneId zone = ZoneId.of(view.findText("zone").orElse("UTC"));
    LocalTime time = LocalTime.parse(view.object("periodStart").findText("time").orElse("00:00"));
    return day -> ZonedDateTime.of(day, time, zone).toInstant();
  }
}
