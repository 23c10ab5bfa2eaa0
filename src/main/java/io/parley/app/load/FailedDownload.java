package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the remains of a failed download from superseding a file. Those are readable, so only a
 * comparison with the earlier file shows them: they are a web page, have other columns, or end too
 * early. A restated file may gain columns, and may lose a few columns or rows.
 */
final class FailedDownload {
  private static final int MAX_NAMES = 10_000;

  /** A smaller file may lose most of its rows to an ordinary restatement. */
  private static final int MANY_ROWS = 10;

  private static final Pattern MARKUP =
      Pattern.compile("(?i)\\s*<(!doctype|!--|html|head|body|title|h1|\\?xml|error)\\b");

  /** Matches the names of the members that an API's error response typically has. */
  private static final Pattern ERROR =
      Pattern.compile("(?i)errors?|error.?(code|message|description)|fault|message|detail");

  private final Input input;
  private final Stored earlier;
  private final Bookmarks bookmarks;
  private final Set<String> names = new HashSet<>();
  private Bookmark read = Bookmark.START;

  /** Whether the file begins like HTML or XML. */
  private boolean markup;

  FailedDownload(Input input, Stored earlier, Bookmarks bookmarks) {
    this.input = input;
    this.earlier = earlier;
    this.bookmarks = bookmarks;
  }

  /** Reads the file, which a dry run has found free of faults, and refuses it if it is suspect. */
  void requireUnlikely(Report report) throws IOException {
    if (earlier.bookmark().lines() == 0) {
      return;
    }
    scan();
    String sign = sign();
    if (sign != null) {
      throw LoadException.refusal(
          Problem.of(
                  "nothing was changed, because the file looks like a failed download: %s. Download it again. If it does replace %s, add --force"
                      .formatted(sign, earlier.history().path()))
              .or("Replace the earlier file anyway", Option.FORCE, true));
    }
    if (endsWithinRow()) {
      report.note(
          "has no line break at its end, unlike the earlier one. Check that its last row is whole");
    }
  }

  private void scan() throws IOException {
    input.rewind();
    for (Line line = input.next(); line != null; line = input.next()) {
      if (read.lines() == 0) {
        // The first line of a table has become the names of its columns.
        markup =
            Stream.concat(Stream.of(line.text()), line.fields().keySet().stream())
                .anyMatch(text -> MARKUP.matcher(text.toString()).lookingAt());
      }
      read = read.after(line);
      if (names.size() < MAX_NAMES) {
        line.fields().keySet().forEach(name -> names.add(name.toString()));
      }
    }
  }

  /** Why the file looks like a failed download; null if it does not. */
  private @Nullable String sign() {
    Bookmark old = earlier.bookmark();
    // The user may be loading lines of markup on purpose. That is assumed if the earlier file began
    // with the same line.
    if (markup && !old.sharesFirst(1, read)) {
      return "it is a web page";
    }
    if (hasOtherColumns()) {
      return "it has other columns than the earlier file";
    }
    long lost = old.lines() - read.lines();
    if (lost >= 0 && endsWithinRow()) {
      return "its last row has no line break, and may be cut off";
    }
    // A file is suspect if it has lost more than half of the rows, and many. If it is just the
    // beginning of the earlier file, as a cut-off download is, less is enough: more than half, or
    // many rows that make up a tenth.
    boolean lostMost = lost > read.lines();
    boolean lostMany = lost >= MANY_ROWS;
    boolean isBeginning = old.mayInclude(read);
    if ((lostMost && lostMany)
        || (isBeginning && (lostMost || (lostMany && 10 * lost >= old.lines())))) {
      return "it has only %s, and the earlier file had %s"
          .formatted(Plural.rows(read.lines()), Plural.rows(old.lines()));
    }
    return null;
  }

  private boolean endsWithinRow() {
    return read.open() > 0 && earlier.bookmark().open() == 0;
  }

  /** Whether the file has at most half of the earlier file's columns. */
  private boolean hasOtherColumns() {
    Set<String> own = new HashSet<>();
    Stream.concat(
            names.stream(),
            input.options().list(Option.LEAVE_OUT).stream()
                .flatMap(all -> Stream.of(all.split(","))))
        .forEach(name -> own.add(Load.columnHash(name)));
    List<String> before =
        earlier
            .history()
            .live()
            .map(load -> load.columns)
            .filter(Objects::nonNull)
            .reduce((older, newer) -> newer)
            .orElse(null);
    if (before != null) {
      return !before.isEmpty()
          && 2 * before.stream().filter(own::contains).count() <= before.size();
    }
    // Without a load's own columns, only those of all the stream's tables are known, so stronger
    // signs are needed. A single record that looks like an API's error is suspect if at most half
    // of its names are known. Any other file must be a table without any known column.
    List<String> known = JsonText.texts(bookmarks.recent(), "columns");
    long shared = known.stream().map(Load::columnHash).filter(own::contains).count();
    boolean error = read.lines() == 1 && names.stream().anyMatch(ERROR.asMatchPredicate());
    return error
        ? 2 * shared <= names.size()
        : input.format().isTable() && !known.isEmpty() && shared == 0;
  }
}
