package io.parley.client;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Totals and searches over all entries of a {@link View}, or over some of them. Times are the
 * events' own. Immutable.
 *
 * <p>Results are lazy streams that need no closing. A stream is no snapshot: it requests further
 * pages as it is consumed, each with its own timeout. If the view is still filling when that
 * expires, it throws an {@link UnavailableException} that says how far the view is.
 *
 * <p>A view with a period takes the totals of expired entries from its statements. Where those lack
 * the detail, the call or its stream throws a {@link PartialResultException}.
 */
public class ViewQuery {
  /** A search often needs only the first few entries. */
  private static final int FIRST_PAGE = 100;

  final Nodes nodes;
  final String path;
  private final ViewSelection selection;
  private final List<String> values;
  private final boolean allowsPartial;

  ViewQuery(
      Nodes nodes,
      String path,
      ViewSelection selection,
      List<String> values,
      boolean allowsPartial) {
    this.nodes = nodes;
    this.path = path;
    this.selection = selection;
    this.values = values;
    this.allowsPartial = allowsPartial;
  }

  ViewSelection selection() {
    return selection;
  }

  ViewQuery selecting(ViewSelection other) {
    return new ViewQuery(nodes, path, other, values, allowsPartial);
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

  /** Totals have only these of the view's values. Leaving out a {@code unique} one saves time. */
  public ViewQuery withValues(String... names) {
    return new ViewQuery(nodes, path, selection, names("value", names), allowsPartial);
  }

  /** Totals may lack expired entries, instead of throwing a {@link PartialResultException}. */
  public ViewQuery allowPartial() {
    return new ViewQuery(nodes, path, selection, values, true);
  }

  /**
   * One total for each group that has entries, ordered by group.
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
   * @param window {@code HOURS}, {@code DAYS}, {@code MONTHS} or {@code YEARS}
   */
  public Stream<ViewTotal> totals(ChronoUnit window, String... by) {
    return totalsPer(
        switch (window) {
          case HOURS -> "hour";
          case DAYS -> "day";
          case MONTHS -> "month";
          case YEARS -> "year";
          default ->
              throw new IllegalArgumentException(
                  "window: got " + window.name() + ", want HOURS, DAYS, MONTHS or YEARS");
        },
        by);
  }

  /** What the totals of these entries lack, even if there are no totals. */
  public ViewOmissions omissions() {
    return new ViewOmissions(Outcome.of(RepeatableCall.readView(nodes, totalsPath(""))));
  }

  private Stream<ViewTotal> totalsPer(String window, String[] by) {
    return new ViewPages(nodes, totalsPath(window, by), this::requireWhole)
        .pages()
        .flatMap(
            page -> {
              ViewOmissions omissions = new ViewOmissions(page);
              return page.objects("items", total -> new ViewTotal(total, this, omissions)).stream();
            });
  }

  private String totalsPath(String window, String... by) {
    return selection
        .with("window", List.of(window))
        .with("by", List.of(String.join(",", names("by", by))))
        .with("values", List.of(String.join(",", values)))
        .addTo(path + "/totals");
  }

  private void requireWhole(JsonObject page) {
    if (!allowsPartial && page.isTrue("partial")) {
      throw new PartialResultException(
          "These totals may be too low: entries have expired, and no statement has what was asked."
              + " Ask for whole periods without unique values, or call allowPartial()");
    }
  }

  private static List<String> names(String what, String[] names) {
    return Stream.of(names).map(name -> Arguments.name(what, name)).toList();
  }

  /** The entries that the view counts, newest first. An identity occurs once. */
  public Stream<ViewEntry> entries() {
    return entries(selection.addTo(path + "/entries"));
  }

  Stream<ViewEntry> entries(String query) {
    return new ViewPages(nodes, query).items(FIRST_PAGE, ViewEntry::of);
  }
}
