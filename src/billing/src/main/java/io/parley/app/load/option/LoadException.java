package io.parley.app.load.option;

import java.util.List;
import java.util.stream.Collectors;

/** A load cannot go on with this file and these options. */
public class LoadException extends RuntimeException {
  private final transient List<Problem> problems;
  private final boolean refusal;

  public LoadException(String message) {
    this(Problem.of(message));
  }

  public LoadException(Problem problem) {
    this(List.of(problem), false);
  }

  LoadException(List<Problem> problems, boolean refusal) {
    super(
        Questions.grouped(problems).stream()
            .map(Problem::message)
            .collect(Collectors.joining("; ")));
    this.problems = List.copyOf(problems);
    this.refusal = refusal;
  }

  /** The file is in order, but does not fit what the stream has. */
  public static LoadException refusal(Problem problem) {
    return new LoadException(List.of(problem), true);
  }

  public List<Problem> problems() {
    return problems;
  }

  /** Whether it is a {@link #refusal}. */
  public boolean isRefusal() {
    return refusal;
  }
}
