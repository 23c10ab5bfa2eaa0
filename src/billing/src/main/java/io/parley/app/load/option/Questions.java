package io.parley.app.load.option;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Joins the questions about the formats of several columns into one, if one answer settles them
 * all. A question is a {@link Problem} with choices.
 */
public final class Questions {
  private Questions() {}

  /** Whether it offers formats for one column, beside keeping it as it is. */
  public static boolean asksFormat(Problem problem) {
    return problem.choices().size() > 1
        && problem.choices().stream()
            .anyMatch(
                choice -> JsonText.texts(choice.options(), Option.VERBATIM.member()).size() == 1);
  }

  /**
   * Groups the questions. Each joins the question with the fewest choices that are all valid for it
   * too. A group has the {@link Problem#kind} of that leading question.
   */
  public static List<Problem> grouped(List<Problem> problems) {
    Map<Problem, Set<String>> groups = new LinkedHashMap<>();
    for (Problem problem : problems) {
      Problem leader =
          problems.stream()
              .filter(
                  other ->
                      asksFormat(problem)
                          && asksFormat(other)
                          && answers(problem).containsAll(answers(other)))
              .min(Comparator.comparingInt(other -> other.choices().size()))
              .orElse(problem);
      groups
          .computeIfAbsent(leader, none -> new LinkedHashSet<>())
          .add(String.valueOf(problem.column()));
    }
    return groups.entrySet().stream()
        .map(group -> forAll(group.getKey(), group.getValue()))
        .toList();
  }

  /** A choice without its column. The suffix is empty, or has the pattern of a date. */
  private record Answer(String member, String suffix) {
    static Answer of(Problem problem, Problem.Choice choice) {
      String member = choice.options().keySet().iterator().next();
      String value = JsonText.texts(choice.options(), member).get(0);
      return new Answer(member, value.substring(String.valueOf(problem.column()).length()));
    }
  }

  private static List<Answer> answers(Problem problem) {
    return problem.choices().stream().map(choice -> Answer.of(problem, choice)).toList();
  }

  private static Problem forAll(Problem leader, Set<String> columns) {
    if (columns.size() == 1) {
      return leader;
    }
    List<Problem.Choice> choices = new ArrayList<>();
    for (Problem.Choice choice : leader.choices()) {
      Answer answer = Answer.of(leader, choice);
      List<String> values = columns.stream().map(name -> name + answer.suffix).toList();
      choices.add(new Problem.Choice(choice.label(), JsonText.object(answer.member, values), null));
    }
    // Rewrite each flag in the message for all columns, so that --date 'a=PATTERN' becomes --date
    // 'a,b=PATTERN'. In the replacement, $1 is the flag and $2 the suffix. If a name has a comma,
    // the flag is repeated for each column instead.
    String between = columns.stream().anyMatch(name -> name.contains(",")) ? "$2' $1 '" : ",";
    String names = String.join(between, columns.stream().map(Matcher::quoteReplacement).toList());
    String flag = "(--\\S+) '" + Pattern.quote(String.valueOf(leader.column())) + "(=\\w+|)'";
    String message =
        leader.message().replaceAll(flag, "$1 '" + names + "$2'")
            + ". The answer is for the columns "
            + JsonText.listed(columns.stream());
    return new Problem(
        leader.line(), leader.column(), message, leader.option(), choices, null, null, List.of());
  }
}
