package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;

/**
 * Refuses a file that resembles an earlier one if its rows would count twice. {@link Recognition}
 * finds the earlier file.
 *
 * @param newFile whether the user has said that the file is a new one, or supersedes another
 */
record SimilarFiles(Target target, Input input, LoadOptions options, boolean newFile) {
  /**
   * Refuses a file that looks like an earlier one after an edit, unless ids or options keep its
   * rows from counting twice.
   *
   * @param difference why the file does not continue the earlier one, in words for the message
   */
  void refuseChanged(Stored similar, String difference) {
    boolean sameRows = difference.equals(Comparison.OPTION_DIFFERS);
    // The Plan sorts out changed rows, but cannot give the stored ones another option. It need not
    // do so for the stream's columns, which hold for the stored rows too.
    boolean planned =
        sameRows
            ? Planner.canCompare(input)
                && !options.has(Option.GROWING, Option.KEY)
                && (options.inherits(Option.KEY_FIELD)
                    || options.inherits(Option.ID_FIELD)
                    || options.has(Option.REPLACE))
                && input.format().isTable()
            : options.has(Option.OVERLAP, Option.MISSING);
    if (newFile || planned || sharesIds(similar)) {
      return;
    }
    String start =
        "the file looks like the %s already appended as source \"%s\", but %s. "
            .formatted(Plural.entries(similar.bookmark().lines()), similar.alias(), difference);
    String advice =
        "If it corrects that file, add --supersede %s, or first take that back with --undo"
            .formatted(JsonText.quote(similar.alias()));
    String label = "It replaces the earlier file";
    String way =
        sameRows
            ? "To give its entries the new options, add --reload, or first take it back with --undo"
            : advice;
    boolean canSkipEqualRows = !sameRows && !options.has(Option.TEXT, Option.CLOUDEVENTS);
    String skip = canSkipEqualRows ? ". To add only the rows that are new, add --overlap same" : "";
    Problem question =
        Problem.question(
                "file-changed",
                "",
                start + "Nothing was appended",
                way + ". If it is another file, add --new-file, which appends all of it" + skip)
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
      report.note(
          text
              + ". That source is superseded, so this file changes nothing, and the rows that it lacks still count. To compare it with the stream as a new export, add --new-file --overlap same",
          warning ->
              warning.or(
                  "It is a new export", JsonText.object("newFile", true, "overlap", "same")));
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
