package io.parley.app.product;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setup and its steps as text, with a line for each. Unlike a seed, it keeps its meaning when the
 * {@link Director} changes.
 */
record Script(Setup setup, List<Step> steps) {
  private static final String HEAD =
      "seed %s, nodes %s, shops %s, margin %s, a view %s time and %s grace";
  private static final Pattern HEAD_PATTERN = Pattern.compile(HEAD.replace("%s", "(\\w+)"));

  /** Reads what {@link #toString} gives. */
  static Script parse(String text) {
    Matcher head = HEAD_PATTERN.matcher(text.lines().findFirst().orElse(""));
    if (!head.matches()) {
      throw new IllegalArgumentException("A script must begin with \"" + HEAD + "\":\n" + text);
    }
    List<Step> steps = text.lines().skip(1).map(Step::parse).toList();
    Set<Draw.Kind> kinds = EnumSet.noneOf(Draw.Kind.class);
    if (head.group(4).equals(Setup.LONG_MARGIN)) {
      kinds.add(Draw.Kind.RESTORE);
    }
    return new Script(
        new Setup(
            Long.parseLong(head.group(1)),
            Integer.parseInt(head.group(2)),
            Integer.parseInt(head.group(3)),
            head.group(5).equals("with"),
            head.group(6).equals("with"),
            kinds),
        steps);
  }

  static String head(Setup setup) {
    return HEAD.formatted(
        setup.seed(),
        setup.nodes(),
        setup.shops(),
        setup.margin(),
        setup.hasTime() ? "with" : "without",
        setup.hasGrace() ? "with" : "without");
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(head(setup)), steps.stream().map(Step::toString))
        .collect(Collectors.joining("\n"));
  }
}
