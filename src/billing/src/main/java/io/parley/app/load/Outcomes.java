package io.parley.app.load;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Problem.Choice;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells the totals that each answer to a question would give, by a dry run with that answer. */
record Outcomes(Target target, String stream, Input input) {
  private static final int MAX_QUESTIONS = 3;
  private static final int MAX_TOTALS = 20;

  void addTo(Report report) throws IOException {
    List<Problem> questions =
        report.problems().stream()
            .filter(problem -> problem.code() != null && Planner.canCompare(input))
            .limit(MAX_QUESTIONS)
            .toList();
    for (Problem question : questions) {
      List<Choice> all = new ArrayList<>();
      for (Choice choice : question.choices()) {
        all.add(new Choice(choice.label(), choice.options(), totalsWith(choice.options())));
      }
      report.restate(question.offering(all.stream().map(one -> differing(one, all)).toList()));
    }
  }

  private @Nullable List<JsonObject> totalsWith(JsonObject answer) throws IOException {
    Loader loader = new Loader(target, stream);
    Report report = Report.trial();
    report.maxTotals = MAX_TOTALS;
    try {
      LoadOptions options = loader.columns().complete(input.options().with(answer));
      try (Input other = input.reopen(options)) {
        loader.tryOut(other, report);
      }
      return report.totals;
    } catch (LoadException e) {
      return null;
    }
  }

  /** Keeps the main total, and those that another answer does not give. */
  private static Choice differing(Choice choice, List<Choice> all) {
    List<JsonObject> totals = choice.totals();
    return totals == null
        ? choice
        : new Choice(
            choice.label(),
            choice.options(),
            totals.stream()
                .filter(
                    total ->
                        total.equals(totals.getFirst())
                            || all.stream()
                                .map(Choice::totals)
                                .anyMatch(other -> other != null && !other.contains(total)))
                .toList());
  }
}
