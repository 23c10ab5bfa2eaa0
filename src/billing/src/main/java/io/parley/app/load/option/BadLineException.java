package io.parley.app.load.option;

import java.util.List;

/** A line or an element of the input cannot become an entry. */
public class BadLineException extends LoadException {
  private boolean skippable;

  /** A place is a text such as "line 3". */
  public BadLineException(String place, String reason) {
    this(Problem.at(place, reason));
  }

  public BadLineException(Problem problem) {
    this(List.of(problem));
  }

  public BadLineException(List<Problem> problems) {
    super(problems, false);
  }

  /** {@code refusal} says whether it is reported as a {@link LoadException#refusal}. */
  public BadLineException(Problem problem, boolean refusal) {
    super(List.of(problem), refusal);
  }

  /** Notes that the reader has found the line's end, so that a dry run can read on. */
  public BadLineException skippable() {
    skippable = true;
    return this;
  }

  public boolean isSkippable() {
    return skippable;
  }
}
