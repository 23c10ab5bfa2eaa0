package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The questions that the facts of an {@link Overlap} raise. A load stores nothing while it has one.
 *
 * @param gap why the stream may have rows that were not compared; null if all that matter were
 */
record Doubts(FileRows file, Overlap overlap, LoadOptions options, @Nullable String gap) {
  private static final String NOTHING = " Nothing was appended";

  /** The question about the stored rows that the load would void or replace; or null. */
  @Nullable Problem ofLosses(boolean voids) {
    boolean findsMissing = !file.time.isEmpty() || options.has(Option.ID_FIELD);
    if (voids && (gap != null || !findsMissing || !file.isWhole() || overlap.missing.isLossy())) {
      return Problem.question(
          "missing-unknown",
          "",
          "nothing was changed, because "
              + (gap != null
                  ? "the missing rows cannot be found in the stream: " + gap
                  : "only a complete file with a column of dates tells which rows are missing"),
          "Leave out --missing void");
    }
    Set<String> lacked = new LinkedHashSet<>(overlap.lackedColumns);
    lacked.addAll(options.replaces() ? overlap.partners.lackedColumns : Set.of());
    lacked.addAll(voids ? overlap.missing.lackedColumns : Set.of());
    if (options.has(Option.FORCE)) {
      return null;
    }
    if (!lacked.isEmpty() && file.size() > 0) {
      return Problem.question(
              "columns-lacking",
              "",
              "nothing was changed, because the file lacks the %s of the rows that it replaces, so totals that read it would lose them. If a column has another name now, give it its old name in the file"
                  .formatted(Plural.columns(lacked)),
              "To replace them anyway, add --force")
          .or("Replace the rows anyway", Option.FORCE, true);
    }
    return options.has(Option.REPLACE) && !options.supersedes() && overlap.partners.hasOtherKey
        ? Problem.question(
                "rows-of-other-key",
                "",
                "its rows would replace entries of another key, which is no part of an id. If both are to count, give each key its own stream."
                    + NOTHING,
                "To replace them, add --force")
            .or("Replace the rows anyway", Option.FORCE, true)
        : null;
  }

  /** The question if rows that are to be other events would be skipped for their ids; or null. */
  @Nullable Problem ofRowIds() {
    Stored other = overlap.inseparable;
    return other == null
        ? null
        : Problem.question(
                "overlap-unclear",
                "",
                "a row equals one of %s, and row ids would count both as one event.%s"
                    .formatted(other.history().path(), NOTHING),
                "To count both, give --id-field '' in place of --row-ids. To count one, give --overlap same")
            .or("Count both, without row ids", JsonText.object("idField", "", "rowIds", false))
            .or("They are the same events, and count once", Option.OVERLAP, "same");
  }

  /** The most urgent question about rows that may count twice, or be outdated; or null. */
  @Nullable Problem ofRows(boolean lacksRows) {
    boolean answered = options.has(Option.OVERLAP, Option.MISSING);
    IdColumns.Proposal ids = overlap.changedBy;
    if (gap != null && !answered) {
      return Problem.question(
              "not-compared",
              "",
              "the file cannot be compared with all of the stream, because %s. A row that the stream already has would count twice.%s"
                  .formatted(gap, NOTHING),
              "If it has no such row, add --overlap separate. To skip those that are found, and store all others, add --overlap same")
          .or("All its rows are new", Option.OVERLAP, "separate")
          .or("Skip the rows that are found, and store the others", Option.OVERLAP, "same");
    }
    if (ids != null) {
      return changed(ids, overlap.changed, NOTHING);
    }
    if (lacksRows && !options.has(Option.MISSING)) {
      return missing(!answered && !overlap.equal.isEmpty());
    }
    // Chance explains neither an equal number, nor a match without exception at several times.
    boolean evident =
        file.isIdentified()
            || (overlap.missing.size() == 0
                && overlap.equalTime.getMin() < overlap.equalTime.getMax());
    if (!answered && !overlap.equal.isEmpty() && !evident) {
      return equal();
    }
    Stored other = overlap.otherShape;
    if (!answered && other != null && overlap.equal.isEmpty() && !file.isIdentified()) {
      return Problem.question(
              "columns-changed",
              "",
              "the file has more or fewer columns than %s, so a row that both have cannot be recognised, and would count twice.%s"
                  .formatted(other.history().path(), NOTHING),
              "Name a new column with --leave-out. If the file replaces that one, add --supersede %s. If all its rows are new, add --overlap separate"
                  .formatted(JsonText.quote(other.alias())))
          .or("It replaces the earlier file", Option.SUPERSEDE, other.alias())
          .or("All its rows are new", Option.OVERLAP, "separate")
          .showing(overlap.inserted.shown);
    }
    return overlap.moved.question;
  }

  /** The question about the rows that the load would leave out, if it cannot; or null. */
  @Nullable Problem ofSkippedRows() {
    if (overlap.suspects.size() > overlap.removed) {
      return Problem.question(
              "rows-erased",
              overlap.suspects.first,
              "the stream has %s erased or voided, and this file has %s that may bring them back.%s. Delete the rows that must stay out from the file"
                  .formatted(
                      Plural.entries(overlap.removed),
                      Plural.rows(overlap.suspects.size()),
                      NOTHING),
              "Then add --removed-rows restore")
          .or("The file has no row that must stay out", Option.REMOVED_ROWS, "restore")
          .showing(overlap.suspects.shown);
    }
    // The record of a load lists each range of consecutive rows that it has skipped.
    long ranges =
        Stream.of(overlap.equal.numbers, overlap.voided, overlap.suspects.numbers)
            .mapToLong(rows -> rows.stream().filter(row -> !rows.get(row - 1)).count())
            .sum();
    return ranges > SkippedRows.MAX_RANGES
        ? Problem.question(
            "overlap-scattered",
            "",
            "the rows that the stream already has lie between too many new ones."
                + NOTHING
                + ". Sort the file by time",
            "If it replaces an earlier file, name that with --supersede")
        : null;
  }

  static Problem changed(IdColumns.Proposal ids, RowSet rows, String outcome) {
    String columns = String.join(",", ids.columns());
    return Problem.question(
            "rows-changed",
            rows.first,
            "the stream has a row with the same %s and other values, and the file has %s of that kind. Does it correct them?%s"
                .formatted(JsonText.shown(columns), Plural.rows(rows.size()), outcome),
            "If it does, add --id-field %s%s --replace. If that does not identify a row, add --id-field ''"
                .formatted(JsonText.quote(columns), ids.numbered() ? " --row-ids" : ""))
        .settledBy(Option.REPLACE)
        .or("It corrects them: %s identifies a row".formatted(columns), ids.options())
        .or("%s does not identify a row".formatted(columns), Option.ID_FIELD, "")
        .showing(rows.shown);
  }

  private Problem missing(boolean withEqual) {
    String same = withEqual ? "--overlap same " : "";
    String overlaps = withEqual ? "same" : null;
    Problem question =
        Problem.question(
                "rows-missing",
                "",
                "in the time that it covers, this file lacks %s of %s. Were they deleted or changed since?%s"
                    .formatted(
                        Plural.rows(overlap.missing.size()), overlap.missing.holders(), NOTHING),
                "If they were, add %s--missing void. If they still count, as when the file is filtered or another shop's, add %s--missing keep%s"
                    .formatted(
                        same,
                        same,
                        withEqual
                            ? ". If its equal rows are other events too, add --overlap separate"
                            : ""))
            .settledBy(Option.MISSING)
            .or(
                "Void the rows that the file lacks",
                JsonText.object("overlap", overlaps, "missing", "void"))
            .or(
                "Keep the rows that the file lacks",
                JsonText.object("overlap", overlaps, "missing", "keep"))
            .showing(overlap.missing.shown)
            .showing(overlap.inserted.shown);
    return withEqual
        ? question.or("All its rows are other events, and count too", Option.OVERLAP, "separate")
        : question;
  }

  private Problem equal() {
    Stored provider = overlap.providers.values().stream().findFirst().orElse(null);
    // Without times, nothing tells which stored rows the file lacks, so only the user can.
    boolean mayReplace = provider != null && file.time.isEmpty() && !options.supersedes();
    Problem question =
        Problem.question(
                "overlap-unclear",
                overlap.equal.first,
                "the stream already has %s of this file%s. Are these the same events?%s"
                    .formatted(
                        Plural.rows(overlap.equal.size()),
                        provider == null ? "" : ", from " + provider.history().path(),
                        NOTHING),
                "If they are, add --overlap same. If they only look the same, add --overlap separate"
                    + (mayReplace
                        ? ". If the file replaces that one, name it with --supersede"
                        : ""))
            .or("They are the same events, and count once", Option.OVERLAP, "same")
            .or("They are other events, and count too", Option.OVERLAP, "separate")
            .showing(overlap.equal.shown);
    return mayReplace && provider != null
        ? question.or("The file replaces the earlier one", Option.SUPERSEDE, provider.alias())
        : question;
  }
}
