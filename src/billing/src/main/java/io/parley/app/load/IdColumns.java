package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.JsonValues.Numeral;
import io.parley.app.load.read.Line;
import io.parley.app.load.table.ColumnNames;
import io.parley.app.load.table.LocalValues;
import io.parley.app.load.table.Placeholders;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the columns that identify a row in this export and in the next.
 *
 * <p>A column can be unique in one file by chance, as the customer is in a monthly bill. So a
 * proposal begins with the number of a transaction, and takes more columns only to tell rows apart.
 * It never has a time, because a row whose time is corrected would then count twice. See {@link
 * OwnNumbers} for how a number is recognised in any language.
 */
final class IdColumns {
  /** The most rows in the {@link #sample}. */
  private static final int SAMPLED = 1000;

  private static final int MAX_COLUMNS = 4;
  private static final int MAX_VALUE_CHARS = 100;
  private static final String NUMBER = "(id|uuid|guid|no|nr|number|ref|reference)";
  private static final Pattern TRANSACTION =
      Pattern.compile(
          "id|uuid|guid|invoice|order|receipt|beleg|(invoice|order|receipt|transaction|payment|event|request) ?"
              + NUMBER);

  /** Matches the names of columns whose digits are a code, and no amount. */
  private static final Pattern CODE =
      Pattern.compile(".*\\b(line|position|sku|code|" + NUMBER + ")");

  private static final Pattern UNSTABLE =
      Pattern.compile(
          "(?U)\\b(amount|cost|price|total|fee|status|state|updated?|modified|export(ed)?|generated|estado|statut|stato|situação|zustand|статус)\\b");
  private static final Pattern CLOCK =
      Pattern.compile("(?i)([01]?\\d|2[0-3]):[0-5]\\d(:[0-5]\\d)?(\\h?[ap]m)?");
  private static final Pattern AMOUNT =
      Pattern.compile("([A-Z]{3} )?[-+(\\p{Sc} ]*\\d[\\d.,' ]*([-)%\\p{Sc}]| [A-Z]{3})*");

  /** The first and the latest rows. */
  final List<Map<?, ?>> sample = new ArrayList<>();

  /** The columns that have a short value in every row. */
  private final Set<String> filled = new LinkedHashSet<>();

  private long rows;

  /**
   * The proposed columns.
   *
   * @param numbered whether rows may share the values
   */
  record Proposal(List<String> columns, boolean numbered) {
    JsonObject options() {
      return JsonText.object(
          "idField", String.join(",", columns), "rowIds", numbered, "replace", true);
    }

    /**
     * Whether each stored row that counts has such an id, and shares it only if they are numbered.
     */
    boolean fits(StoredRows stored) {
      HashTable seen = new HashTable();
      for (StoredRows.Event event = stored.next(); event != null; event = stored.next()) {
        Map<?, ?> row = event.fields();
        if (row.isEmpty()) {
          continue;
        }
        long id = HashTable.hash(id(row, columns));
        if (!columns.stream().allMatch(name -> isValue(row.get(name)))
            || (!numbered && seen.get(id) != 0)
            || stored.count() > Plan.MAX_READ) {
          return false;
        }
        seen.put(id, 1);
      }
      return stored.gap() == null;
    }
  }

  void see(Line line) {
    if (rows++ == 0) {
      line.fields().keySet().forEach(name -> filled.add(name.toString()));
    }
    filled.removeIf(name -> !isValue(line.fields().get(name)));
    // Long rows would fill the heap.
    if (line.payload().length() > 10_000) {
      return;
    }
    if (sample.size() < SAMPLED) {
      sample.add(line.fields());
    } else {
      // The first half keeps the file's first rows, and the second half is a ring of the latest
      // ones.
      sample.set(SAMPLED / 2 + (int) (rows % (SAMPLED / 2)), line.fields());
    }
  }

  private static boolean isValue(@Nullable Object value) {
    return value instanceof Numeral
        || (value instanceof String text
            && !text.isBlank()
            && !Placeholders.is(text)
            && text.length() <= MAX_VALUE_CHARS);
  }

  /** A column's name as words in lower case. */
  static String words(String name) {
    return ColumnNames.folded(name.replaceAll("(?<=[a-z])(?=[A-Z])|[-_.#]", " ")).strip();
  }

  /** Whether the name suggests a column whose values stay the same in the next export. */
  static boolean isStable(String name) {
    return !UNSTABLE.matcher(words(name)).find();
  }

  /** Returns the proposal; null if the rows have no number of their own. */
  @Nullable Proposal propose(@Nullable String keyField) {
    List<String> usable = filled.stream().filter(this::mayIdentify).toList();
    Comparator<String> byValues = Comparator.comparingLong(name -> distinct(List.of(name)));
    Optional<String> time =
        filled.stream()
            .filter(name -> isStable(name) && values(name).allMatch(TimeCoverage::isTime))
            .max(byValues);
    Optional<String> number =
        usable.stream()
            .filter(IdColumns::isTransaction)
            .max(byValues)
            .or(() -> ownNumber(keyField, time.orElse(null)));
    if (number.isEmpty() || sample.isEmpty()) {
      return null;
    }
    List<String> chosen = new ArrayList<>(List.of(number.get()));
    // Another shop's file may have the same numbers.
    usable.stream().filter(TimeCoverage::isShop).limit(2).forEach(chosen::add);
    // Add the column that tells the most rows apart, for as long as that helps.
    while (chosen.size() < MAX_COLUMNS && distinct(chosen) < sample.size()) {
      Optional<List<String>> best =
          usable.stream()
              .map(name -> Stream.concat(chosen.stream(), Stream.of(name)).toList())
              .max(Comparator.comparingLong(this::distinct));
      if (best.isEmpty() || distinct(best.get()) == distinct(chosen)) {
        break;
      }
      chosen.add(best.get().getLast());
    }
    return new Proposal(chosen, distinct(chosen) < rows);
  }

  /**
   * The columns that may number the rows, whatever their names: each value is a code. Digits alone
   * may be an amount, so they count only in the first column, or under a name such as "No".
   */
  List<Proposal> codes(@Nullable String keyField) {
    return mayNumber(keyField)
        .filter(name -> values(name).allMatch(OwnNumbers.CODE.asMatchPredicate()))
        .filter(name -> mayIdentify(name) || (isLeftmost(name) && filled.size() > 1))
        .limit(MAX_COLUMNS)
        .map(name -> new Proposal(List.of(name), false))
        .toList();
  }

  /** The first column that has the exporter's own number, whatever its name. */
  private Optional<String> ownNumber(@Nullable String keyField, @Nullable String time) {
    List<String> times = time == null ? List.of() : values(time).toList();
    return mayNumber(keyField)
        .filter(name -> OwnNumbers.identifies(name, isLeftmost(name), values(name).toList(), times))
        .findFirst();
  }

  private Stream<String> mayNumber(@Nullable String keyField) {
    return filled.stream().filter(name -> !name.equalsIgnoreCase(keyField) && isLasting(name));
  }

  private boolean isLeftmost(String name) {
    return sample.stream().flatMap(row -> row.keySet().stream()).limit(1).anyMatch(name::equals);
  }

  /** Whether an option can name the column, and the next export probably repeats its values. */
  private boolean isLasting(String name) {
    return isStable(name) && !name.contains(",") && !isCounter(name) && !hasTimes(name);
  }

  /**
   * Whether the column just counts the file's rows: up from 0 or 1, or down to 1. Such a counter
   * begins again in the next export. Only the first half of the sample is sure to be consecutive.
   */
  private boolean isCounter(String name) {
    List<String> start =
        values(name).limit(SAMPLED / 2).map(value -> value.replaceFirst("^0+(?=.)", "")).toList();
    return Stream.<IntToLongFunction>of(i -> i, i -> i + 1L, i -> rows - i)
        .anyMatch(
            count ->
                IntStream.range(0, start.size())
                    .allMatch(i -> start.get(i).equals(String.valueOf(count.applyAsLong(i)))));
  }

  private static boolean isTransaction(String name) {
    return TRANSACTION.matcher(words(name)).matches();
  }

  /**
   * Whether a column can be part of an id: it is no amount, time or counter, and unlikely to
   * change.
   */
  private boolean mayIdentify(String name) {
    boolean code =
        isTransaction(name) || TimeCoverage.isShop(name) || CODE.matcher(words(name)).matches();
    return isLasting(name)
        && values(name)
            .filter(AMOUNT.asMatchPredicate())
            .allMatch(value -> code && value.matches("\\d+"));
  }

  private boolean hasTimes(String name) {
    return values(name)
        .anyMatch(
            value ->
                TimeCoverage.isTime(value)
                    || LocalValues.isAnyDate(value)
                    || CLOCK.matcher(value).matches());
  }

  private Stream<String> values(String name) {
    return sample.stream().map(row -> String.valueOf(row.get(name)));
  }

  private long distinct(List<String> columns) {
    return sample.stream().map(row -> id(row, columns)).distinct().count();
  }

  static String id(Map<?, ?> row, List<String> columns) {
    return columns.stream()
        .map(name -> String.valueOf(row.get(name)))
        .collect(Collectors.joining("/"));
  }
}
