package io.parley.app.view.formula;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes formulas with their SQL from the rules in {@code view/formula-grammar.txt}. It writes only
 * the parentheses that are needed, so that each parser's precedence is tested too.
 */
@NullMarked
public final class RandomFormulas {
  /** The computed values that the rules for a payload name. */
  public static final Map<String, String> COMPUTED =
      Map.of("net", "n1 * n2", "label", "replace(name, 'a', '')");

  private static final Pattern OPERAND = Pattern.compile("\\$([A-Za-z])(\\d)");
  private static final Pattern REFERENCE = Pattern.compile("#(\\d)");
  private static final Map<String, String> UNIONS =
      Map.of("N", "Dn", "Q", "DnF", "S", "Ts", "C", "Bc");

  /** Types whose rules are no operands by themselves. */
  private static final String WORDS = "fko";

  /** Keeps formulas within the limit of nodes. */
  private static final int MAX_RULES = 14;

  /** An expression in both languages. */
  public record Pair(String formula, String sql) {}

  private record Rule(String type, int precedence, List<String> formulas, @Nullable String sql) {
    boolean isLeaf() {
      return !OPERAND.matcher(formulas.get(0)).find();
    }
  }

  private final List<Rule> rules = new ArrayList<>();
  private final Random random;
  private final boolean wild;
  private int budget;

  /**
   * @param sections of the file, besides the first
   */
  public RandomFormulas(Random random, String... sections) throws IOException {
    this.random = random;
    this.wild = List.of(sections).contains("wild");
    String section = "";
    for (String line : Files.readAllLines(Path.of("src/test/resources/view/formula-grammar.txt"))) {
      if (line.startsWith("[")) {
        section = line.substring(1, line.length() - 1);
      } else if (line.matches("\\w .*")
          && (section.equals("all") || List.of(sections).contains(section))) {
        String[] texts = line.substring(4).split(" ~ ", 2);
        rules.add(
            new Rule(
                line.substring(0, 1),
                line.charAt(2) - '0',
                List.of(texts[0].split(" ¦ ", -1)),
                texts.length > 1 ? texts[1] : null));
      }
    }
  }

  /** A number, a text or a boolean. */
  public Pair value() {
    return whole(any(List.of("D", "D", "T", "B", "B")));
  }

  public Pair filter() {
    return whole("B");
  }

  private Pair whole(String type) {
    budget = 1 + random.nextInt(MAX_RULES);
    return operand(type, 0, 0);
  }

  private Pair operand(String wanted, int precedence, int depth) {
    boolean stray = wild && !WORDS.contains(wanted) && random.nextInt(40) == 0;
    String types = stray ? "DnFTsBc" : UNIONS.getOrDefault(wanted, wanted);
    List<Rule> fitting = rules.stream().filter(rule -> types.contains(rule.type())).toList();
    boolean ends = budget <= 0 || random.nextInt(6) < depth;
    List<Rule> preferred = fitting.stream().filter(rule -> rule.isLeaf() == ends).toList();
    Rule rule = any(preferred.isEmpty() ? fitting : preferred);
    budget -= rule.isLeaf() ? 0 : 1;

    String template = any(rule.formulas());
    List<Pair> operands =
        OPERAND
            .matcher(template)
            .results()
            .map(one -> operand(one.group(1), Integer.parseInt(one.group(2)), depth + 1))
            .toList();
    String formula = filled(template, operands.stream().map(Pair::formula).iterator());
    String sql =
        rule.sql() == null
            ? filled(template, operands.stream().map(Pair::sql).iterator())
            : REFERENCE
                .matcher(rule.sql())
                .replaceAll(
                    one -> {
                      int number = Integer.parseInt(one.group(1));
                      return Matcher.quoteReplacement(
                          number == 0 ? formula : operands.get(number - 1).sql());
                    });
    return rule.precedence() < precedence
        ? new Pair("(" + formula + ")", "(" + sql + ")")
        : new Pair(formula, sql);
  }

  private static String filled(String template, Iterator<String> operands) {
    return OPERAND.matcher(template).replaceAll(one -> Matcher.quoteReplacement(operands.next()));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
