package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Questions;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads past a file's faults, so that one message names all columns that need a format. */
final class LaterQuestions {
  private LaterQuestions() {}

  static BadLineException with(BadLineException first, Input input) throws IOException {
    Map<String, Problem> questions = new LinkedHashMap<>();
    first.problems().forEach(problem -> questions.put(problem.kind(), problem));
    input.rewind(Input.Listener.NONE, false);
    for (boolean more = true; more; ) {
      try {
        more = input.next() != null;
      } catch (LoadException e) {
        e.problems().stream()
            .filter(Questions::asksFormat)
            .forEach(problem -> questions.putIfAbsent(problem.kind(), problem));
        more = e instanceof BadLineException bad && bad.isSkippable();
      }
    }
    return new BadLineException(Questions.grouped(List.copyOf(questions.values())));
  }
}
