package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Questions;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a load has done so far, or what a dry run has found: the counts of rows by {@link Standing},
 * and the problems and warnings. A <b>problem</b> makes the load fail, and a <b>note</b> is a
 * warning about how the file relates to earlier ones.
 */
public final class Report {
  private static final int SHOWN_ENTRIES = 5;

  /** So many kinds of problems are kept, and as many of warnings. Further kinds are dropped. */
  private static final int MAX_KINDS = 100;

  /**
   * Is told how a load goes.
   *
   * @param bytesRead gets the count of the file's own bytes, before decompression
   * @param warnings gets each warning that is unlike the earlier ones
   * @param notes gets how the file relates to earlier ones, in texts whose subject is left out
   */
  public record Listener(
      LongConsumer bytesRead, Consumer<Problem> warnings, Consumer<String> notes) {
    public static final Listener NONE = new Listener(_ -> {}, _ -> {}, _ -> {});
  }

  /** Problems that differ only in their line and value. */
  private static final class Alike {
    Problem first;
    long count;

    Alike(Problem first) {
      this.first = first;
    }

    JsonObject json(Problem shown) {
      return JsonText.merged(shown.json(), JsonText.object("count", count));
    }
  }

  final Listener listener;

  /** Whether the user does not get to see it. */
  boolean isTrial;

  /** For how many columns it tells the totals. */
  int maxTotals = 3;

  /** How many entries of earlier files it voids. */
  long superseded;

  /** How many missing rows it voids. */
  long missingVoided;

  /** The stream's totals before and after the load; null if they are not known. */
  @Nullable List<JsonObject> totals;

  /** The options that would give the rows ids; null if it has none to propose. */
  @Nullable JsonObject proposedIds;

  private final Map<String, Alike> problems = new LinkedHashMap<>();
  private final Map<String, Alike> warnings = new LinkedHashMap<>();
  private final List<JsonObject> entries = new ArrayList<>();
  private final ColumnKinds columns = new ColumnKinds();
  private final Map<Standing, Long> counts = new EnumMap<>(Standing.class);
  private LoadOptions options = LoadOptions.NONE;
  private boolean dryRun;
  private String format = "";
  private long rows;
  private long missing;
  private List<JsonObject> missingRows = List.of();

  /**
   * False if some rows could not be compared with the stream, so that they may count as new
   * wrongly.
   */
  private boolean compared = true;

  private @Nullable String source;
  private @Nullable String load;
  private @Nullable String lastPlace;

  public Report(Listener listener) {
    this.listener = listener;
  }

  static Report trial() {
    Report trial = new Report(Listener.NONE);
    trial.isTrial = true;
    return trial;
  }

  void begin(Input input, boolean dryRun) {
    this.options = input.options();
    this.format = input.formatName();
    this.dryRun = dryRun;
  }

  void read(Line line) {
    rows++;
    if (dryRun) {
      columns.add(line);
      if (entries.size() < SHOWN_ENTRIES) {
        // A string keeps the spelling of numbers.
        boolean text = line.value() == null;
        String content = text ? line.text() : line.payload().substring("\"json\":".length());
        entries.add(
            JsonText.object(
                "line",
                line.number(),
                "id",
                line.id(),
                "key",
                line.key(),
                text ? "text" : "json",
                content));
      }
    }
  }

  /**
   * Counts a row, and reports what the user must know about it. Returns the standing under which it
   * was counted, which tells the effect: a voided row that is restored counts as new, for example.
   *
   * @param corrects whether the row is stored as a correction
   */
  Standing count(Row row, boolean corrects) {
    Standing counted =
        switch (row.standing) {
          case UNCERTAIN, UNDONE -> Standing.NEW;
          case CORRECTED -> corrects ? Standing.CHANGED : Standing.KNOWN;
          case VOIDED, ERASED -> corrects ? Standing.NEW : row.standing;
          default -> row.standing;
        };
    counts.merge(counted, 1L, Long::sum);
    // A person has corrected the entry, and the row still equals what was loaded before that.
    if (row.unchangedSinceLoad) {
      warning(
          Problem.at(
              row.line.place(),
              "its entry has been corrected since. The correction stays, because the exporter has not changed this row"));
    } else if (row.correctedByHand && corrects) {
      warning(
          Problem.at(
              row.line.place(),
              "somebody had corrected its entry, and this row takes the place of that correction, because the exporter has changed the row too"));
    } else if (row.standing == Standing.CORRECTED && !corrects) {
      warning(
          Problem.at(
              row.line.place(),
              "its entry has been corrected since, and stays so"
                  + (options.hasIds() ? ". To put this row in its place, add --replace" : "")));
    } else if (counted.isRemoved()
        && !(row.doubt.isEmpty() ? options.has(Option.REMOVED_ROWS) : options.skipsUnclearRows())) {
      Problem problem = row.removed();
      // A script that repeats a finished load must not begin to fail because of an erasure.
      if (row.wasAppended()) {
        warning(problem);
      } else {
        problem(problem);
      }
    }
    return counted;
  }

  void missing(long count, List<JsonObject> examples) {
    missing = count;
    missingRows = examples;
  }

  void known(long count) {
    counts.merge(Standing.KNOWN, count, Long::sum);
  }

  void problem(Problem problem) {
    var _ = add(problems, problem);
  }

  void warning(Problem warning) {
    if (add(warnings, warning)) {
      listener.warnings.accept(warning);
    }
  }

  void note(String text) {
    note(text, UnaryOperator.identity());
  }

  /** {@code choices} adds the answers to the note's warning. */
  void note(String text, UnaryOperator<Problem> choices) {
    if (add(warnings, choices.apply(Problem.of("the file " + text)))) {
      listener.notes.accept(text);
    }
  }

  /** Returns whether it is the first of its kind. */
  private static boolean add(Map<String, Alike> all, Problem problem) {
    Alike alike = all.get(problem.kind());
    if (alike == null && all.size() < MAX_KINDS) {
      alike = new Alike(problem);
      all.put(problem.kind(), alike);
    } else if (alike != null && alike.count < Problem.MAX_ROWS) {
      alike.first = alike.first.showing(problem.rows());
    }
    return alike != null && ++alike.count == 1;
  }

  void notCompared() {
    compared = false;
  }

  void reached(String place) {
    lastPlace = place;
  }

  void identify(String source, @Nullable String load) {
    this.source = source;
    this.load = load;
  }

  /** The last line that the node has acknowledged; null if there is none. */
  public @Nullable String lastPlace() {
    return lastPlace;
  }

  /** Whether a load would fail, or has left out rows without being told to. */
  public boolean hasProblems() {
    return !problems.isEmpty();
  }

  List<Problem> problems() {
    return problems.values().stream().map(alike -> alike.first).toList();
  }

  /** Lists the problem, or puts it in the place of the one of its kind. */
  void restate(Problem problem) {
    Alike alike = problems.get(problem.kind());
    if (alike == null) {
      problem(problem);
    } else {
      alike.first = problem;
    }
  }

  /** Takes over the problems of a trial, and refuses the load if it then has any. */
  void requireNoProblemsWith(Report trial) {
    problems.putAll(trial.problems);
    if (hasProblems()) {
      throw LoadException.refusal(problems().getFirst());
    }
  }

  boolean isEmpty() {
    return rows == 0;
  }

  long count(Standing standing) {
    return counts.getOrDefault(standing, 0L);
  }

  /** Only a dry run has entries and columns. Each problem and warning has a count of its like. */
  public JsonObject json() {
    return JsonText.object(
        "format",
        format,
        "rows",
        rows,
        "entries",
        entries,
        "columns",
        columns.json(),
        "problems",
        Questions.grouped(problems()).stream()
            .map(problem -> Objects.requireNonNull(problems.get(problem.kind())).json(problem))
            .toList(),
        "warnings",
        warnings.values().stream().map(alike -> alike.json(alike.first)).toList(),
        "new",
        count(Standing.NEW),
        "known",
        count(Standing.KNOWN),
        "changed",
        count(Standing.CHANGED),
        "repeated",
        count(Standing.REPEATED),
        "erased",
        count(Standing.ERASED),
        "voided",
        count(Standing.VOIDED),
        "superseded",
        superseded + missingVoided,
        "missing",
        missing,
        "missingRows",
        missingRows,
        "totals",
        totals,
        "proposedIds",
        problems().stream().allMatch(problem -> problem.code() != null) ? proposedIds : null,
        "compared",
        compared,
        "source",
        source,
        "load",
        load);
  }
}
