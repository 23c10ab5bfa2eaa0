package io.parley.app.view.formula;

import io.parley.text.internal.Spelling;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The functions that take an ordinary list of arguments. */
final class Functions {
  private static final int ANY_NUMBER = Integer.MAX_VALUE;

  private record Signature(int min, int max, BiFunction<Integer, List<Node>, Node> call) {}

  /** What to write for the functions of spreadsheets and of other databases. */
  private static final Map<String, String> INSTEAD =
      Map.of(
          "concat",
          "write a || b",
          "if",
          "write case when a then b else c end",
          "hour",
          "write extract(hour from a)",
          "month",
          "write extract(month from a)",
          "year",
          "write extract(year from a)",
          "weekday",
          "write extract(isodow from a)",
          "cast",
          "the operator decides the type, so write a + 0 or a || ''",
          "mod",
          "write a % b");

  private static final Map<String, Signature> ALL = new TreeMap<>();

  static {
    add("coalesce", 1, ANY_NUMBER, Choice::coalesce);
    add("nullif", 2, 2, Choice::nullIf);
    add("least", 1, ANY_NUMBER, (at, all) -> Choice.extreme(at, all, -1));
    add("greatest", 1, ANY_NUMBER, (at, all) -> Choice.extreme(at, all, 1));
    add("abs", 1, 1, (at, all) -> Arithmetic.abs(at, all.get(0)));
    add("round", 1, 2, Arithmetic::round);
    add("floor", 1, 1, (at, all) -> Arithmetic.rounded(at, all.get(0), 0, RoundingMode.FLOOR));
    for (String name : List.of("ceil", "ceiling")) {
      add(name, 1, 1, (at, all) -> Arithmetic.rounded(at, all.get(0), 0, RoundingMode.CEILING));
    }
    add(
        "length",
        1,
        1,
        (at, all) ->
            Node.strict(
                Type.NUMBER,
                at,
                Convert.all(all, Type.TEXT),
                values -> BigDecimal.valueOf(TextFunctions.length((String) values[0]))));
    addText("lower", 1, 1, 1, all -> TextFunctions.lower((String) all[0]));
    addText("upper", 1, 1, 1, all -> TextFunctions.upper((String) all[0]));
    addText("trim", 1, 1, 1, all -> TextFunctions.trim((String) all[0]));
    addText("left", 1, 2, 2, all -> TextFunctions.left((String) all[0], (int) all[1]));
    addText("right", 1, 2, 2, all -> TextFunctions.right((String) all[0], (int) all[1]));
    addText(
        "replace",
        3,
        3,
        3,
        all -> TextFunctions.replace((String) all[0], (String) all[1], (String) all[2]));
    addText(
        "split_part",
        2,
        3,
        3,
        all -> TextFunctions.part((String) all[0], (String) all[1], (int) all[2]));
    for (String name : List.of("substr", "substring")) {
      addText(
          name,
          1,
          2,
          3,
          all ->
              TextFunctions.substring(
                  (String) all[0],
                  (int) all[1],
                  all.length == 3 ? (int) all[2] : Integer.MAX_VALUE));
    }
  }

  private Functions() {}

  private static void add(
      String name, int min, int max, BiFunction<Integer, List<Node>, Node> call) {
    ALL.put(name, new Signature(min, max, call));
  }

  /**
   * Adds a function that gives a text, and takes from {@code min} to {@code max} arguments.
   *
   * @param texts how many of its arguments are texts. The rest are whole numbers
   */
  private static void addText(String name, int texts, int min, int max, Node.Operation operation) {
    add(
        name,
        min,
        max,
        (at, all) ->
            Node.strict(
                Type.TEXT,
                at,
                IntStream.range(0, all.size())
                    .mapToObj(
                        i -> i < texts ? Convert.toText(all.get(i)) : Convert.toWhole(all.get(i)))
                    .toList(),
                operation));
  }

  /**
   * Looks a function up before its arguments are parsed, so that a wrong name is the first error.
   */
  static Function<List<Node>, Node> named(Lexer.Token token) {
    String name = Lexer.lowerAscii(token.text());
    Signature signature = ALL.get(name);
    if (signature == null) {
      Set<String> known = new TreeSet<>(ALL.keySet());
      known.addAll(List.of("extract", "sum"));
      throw new FormulaException(
          token.at(),
          "unknown function %s; %s"
              .formatted(token.shown(), INSTEAD.getOrDefault(name, Spelling.hint(name, known))));
    }
    return arguments -> {
      if (arguments.size() < signature.min() || arguments.size() > signature.max()) {
        throw new FormulaException(
            token.at(),
            "the number of arguments of %s is %s, want %s"
                .formatted(
                    name,
                    arguments.size(),
                    signature.min()
                        + (signature.min() == signature.max() ? "" : " or " + signature.max())));
      }
      return signature.call().apply(token.at(), arguments);
    };
  }
}
