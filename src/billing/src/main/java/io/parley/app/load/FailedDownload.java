package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the remains of a failed download from superseding a file. Those are readable, so only a
 * comparison with the earlier file shows them: they are a web page, or end too early. A restated
 * file may lose a few rows.
 */
record FailedDownload(Input input, Stored earlier) {
  /** A smaller file may lose most of its rows to an ordinary restatement. */
  private static final int MANY_ROWS = 10;

  private static final Pattern MARKUP =
      Pattern.compile("(?i)\\s*<(!doctype|!--|html|head|body|title|h1|\\?xml|error)\\b");

  /** Reads the file, which a dry run has found free of faults, and refuses it if it is suspect. */
  void requireUnlikely() throws IOException {
    if (earlier.bookmark().lines() == 0) {
      return;
    }
    String sign = sign();
    if (sign != null) {
      throw LoadException.refusal(
          Problem.of(
                  "nothing was changed, because the file looks like a failed download: %s. Download it again. If it does replace %s, add --force"
                      .formatted(sign, earlier.history().path()))
              .or("Replace the earlier file anyway", Option.FORCE, true));
    }
  }

  /** Whether the file begins like HTML or XML. */
  private boolean isMarkup() throws IOException {
    input.rewind();
    Line first = input.next();
    // The first line of a table has become the names of its columns.
    return first != null
        && Stream.concat(Stream.of(first.text()), first.fields().keySet().stream())
            .anyMatch(text -> MARKUP.matcher(text.toString()).lookingAt());
  }

  /** Why the file looks like a failed download; null if it does not. */
  private @Nullable String sign() throws IOException {
    Bookmark read = Bookmark.readWhile(input, _ -> true);
    Bookmark old = earlier.bookmark();
    // The user may be loading lines of markup on purpose. That is assumed if the earlier file began
    // with the same line.
    if (isMarkup() && !old.sharesFirst(1, read)) {
      return "it is a web page";
    }
    long lost = old.lines() - read.lines();
    if (read.open() > 0 && old.open() == 0) {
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
}
