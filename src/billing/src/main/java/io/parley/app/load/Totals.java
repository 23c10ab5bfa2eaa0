package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.table.Placeholders;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The exact sums of some columns, which a load reports for the stream before and after it. The
 * {@link Finder} guesses which columns add up. Amounts in several currencies are not reported.
 */
record Totals(
    List<Totals.Column> columns,
    List<Totals.Sum> sums,
    Set<String> currencyColumns,
    Set<Totals.Currency> currencies) {
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(0|[1-9]\\d{0,17})(\\.\\d{1,30})?([eE][-+]?\\d{1,2})?");
  private static final Pattern DURATION = Pattern.compile("-?\\d{1,9}:[0-5]\\d(:[0-5]\\d)?");
  private static final Pattern MONEY =
      Pattern.compile("total|amount|cost|revenue|sales|net|gross|betrag|summe|importe|montant");

  /** Finds the words in a column's name that suggest durations. */
  private static final Pattern LENGTH =
      Pattern.compile("dur[aé]|dauer|hours|spent|elapsed|worked|total");

  /** Finds the names of columns whose numbers make no sense as a sum, such as ids and rates. */
  private static final Pattern NO_SUM =
      Pattern.compile(
          "\\b(id|no|nr|n|nº|number|ref|code|sku|zip|postcode|phone|invoice|order|receipt|line|year|month|week|day|hour|date|time|timestamp|rate|percent|balance|latitude|longitude|unit price)$|^n º|%");

  private static final Pattern CURRENCY =
      Pattern.compile("currenc|w[aä]hrung|devise|moneda|moeda|valuta|валют|币种|通貨");

  /** A code in a column that names a currency. */
  record Currency(String column, String code) {}

  record Column(String name, boolean duration) {
    /** Null unless the row has such a value. */
    @Nullable BigDecimal in(Map<?, ?> row) {
      String text = String.valueOf(row.get(name));
      if (!duration) {
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
      }
      if (!DURATION.matcher(text).matches()) {
        return null;
      }
      // The added ":0" gives the seconds of a duration that has only hours and minutes.
      String[] parts = (text.replace("-", "") + ":0").split(":", -1);
      long seconds =
          (Long.parseLong(parts[0]) * 60 + Long.parseLong(parts[1])) * 60
              + Long.parseLong(parts[2]);
      return BigDecimal.valueOf(text.startsWith("-") ? -seconds : seconds);
    }
  }

  /** {@code unread} counts the cells that it leaves out, because they have some other text. */
  record Sum(BigDecimal value, long unread) {
    static final Sum ZERO = new Sum(BigDecimal.ZERO, 0);

    Sum plus(Sum other) {
      return new Sum(value.add(other.value), unread + other.unread);
    }
  }

  /** Finds the columns of a file that add up. */
  static final class Finder {
    private static final int MAX_CANDIDATES = 200;

    /**
     * What a candidate's cells have held: {@code count} values that can be added and {@code others}
     * that cannot, whether any value had decimals, and whether all looked like codes.
     */
    private static final class Values {
      long count;
      long others;
      boolean fractions;
      boolean codes = true;
    }

    private final Map<Column, Values> candidates = new LinkedHashMap<>();
    private final Set<String> currencyColumns = new HashSet<>();

    void see(Map<?, ?> row) {
      if (candidates.isEmpty()) {
        row.keySet().stream().limit(MAX_CANDIDATES).forEach(name -> consider(name.toString()));
      }
      candidates.forEach(
          (column, values) -> {
            BigDecimal value = column.in(row);
            if (value != null) {
              values.count++;
              values.fractions |= value.scale() > 0;
              values.codes &= isCode(value);
            } else if (row.get(column.name) instanceof String text && !text.isBlank()) {
              values.others++;
            }
          });
    }

    private void consider(String name) {
      String words = IdColumns.words(name);
      if (CURRENCY.matcher(words).find()) {
        currencyColumns.add(name);
      }
      if (isLength(name)) {
        candidates.put(new Column(name, true), new Values());
      }
      // At the end of a name, "n" means a number such as an invoice's. On its own, it is taken for
      // a count.
      if (words.equals("n") || !NO_SUM.matcher(words).find()) {
        candidates.put(new Column(name, false), new Values());
      }
    }

    /** A year, or a whole number that is too long for an amount. */
    private static boolean isCode(BigDecimal value) {
      return value.scale() == 0
          && (value.precision() > 9 || (value.intValue() >= 1990 && value.intValue() < 2100));
    }

    /**
     * Returns the best columns, with sums of zero. A column must have mostly numbers, and not only
     * codes. Those named like money come first, and then those with decimals or durations.
     */
    Totals zero(int maxColumns) {
      List<Column> best =
          candidates.entrySet().stream()
              .filter(one -> one.getValue().count > one.getValue().others)
              .filter(
                  one -> one.getKey().duration || isMoney(one.getKey()) || !one.getValue().codes)
              .sorted(
                  Comparator.comparing((Map.Entry<Column, Values> one) -> !isMoney(one.getKey()))
                      .thenComparing(one -> !one.getValue().fractions && !one.getKey().duration))
              .limit(maxColumns)
              .map(Map.Entry::getKey)
              .toList();
      return new Totals(
          best,
          best.stream().map(column -> Sum.ZERO).toList(),
          Set.copyOf(currencyColumns),
          Set.of());
    }

    private static boolean isMoney(Column column) {
      return MONEY.matcher(IdColumns.words(column.name)).find();
    }
  }

  /** Only its name tells a column of durations from one of times of day. */
  static boolean isLength(String name) {
    return LENGTH.matcher(IdColumns.words(name)).find();
  }

  Totals plus(Map<?, ?> row) {
    List<Sum> next = new ArrayList<>(sums);
    for (int i = 0; i < next.size(); i++) {
      BigDecimal value = columns.get(i).in(row);
      if (value != null) {
        next.set(i, next.get(i).plus(new Sum(value, 0)));
      } else if (row.get(columns.get(i).name) instanceof String text
          && !text.isBlank()
          && !Placeholders.is(text)) {
        next.set(i, next.get(i).plus(new Sum(BigDecimal.ZERO, 1)));
      }
    }
    Set<Currency> seen = new HashSet<>(currencies);
    for (String name : currencyColumns) {
      if (row.get(name) instanceof String code
          && !code.isBlank()
          && !NUMBER.matcher(code).matches()
          && !isMixed(seen)) {
        seen.add(new Currency(name, code.toUpperCase(Locale.ROOT)));
      }
    }
    return new Totals(columns, next, currencyColumns, seen);
  }

  Totals plus(Totals other) {
    List<Sum> next = new ArrayList<>();
    for (int i = 0; i < sums.size(); i++) {
      next.add(sums.get(i).plus(other.sums.get(i)));
    }
    Set<Currency> seen = new HashSet<>(currencies);
    seen.addAll(other.currencies);
    return new Totals(columns, next, currencyColumns, seen);
  }

  private static boolean isMixed(Set<Currency> seen) {
    return seen.stream().map(Currency::column).distinct().count() < seen.size();
  }

  Totals minus(Totals other) {
    List<Sum> negated =
        other.sums.stream().map(sum -> new Sum(sum.value.negate(), -sum.unread)).toList();
    return plus(new Totals(columns, negated, currencyColumns, other.currencies));
  }

  /**
   * Returns each column's sums for the report, with these as the sums before a load. If the rows
   * have several currencies, only durations are reported, because a sum of amounts would mean
   * nothing.
   */
  List<JsonObject> json(Totals after) {
    List<JsonObject> all = new ArrayList<>();
    for (int i = 0; i < sums.size(); i++) {
      if (!columns.get(i).duration && isMixed(plus(after).currencies)) {
        continue;
      }
      int scale = Math.max(sums.get(i).value.scale(), after.sums.get(i).value.scale());
      all.add(
          JsonText.object(
              "column",
              columns.get(i).name,
              "before",
              sums.get(i).value.setScale(scale).toPlainString(),
              "after",
              after.sums.get(i).value.setScale(scale).toPlainString(),
              "unit",
              columns.get(i).duration ? "seconds" : null,
              "unread",
              after.sums.get(i).unread == 0 ? null : after.sums.get(i).unread));
    }
    return all;
  }
}
