package io.parley.app.view.query;

import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.app.view.Texts;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.words.Words;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parameters of a query. It ignores those that it does not know. Each error is an {@link
 * InvalidInputException} that names the parameter.
 */
public final class QueryParser {
  /** Followed by a field's name, this is a parameter. */
  public static final String FIELD = "field.";

  private final ViewDefinition view;
  private final Slice slice;
  private final Map<String, List<String>> parameters;

  /**
   * @param parameters decoded, with each value of a repeated one
   * @param slice its queries select nothing outside it
   */
  public QueryParser(ViewDefinition view, Map<String, List<String>> parameters, Slice slice) {
    this.slice = slice;
    this.view = view;
    this.parameters = parameters;
  }

  /**
   * Reads {@code stream}, {@code from}, {@code to}, {@code key}, {@code site}, {@code field.NAME},
   * {@code missing}, {@code filter} and {@code q}.
   *
   * @param rights selects the streams that the caller may read
   */
  public Selection selection(EntryFilter rights) {
    List<StreamPattern> patterns = all("stream").stream().map(StreamPattern::new).toList();
    EntryFilter streams = patterns.isEmpty() ? rights : rights.inStreams(patterns);
    long from = time("from", EventTime.MIN);
    long to = time("to", EventTime.MAX);
    if (from > to) {
      throw wrong("to", String.valueOf(single("to")), "a time that is not before from");
    }
    Map<Integer, String> fields = new HashMap<>();
    for (String parameter : parameters.keySet()) {
      if (parameter.startsWith(FIELD)) {
        int index = dimension(parameter, parameter.substring(FIELD.length()), List.of());
        String value = exact(parameter);
        if (value != null) {
          fields.put(index, Texts.shortened(value));
        }
      }
    }
    Set<Integer> missing = new HashSet<>();
    list("missing")
        .forEach(name -> missing.add(dimension("missing", name, List.of("key", "site"))));
    String key = exact("key");
    String filter = exact("filter");
    // The stream is tested for every row, so its result is cached. A view's own key is stored
    // shortened, so the requested one is shortened alike.
    Map<String, Boolean> allowed = new ConcurrentHashMap<>();
    return new Selection(
        stream -> allowed.computeIfAbsent(stream, streams::matchesStream),
        from,
        to,
        key == null || view.key() == null ? key : Texts.shortened(key),
        exact("site"),
        fields,
        missing,
        filter == null ? null : Filter.parse(view, slice.columns(), filter),
        words(),
        slice);
  }

  /** Reads the {@code sort} of a search. */
  public EntryOrder entryOrder() {
    String text = single("sort");
    if (text == null) {
      return EntryOrder.NEWEST;
    }
    String name = text.strip().replaceFirst("^[+-]", "");
    List<String> known =
        slice.columns().values(view).stream()
            .filter(one -> one.kind().readsNumbers())
            .map(Measure::name)
            .toList();
    if (!known.contains(name)) {
      throw wrong(
          "sort",
          text,
          "one of the values with a number in each entry, "
              + known
              + ", with - in front for descending");
    }
    return new EntryOrder(
        view.values().stream().map(Measure::name).toList().indexOf(name),
        text.strip().startsWith("-"));
  }

  private @Nullable Words words() {
    String text = single("q");
    if (text != null && !view.isSearchable()) {
      throw new InvalidInputException(
          "q: this view has no texts to search. List their paths under \"text\" in its definition");
    }
    return text == null ? null : Words.parse(text);
  }

  /**
   * Also reads {@code window}, {@code by}, {@code derive}, {@code having}, {@code values} and
   * {@code sort}.
   */
  public TotalsQuery totals(EntryFilter rights) {
    return totals(rights, Map.of());
  }

  /** As {@link #totals(EntryFilter)}, for a query that may name these stored formulas. */
  public TotalsQuery totals(EntryFilter rights, Map<String, String> stored) {
    List<Integer> by =
        list("by").stream()
            .map(name -> dimension("by", name, List.of("key", "stream", "site")))
            .toList();
    Window window = window();
    DerivationParser columns =
        new DerivationParser(view, slice.columns(), list("by"), window != null, stored);
    List<Integer> values = values(columns);
    Optional.ofNullable(exact("having")).ifPresent(columns::having);
    List<TotalsQuery.Sort> sort = list("sort").stream().map(one -> sort(one, columns)).toList();
    Selection selection = selection(rights);
    Derivation derivation =
        columns.finish(window == null ? Label.ALWAYS : view.start(window, selection.from()));
    // Widen the selection to the earlier windows that previous reads, but only if the range begins
    // at a window's start. A window that the range cuts short cannot be compared with a whole one.
    if (window != null && derivation.from() == selection.from()) {
      selection = selection.startingAt(derivation.lookBack(view, window, selection.from()));
    }
    return new TotalsQuery(selection, window, by, values, sort, derivation);
  }

  private List<Integer> values(DerivationParser columns) {
    if (all("derive").size() > ViewLimits.DERIVED) {
      throw new InvalidInputException(
          "derive: got %d formulas, want at most %d"
              .formatted(all("derive").size(), ViewLimits.DERIVED));
    }
    List<Integer> derived = all("derive").stream().map(columns::derive).toList();
    Set<Integer> values = new LinkedHashSet<>();
    for (String name : list("values")) {
      Integer slot = columns.column(name);
      if (slot == null) {
        throw wrong("values", name, "one of " + columns.columnNames() + slice.columns().advice());
      }
      values.add(slot);
    }
    if (values.isEmpty()) {
      values.addAll(slice.columns().valuePositions(view));
    }
    values.addAll(derived);
    return List.copyOf(values);
  }

  private TotalsQuery.Sort sort(String text, DerivationParser columns) {
    String name = text.replaceFirst("^[+-]", "");
    boolean descending = text.startsWith("-");
    List<String> by = list("by");
    Integer slot = by.contains(name) ? null : columns.column(name);
    if (slot != null) {
      return new TotalsQuery.Sort(TotalsQuery.Column.VALUE, slot, descending);
    }
    if (by.contains(name)) {
      return new TotalsQuery.Sort(TotalsQuery.Column.GROUP, by.indexOf(name), descending);
    }
    if (name.equals("start") && window() != null) {
      return new TotalsQuery.Sort(TotalsQuery.Column.START, 0, descending);
    }
    List<String> known = new ArrayList<>(columns.columnNames());
    known.addAll(by);
    if (window() != null) {
      known.add("start");
    }
    throw wrong("sort", text, "one of " + known + ", with - in front for descending");
  }

  private @Nullable Window window() {
    String label = single("window");
    List<String> labels = Arrays.stream(Window.values()).map(Window::label).toList();
    if (label != null && !labels.contains(label)) {
      throw wrong("window", label, "one of " + labels);
    }
    return label == null ? null : Window.valueOf(label.toUpperCase(Locale.ROOT));
  }

  private int dimension(String parameter, String name, List<String> builtIn) {
    if (builtIn.contains(name)) {
      return switch (name) {
        case "key" -> Selection.KEY;
        case "site" -> Selection.SITE;
        default -> Selection.STREAM;
      };
    }
    int index = view.fieldIndex(name);
    if (index < 0 || !slice.columns().has(name)) {
      List<String> known = new ArrayList<>(builtIn);
      slice.columns().fields(view).forEach(field -> known.add(field.name()));
      throw wrong(
          parameter,
          name,
          (known.isEmpty() ? "a view that has fields" : "one of " + known)
              + slice.columns().advice());
    }
    return index;
  }

  private long time(String parameter, long otherwise) {
    String text = single(parameter);
    // In a query, an offset's plus sign that is not encoded arrives as a space.
    return text == null
        ? otherwise
        : view.readBound(
            parameter, text.replaceFirst("(?<=:\\d\\d|\\.\\d{1,9}) (?=\\d\\d:\\d\\d$)", "+"));
  }

  /** An empty value counts as absent. */
  private List<String> all(String parameter) {
    return parameters.getOrDefault(parameter, List.of()).stream()
        .filter(value -> !value.isEmpty())
        .toList();
  }

  private List<String> list(String parameter) {
    return all(parameter).stream()
        .flatMap(value -> Arrays.stream(value.split(",", -1)))
        .map(String::strip)
        .distinct()
        .toList();
  }

  private @Nullable String single(String parameter) {
    List<String> values = all(parameter);
    if (values.size() > 1) {
      throw new InvalidInputException(parameter + ": got " + values.size() + " values, want one");
    }
    return values.isEmpty() ? null : values.get(0);
  }

  /**
   * As {@link #single}, but an empty value is an error. A script whose variable is empty would
   * otherwise get the figures of all customers.
   */
  private @Nullable String exact(String parameter) {
    if (parameters.getOrDefault(parameter, List.of()).contains("")) {
      throw wrong(
          parameter,
          "",
          parameter.equals("filter") || parameter.equals("having")
              ? "a formula"
              : "a value; for entries without one, use missing");
    }
    return single(parameter);
  }

  private static InvalidInputException wrong(String parameter, String got, String want) {
    return new InvalidInputException("%s: got \"%.100s\", want %s".formatted(parameter, got, want));
  }
}
