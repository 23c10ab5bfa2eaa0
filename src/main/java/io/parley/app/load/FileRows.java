package io.parley.app.load;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.JsonValues;
import io.parley.app.load.read.Line;
import io.parley.app.load.table.ColumnNames;
import io.parley.app.load.table.Placeholders;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file's rows as a multiset of hashes, for {@link Overlap} to compare with the stream. A row's
 * hash depends neither on the order of its cells nor on the columns that are left out.
 */
final class FileRows {
  private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9]\\d{0,30})\\.\\d{1,30}");

  /** Bounds the names that are kept, because each JSON row may bring new ones. */
  private static final int MAX_COLUMNS = 1000;

  final TimeCoverage time = new TimeCoverage();

  /** The columns that add up, with sums of zero. */
  final Totals zero;

  /** The ids that the rows seem to have, if nobody has said whether they have any; or null. */
  final IdColumns.@Nullable Proposal proposal;

  /** Whether the rows that earlier runs have stored are compared too. */
  final boolean comparesAll;

  /** The folded names of its columns. */
  final Set<String> columns = new LinkedHashSet<>();

  private final Input input;
  private final LoadOptions options;
  private final LongPredicate compared;

  /** How many of the compared rows have each hash. */
  private final HashTable counts = new HashTable();

  /** The hash of each row, by the hash of its id, and by its {@link #number}. */
  private final HashTable ids = new HashTable();

  /** The hashes of the values in the columns that name a shop, a till or the like. */
  private final HashTable shops = new HashTable();

  private final Map<String, String> folded = new HashMap<>();
  private final Set<String> leftOut = new HashSet<>();
  private List<String> shopColumns = List.of();
  private List<String> idColumns = List.of();

  /** The row just before the first compared one, which an earlier run has stored. */
  private Map<?, ?> lastLoaded = Map.of();

  private long rows;
  private long size;
  private boolean whole = true;

  /** {@code open} selects, by their number from 1, the rows that have no entry of this file. */
  FileRows(Input input, LongPredicate open, int maxTotals) throws IOException {
    this.input = input;
    this.options = input.options();
    this.comparesAll = options.hasIds() || options.has(Option.MISSING, Option.SUPERSEDE);
    this.compared = comparesAll ? row -> true : open;
    for (String names : options.list(Option.LEAVE_OUT)) {
      leftOut.add(fold(names));
      leftOut.addAll(ColumnNames.split(fold(names), List.of()));
    }
    Totals.Finder sums = new Totals.Finder();
    IdColumns candidates = new IdColumns();
    read(
        (line, row) -> {
          rows = row;
          sums.see(line.fields());
          if (compared.test(row) && !line.fields().isEmpty()) {
            candidates.see(line);
            add(line);
          } else if (size == 0) {
            lastLoaded = line.fields();
          }
        });
    // A file that has grown also covers the time between its old rows and its new ones.
    if (!time.isEmpty() && time.of(lastLoaded).orElse(Long.MAX_VALUE) < time.from()) {
      time.see(lastLoaded);
    }
    zero = sums.zero(maxTotals);
    boolean said = options.has(Option.ID_FIELD) || options.inherits(Option.ID_FIELD);
    proposal = said ? null : candidates.propose(options.text(Option.KEY_FIELD));
    if (proposal != null) {
      idColumns = proposal.columns();
      forEach(
          (line, row) ->
              ids.put(/* hash= */ number(line.fields()), /* number= */ hash(line.fields())));
    }
  }

  private void add(Line line) {
    Map<?, ?> row = line.fields();
    if (size++ == 0) {
      List<String> names = row.keySet().stream().map(Object::toString).toList();
      String idField = options.text(Option.ID_FIELD);
      shopColumns = names.stream().filter(TimeCoverage::isShop).toList();
      idColumns = idField == null ? List.of() : ColumnNames.split(idField, names);
    }
    if (columns.size() < MAX_COLUMNS && (size == 1 || !input.format().isTable())) {
      row.keySet().forEach(name -> columns.add(fold(name.toString())));
    }
    time.see(row);
    long hash = hash(row);
    counts.put(hash, counts.get(hash) + 1);
    shops.put(shop(row), 1);
    String id = line.id();
    if (id != null) {
      ids.put(HashTable.hash(id), hash);
      ids.put(number(row), hash);
    }
  }

  /** Gives the compared rows with their numbers. */
  void forEach(ObjLongConsumer<Line> rows) throws IOException {
    read(
        (line, row) -> {
          if (compared.test(row) && !line.fields().isEmpty()) {
            rows.accept(line, row);
          }
        });
  }

  /** Stops at a fault, which the load itself will report. */
  private void read(ObjLongConsumer<Line> rows) throws IOException {
    long row = 0;
    input.rewind(Input.Listener.NONE, false);
    try {
      for (Line line = input.next(); line != null; line = input.next()) {
        rows.accept(line, ++row);
      }
    } catch (LoadException e) {
      whole = false;
    }
  }

  /** The number of all its rows. */
  long rows() {
    return rows;
  }

  /** The number of the compared rows. */
  long size() {
    return size;
  }

  /** Whether the file was read to its end, without a fault or an unfinished last line. */
  boolean isWhole() {
    return whole && input.incomplete() == null;
  }

  long count(long hash) {
    return counts.get(hash);
  }

  /** Whether some columns identify its rows, or seem to. */
  boolean isIdentified() {
    return !idColumns.isEmpty();
  }

  /** A hash of a row's values in the identifying columns; 0 if it has none. */
  long number(Map<?, ?> row) {
    long sum = 0;
    for (String name : idColumns) {
      Object value = row.containsKey(name) ? row.get(name) : input.format().find(row, name);
      if (value == null || (sum == 0 && Placeholders.is(value.toString()))) {
        return 0;
      }
      sum += HashTable.hash("id\n" + name + "\n" + value);
    }
    return sum;
  }

  /** The hash of the row with this {@link #number}, or this hash of an id; 0 if there is none. */
  long rowWith(long id) {
    return id == 0 ? 0 : ids.get(id);
  }

  /** Whether the row's time lies between those of the file's earliest and latest rows. */
  boolean covers(Map<?, ?> row) {
    long seconds = time.of(row).orElse(Long.MIN_VALUE);
    return seconds >= time.from() && seconds <= time.to();
  }

  /**
   * Whether a stored row may come from this file's producer, and not from another shop.
   *
   * <p>The row must name one of this file's shops, or none, and its key must equal {@code --key}.
   * If only one side has a key, the user may just have added or dropped that option, so the row is
   * still related. The exception is where both sides have ids and the keys do not come from a
   * column: an id from a row's content includes {@code --key}, and so tells the two rows apart.
   */
  boolean isRelated(StoredRows.Event event, Map<?, ?> row) {
    String own = options.text(Option.KEY);
    boolean strict =
        event.id() != null
            && options.hasIds()
            && !options.has(Option.KEY_FIELD)
            && !options.inherits(Option.KEY_FIELD);
    return (Objects.equals(own, event.key()) || (!strict && (own == null || event.key() == null)))
        && (shops.get(shop(row)) != 0 || shopColumns.stream().noneMatch(row::containsKey));
  }

  private long shop(Map<?, ?> row) {
    return shopColumns.stream().mapToLong(name -> cell(name, row.get(name))).sum();
  }

  /** The columns in which a stored row has a plain value, and that the file lacks. */
  List<String> lackedColumns(Map<?, ?> row) {
    return row.entrySet().stream()
        .filter(one -> !(one.getValue() instanceof Map || one.getValue() instanceof List))
        .filter(one -> !columns.contains(fold(one.getKey().toString())))
        .filter(one -> cell(one.getKey().toString(), one.getValue()) != 0)
        .map(one -> one.getKey().toString())
        .toList();
  }

  /** The folded names of a stored row's columns, without those that are left out now. */
  Set<String> columnsOf(Map<?, ?> row) {
    Set<String> names = new HashSet<>();
    row.keySet().forEach(name -> names.add(fold(name.toString())));
    names.removeAll(leftOut);
    return names;
  }

  /** It is never 0, which a {@link HashTable} cannot store. */
  long hash(Map<?, ?> row) {
    long sum = 0;
    for (var cell : row.entrySet()) {
      sum += cell(cell.getKey().toString(), cell.getValue());
    }
    return sum | 1;
  }

  /** A hash of a row and its key that, unlike {@link #hash}, tells all spellings apart. */
  static long cells(@Nullable String key, Map<?, ?> row) {
    long sum = key == null ? 0 : HashTable.hash(key);
    for (var cell : row.entrySet()) {
      Object value = cell.getValue();
      sum += HashTable.hash(cell.getKey() + "\n" + (value == null ? "" : JsonValues.write(value)));
    }
    return sum | 1;
  }

  /** An empty cell counts as none, and 1.50 as 1.5, because exports differ in both. */
  private long cell(String name, @Nullable Object value) {
    if (value == null || leftOut.contains(fold(name))) {
      return 0;
    }
    String text = value instanceof String string ? string : JsonValues.write(value);
    if (DECIMAL.matcher(text).matches()) {
      text = new BigDecimal(text).stripTrailingZeros().toPlainString();
    }
    return text.isBlank() ? 0 : HashTable.hash(fold(name) + "\n" + text);
  }

  private String fold(String name) {
    return folded.size() < MAX_COLUMNS
        ? folded.computeIfAbsent(name, ColumnNames::folded)
        : ColumnNames.folded(name);
  }
}
