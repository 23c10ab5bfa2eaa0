package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import java.util.regex.Pattern;

/**
 * Warns of a file that resembles an earlier one, or refuses it if its rows would count twice.
 * {@link Recognition} finds the earlier file.
 */
final class SimilarFiles {
  private final Target target;
  private final Input input;
  private final LoadOptions options;
  private final String name;

  /** Whether the user has said that the file is a new one, or supersedes another. */
  private final boolean newFile;

  SimilarFiles(Target target, Input input, boolean newFile) {
    this.target = target;
    this.input = input;
    this.options = input.options();
    this.name = input.fileName();
    this.newFile = newFile;
  }

  /**
   * Refuses a file that looks like an earlier one after an edit, unless ids or options keep its
   * rows from counting twice.
   *
   * @param difference why the file does not continue the earlier one, in words for the message
   * @param longer whether the file has more lines than the earlier one
   */
  void refuseChanged(Stored similar, String difference, boolean longer, Report report) {
    boolean shared = sharesIds(similar);
    // A changed row gets another id from its content, and so would count beside the old one.
    boolean idChanges =
        difference.equals(Comparison.LINE_DIFFERS)
            && History.idRule(options).equals(History.ROW_IDS);
    // With --overlap or --missing, the Plan sorts out the changed rows. That does not help if only
    // an option differs, because the Plan cannot rewrite the stored rows.
    boolean answered =
        options.has(Option.OVERLAP, Option.MISSING)
            && !difference.equals(Comparison.OPTION_DIFFERS);
    if (newFile || answered || (shared && !idChanges)) {
      return;
    }
    String start =
        "the file looks like the %s already appended as source \"%s\", but %s. "
            .formatted(Plural.entries(similar.bookmark().lines()), similar.alias(), difference);
    String advice =
        "If it corrects that file, add --supersede %s, or first take that back with --undo"
            .formatted(JsonText.quote(similar.alias()));
    String label = "It replaces the earlier file";
    // With shared ids, only --row-ids with a changed line comes this far. Its unchanged rows are
    // known by their ids, and a longer file has new rows to store, so it only gets a warning.
    if (shared && longer) {
      report.warning(
          Problem.of(start + "A changed row counts beside its old entry. " + advice)
              .or(label, Option.SUPERSEDE, similar.alias()));
      return;
    }
    boolean sameRows = difference.equals(Comparison.OPTION_DIFFERS);
    String way =
        sameRows
            ? "To give its entries the new options, add --reload, or first take it back with --undo"
            : advice;
    boolean canSkipEqualRows = !sameRows && !options.has(Option.TEXT, Option.CLOUDEVENTS);
    String skip = canSkipEqualRows ? ". To add only the rows that are new, add --overlap same" : "";
    Problem question =
        Problem.of(
                "%sNothing was appended. %s. If it is another file, add --new-file, which appends all of it%s"
                    .formatted(start, way, skip))
            .or(sameRows ? "Replace the earlier load" : label, Option.SUPERSEDE, similar.alias())
            .or("It is another file, and both count", Option.NEW_FILE, true);
    throw new LoadException(
        canSkipEqualRows ? question.or("Add only its new rows", Option.OVERLAP, "same") : question);
  }

  /**
   * Tells the user that the file has only the first {@code lines} lines of a source. An export also
   * looks so if the exporter has deleted its last rows, so {@code --supersede} is offered. That is
   * not done for text and events, or if the source is superseded already.
   */
  void notePrefix(Stored longer, long lines, Report report) {
    String text =
        "is a copy of the beginning of source \"%s\"; if it is a new file that will not grow, add --new-file"
            .formatted(longer.alias());
    if (options.has(Option.TEXT, Option.CLOUDEVENTS)) {
      report.note(text);
      return;
    }
    if (longer.history().successor() != null) {
      JsonObject asNewExport = JsonText.object("newFile", true, "overlap", "same");
      report.note(
          text
              + ". That source is superseded, so this file changes nothing, and the rows that it lacks still count. To compare it with the stream as a new export, add --new-file --overlap same",
          warning -> warning.or("It is a new export", asNewExport, null));
      return;
    }
    report.note(
        "%s. It lacks %s at the end of that source, and voids nothing. If it replaces that file, add --supersede %s"
            .formatted(
                text,
                Plural.rows(longer.bookmark().lines() - lines),
                JsonText.quote(longer.alias())),
        warning -> warning.or("It replaces the earlier file", Option.SUPERSEDE, longer.alias()));
  }

  /** Files of one name in two folders may be those of two shops, which begin alike by chance. */
  void warnOfOtherFile(Stored other, long lines, Report report) {
    String path = other.history().path();
    // This is the end of the other path, as long as this file's name and one separator.
    String folderless = path.substring(Math.max(0, path.length() - name.length() - 1));
    if (!path.equals(input.path())
        && folderless.matches("[/\\\\]" + Pattern.quote(name))
        && !options.hasIds()) {
      report.warning(
          Problem.of(
                  "it begins as %s does, so %s of it count as appended. If the two files have different rows that are only equal, give each a --source of its own; --undo takes this load back"
                      .formatted(path, Plural.rows(lines)))
              .settledBy(Option.SOURCE));
    }
  }

  /**
   * Whether the other file's rows got their ids by the same rule. If its register lacks the rule, a
   * source without sequence numbers shows that its rows had ids.
   */
  boolean sharesIds(Stored other) {
    return other.history().sharesIds(options)
        || (other.history().ids() == null
            && options.replaces()
            && JsonText.number(target.source(other.source()), "highest") == 0);
  }
}
