package io.parley.cli.statement;

import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What recomputing has shown about one statement, in sentences. */
final class Findings {
  private final List<String> differences = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private boolean lags;
  private boolean unsigned;

  /** The statement contradicts the logs or itself. */
  void differs(String sentence) {
    differences.add(sentence);
  }

  /** Something can be neither confirmed nor refuted. */
  void unchecked(String sentence) {
    unchecked.add(sentence);
  }

  /** The same, because the source does not have something yet. */
  void lags(String sentence) {
    unchecked.add(sentence);
    lags = true;
  }

  boolean isLagging() {
    return lags;
  }

  /** An entry lacks the site's signature that the user requires. */
  void lacksSignatures() {
    unsigned = true;
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  boolean hasDifferences() {
    return !differences.isEmpty();
  }

  /**
   * Prints a verdict, and the sentences below it.
   *
   * @param extent how much was recomputed
   */
  Exit print(Terminal terminal, String statement, String extent) {
    Exit exit = (hasDifferences() || unsigned) ? Exit.FAILED : lags ? Exit.BEHIND : Exit.OK;
    if (hasDifferences()) {
      terminal.print("FAILED %s: it differs from the log".formatted(statement));
    } else if (unsigned) {
      terminal.print(
          "FAILED %s: a site's signature is required, but is not proved for all entries"
              .formatted(statement));
    } else if (unchecked.isEmpty()) {
      terminal.print("ok %s: %s; every line and the summary match".formatted(statement, extent));
    } else {
      terminal.print(
          "%s %s: %s; nothing contradicts it, but it is not fully proved"
              .formatted(lags ? "INCOMPLETE" : "PARTLY CHECKED", statement, extent));
    }
    Stream.of(differences, unchecked, notes)
        .flatMap(List::stream)
        .forEach(sentence -> terminal.print("  " + sentence));
    return exit;
  }
}
