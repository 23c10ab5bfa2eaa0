package io.parley.app.load.read;

import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.table.ColumnNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds an order's own amounts, such as its total. {@link OrderSplitter} gives them only to the
 * order's first line, because they would otherwise count once for each line. Every number is an
 * amount, unless its name or an option shows that it is an id, a code, a time or a rate. Stored
 * hashes depend on this rule.
 */
final class OrderAmounts {
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?:[A-Z]{3} )?[-+\u2212(\\p{Sc}\\h]*+\\d[\\d.,'\u2019\\h]*+[-)\\p{Sc}]?(?:[A-Z]{3})?");
  private static final Pattern DATE = Pattern.compile("\\d\\d?\\.\\d\\d?\\.\\d{2}(\\d\\d)?");

  /** Matches the last word of a name. */
  private static final Pattern NO_AMOUNT =
      Pattern.compile(
          "ids?|no|nr|number|ref|reference|code|key|zip|postcode|phone|version|status|type"
              + "|order|invoice|receipt|customer|user|account|shop|store"
              + "|at|on|date|time|timestamp|ts|created|updated|year|month|rate");

  /**
   * The folded paths that an option names as something other than an amount. Each line gets them.
   */
  private final Set<String> repeated;

  private final Set<String> warned = new HashSet<>();
  private final Consumer<Problem> warnings;

  OrderAmounts(LoadOptions options, Consumer<Problem> warnings) {
    this.warnings = warnings;
    List<String> named = new ArrayList<>(options.list(Option.FILL_DOWN));
    named.addAll(options.list(Option.LEAVE_OUT));
    options.list(Option.DATE).forEach(date -> named.add(date.replaceFirst("=[^=]*$", "")));
    named.add(Objects.requireNonNullElse(options.text(Option.KEY_FIELD), ""));
    named.add(Objects.requireNonNullElse(options.text(Option.ID_FIELD), ""));
    this.repeated = ColumnNames.foldedNames(named);
  }

  static boolean isNumber(Object value) {
    return value instanceof JsonValues.Numeral
        || (value instanceof String text
            && NUMBER.matcher(text).matches()
            && !DATE.matcher(text).matches());
  }

  /** A copy of the order without its amounts. */
  Map<Object, Object> removedFrom(Map<?, ?> order, String place) {
    return without(order, "", place);
  }

  private Map<Object, Object> without(Map<?, ?> object, String prefix, String place) {
    Map<Object, Object> rest = new LinkedHashMap<>();
    object.forEach(
        (name, member) -> {
          String path = prefix + name;
          if (repeated.contains(ColumnNames.folded(path))) {
            rest.put(name, member);
          } else if (member instanceof Map<?, ?> inner) {
            rest.put(name, without(inner, path + ".", place));
          } else if (!hasAmount(name.toString(), member)) {
            rest.put(name, member);
          } else if (warned.add(path)) {
            warnings.accept(
                Problem.at(
                        place,
                        "%s: only the first line of a record gets it, so that an amount counts once. If it is no amount, add --fill-down '%s'"
                            .formatted(path, path))
                    .in(path)
                    .or("Give it to each line", Option.FILL_DOWN, List.of(path)));
          }
        });
    return rest;
  }

  /** Another array, such as that of the payments, stays or goes as a whole. */
  private static boolean hasAmount(String name, Object value) {
    if (value instanceof List<?> items) {
      return items.stream().anyMatch(item -> hasAmount(name, item));
    } else if (value instanceof Map<?, ?> members) {
      return members.entrySet().stream()
          .anyMatch(member -> hasAmount(member.getKey().toString(), member.getValue()));
    }
    if (!isNumber(value)) {
      return false;
    }
    String[] words = name.split("(?<=[a-z])(?=[A-Z])|[-_.# ]+(?=.)", -1);
    return !NO_AMOUNT.matcher(ColumnNames.folded(words[words.length - 1])).matches();
  }
}
