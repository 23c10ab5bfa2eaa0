package io.parley.cli.statement;

import io.parley.app.view.rows.Bytes;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What recomputing has shown about one statement, in sentences. */
final class Findings {
  /** Sentences that are printed together. There may be one for each key. */
  final class Differences {
    private final ExternalSort.Section sentences = sort.new Section();

    void add(String sentence) {
      sentences.add(new byte[0], size(), new Bytes.Writer().text(sentence));
    }

    long size() {
      return sentences.size();
    }

    void withdraw() {
      differences.remove(this);
    }
  }

  private final ExternalSort sort;
  private final List<Differences> differences = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private final List<String> unproved = new ArrayList<>();
  private boolean lags;
  private boolean unsigned;

  Findings(ExternalSort sort) {
    this.sort = sort;
  }

  /** Reserves the next place in the output. */
  Differences reserve() {
    Differences next = new Differences();
    differences.add(next);
    return next;
  }

  /** The statement contradicts the logs or itself. */
  void differs(String sentence) {
    reserve().add(sentence);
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

  /** Adds what the manifests of sites show. */
  void add(Discrepancy.Level level, String sentence) {
    List<String> sentences =
        switch (level) {
          case FAILED -> leftOut;
          case UNPROVED -> unproved;
          case PARTLY -> unchecked;
          case NOTE -> notes;
        };
    sentences.add(sentence);
  }

  void note(String sentence) {
    notes.add(sentence);
  }

  boolean hasDifferences() {
    return differences.stream().anyMatch(some -> some.size() > 0);
  }

  /**
   * Prints a verdict, and the sentences below it.
   *
   * @param extent how much was recomputed
   */
  Exit print(Terminal terminal, String statement, String extent) {
    boolean doubtful = !unproved.isEmpty() && !lags;
    Exit exit =
        (hasDifferences() || unsigned || !leftOut.isEmpty() || doubtful)
            ? Exit.FAILED
            : lags ? Exit.BEHIND : Exit.OK;
    if (hasDifferences()) {
      terminal.print("FAILED %s: it differs from the log".formatted(statement));
    } else if (!leftOut.isEmpty()) {
      terminal.print(
          "FAILED %s: the period leaves out what a site has signed".formatted(statement));
    } else if (unsigned) {
      terminal.print(
          "FAILED %s: a site's signature is required, but is not proved for all entries"
              .formatted(statement));
    } else if (doubtful) {
      terminal.print(
          "NOT PROVED %s: %s, but it is not proved that nothing was left out"
              .formatted(statement, extent));
    } else if (unchecked.isEmpty()) {
      terminal.print("ok %s: %s; every line and the summary match".formatted(statement, extent));
    } else {
      terminal.print(
          "%s %s: %s; nothing contradicts it, but it is not fully proved"
              .formatted(lags ? "INCOMPLETE" : "PARTLY CHECKED", statement, extent));
    }
    for (Differences some : differences) {
      some.sentences.forEachGroup("", all -> all.forEach(in -> terminal.print("  " + in.name())));
    }
    Stream.of(leftOut, unproved, unchecked, notes)
        .flatMap(List::stream)
        .forEach(sentence -> terminal.print("  " + sentence));
    return exit;
  }
}
