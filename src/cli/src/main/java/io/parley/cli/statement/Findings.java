package io.parley.cli.statement;

import io.parley.app.view.rows.Bytes;
import io.parley.cli.statement.Finding.Level;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Collects what recomputing has shown about one statement, and prints its verdict. A
 * <b>difference</b> is a contradiction with the logs, and always fails the statement. A {@link
 * Finding} is anything milder, and the worst one that the user has not excused decides the verdict.
 */
final class Findings {
  /**
   * Differences that are printed together. There may be one for each key, so they are kept on disk.
   */
  final class Differences {
    private final ExternalSort.Section sentences = sort.new Section();

    void add(String sentence) {
      // All sentences form one group, and their rank keeps them in the order of adding.
      sentences.add(new byte[0], size(), new Bytes.Writer().text(sentence));
    }

    long size() {
      return sentences.size();
    }

    /** Takes these differences back, because entries that are gone can explain them. */
    void withdraw() {
      differences.remove(this);
    }
  }

  /**
   * Any of these excuses the effects of a missing body. Other findings say why the body is gone.
   */
  private static final List<Cause> ANY_REMOVAL =
      List.of(Cause.ERASED, Cause.EXPIRED, Cause.ERASED_BY_SITE, Cause.ERASED_BY_HQ, Cause.LOST);

  private final ExternalSort sort;
  private final Strictness strictness;
  private final List<Differences> differences = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  /** Whether the source lacks entries that it should get later, so that another try may succeed. */
  private boolean lags;

  Findings(ExternalSort sort, Strictness strictness) {
    this.sort = sort;
    this.strictness = strictness;
  }

  /** Adds an empty group of differences. Groups are printed in the order of these calls. */
  Differences reserve() {
    Differences next = new Differences();
    differences.add(next);
    return next;
  }

  /** Adds a difference: the statement contradicts the logs or itself. */
  void differs(String sentence) {
    reserve().add(sentence);
  }

  /** Adds something that can be neither confirmed nor refuted, because bodies are gone. */
  void unchecked(String sentence) {
    add(new Finding(Level.PARTLY, ANY_REMOVAL, sentence, List.of()));
  }

  /** Adds something that cannot be checked because the source does not have it yet. */
  void lags(String sentence) {
    add(Level.PARTLY, sentence);
    lags = true;
  }

  boolean isLagging() {
    return lags;
  }

  boolean isStrict() {
    return strictness.strict();
  }

  void add(Finding finding) {
    findings.add(finding);
  }

  void add(Level level, String sentence, Cause... causes) {
    add(new Finding(level, List.of(causes), sentence, List.of()));
  }

  /** Adds a doubt in a strict run only. In other runs, the remaining lines say enough. */
  void ifStrict(String sentence, Cause... causes) {
    if (isStrict()) {
      add(Level.DOUBT, sentence, causes);
    }
  }

  void note(String sentence) {
    add(Level.NOTE, sentence);
  }

  boolean hasDifferences() {
    return differences.stream().anyMatch(some -> some.size() > 0);
  }

  private boolean isExcused(Finding finding) {
    return finding.causes().stream().anyMatch(strictness.accepted()::contains);
  }

  /** The level of the worst finding that is not excused. */
  private Level worst() {
    return findings.stream()
        .filter(one -> !isExcused(one))
        .map(Finding::level)
        .min(Comparator.naturalOrder())
        .orElse(Level.NOTE);
  }

  /** Whether a finding that is not excused denies the proof. Levels are ordered from the worst. */
  private boolean isUnproved() {
    return worst().compareTo(isStrict() ? Level.DOUBT : Level.BILLED_AND_GONE) <= 0;
  }

  private boolean hasExcuses() {
    return findings.stream().anyMatch(this::isExcused);
  }

  /**
   * Prints a statement's verdict, and the sentences below it.
   *
   * @param extent how much was recomputed
   */
  Exit print(Terminal terminal, String statement, String extent) {
    Level worst = worst();
    Exit exit = Exit.FAILED;
    String verdict;
    if (hasDifferences()) {
      verdict = "FAILED %s: it differs from the log".formatted(statement);
    } else if (worst == Level.LEFT_OUT) {
      verdict = "FAILED %s: the period leaves out what a site has signed".formatted(statement);
    } else if (worst == Level.UNSIGNED) {
      verdict =
          "FAILED %s: a site's signature is required, but is not proved for all entries"
              .formatted(statement);
    } else if (isUnproved() && !lags) {
      // Scripts that were written for --require-complete expect the code of a failure.
      exit = worst == Level.UNPROVED && !isStrict() ? Exit.FAILED : Exit.UNPROVED;
      verdict =
          "NOT PROVED %s: %s; nothing contradicts it, but the proof is not full"
              .formatted(statement, extent);
    } else if (lags || worst == Level.PARTLY) {
      exit = lags ? Exit.BEHIND : Exit.OK;
      verdict =
          "%s %s: %s; nothing contradicts it, but it is not fully proved"
              .formatted(lags ? "INCOMPLETE" : "PARTLY CHECKED", statement, extent);
    } else {
      exit = Exit.OK;
      verdict =
          hasExcuses()
              ? "ACCEPTED %s: %s; it is proved, except for the causes that you accept"
                  .formatted(statement, extent)
              : "ok %s: %s; every line and the summary match".formatted(statement, extent);
    }
    terminal.print(verdict);
    printSentences(terminal);
    return exit;
  }

  /** Prints doubts that concern no single statement below a heading, unless there are none. */
  Exit printDoubts(Terminal terminal, String heading) {
    if (!findings.isEmpty()) {
      String verdict = isUnproved() ? "NOT PROVED" : hasExcuses() ? "ACCEPTED" : "note:";
      terminal.print(verdict + " " + heading);
      printSentences(terminal);
    }
    return isUnproved() ? Exit.UNPROVED : Exit.OK;
  }

  private void printSentences(Terminal terminal) {
    for (Differences some : differences) {
      some.sentences.forEachGroup("", all -> all.forEach(in -> terminal.print("  " + in.name())));
    }
    findings.sort(Comparator.comparing(Finding::level));
    for (Finding one : findings) {
      terminal.print("  " + one.sentence() + tag(one));
      one.details().forEach(detail -> terminal.print("    " + detail));
    }
  }

  /** Names what {@code --accept} takes for a finding. */
  private String tag(Finding finding) {
    if (!isStrict() || finding.causes().isEmpty()) {
      return "";
    }
    // The list is the same whatever is accepted, so that the reports of two runs can be compared.
    return " [%s: %s%s]"
        .formatted(
            isExcused(finding) ? "accepted" : "cause",
            finding.causes().size() > 1 ? "one of " : "",
            finding.causes().stream().map(Cause::label).collect(Collectors.joining(", ")));
  }
}
