package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.BadLineException;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.read.LineFormat;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares a file with the {@link Bookmark}s of some files that were appended, the
 * <b>candidates</b>. It tells whether the file continues one, is a shorter copy of one, or looks
 * like a changed version of one. The constructor reads the file once, up to the length of the
 * longest candidate.
 */
final class Comparison {
  static final String LINE_DIFFERS = "a line differs";
  static final String OPTION_DIFFERS = "it has the same rows, and a key or an option differs";

  private final Collection<Stored> candidates;

  /**
   * A file that shares so many first lines with another is taken for a version of it. One record of
   * a table without ids is enough, because two tables hardly share one.
   */
  private final int sharedLinesOfVersion;

  /** The file's bookmark at the length of each candidate. */
  private final Map<Long, Bookmark> positions = new HashMap<>();

  /** The position up to which the file was read. */
  private Bookmark read = Bookmark.START;

  private @Nullable Stored continued;
  private @Nullable BadLineException badLine;

  /**
   * Whether the file ended while a candidate was at least as long, so that all of it was compared.
   */
  private boolean ended;

  Comparison(Input input, Collection<Stored> candidates) throws IOException {
    LineFormat format = input.format();
    this.candidates = candidates;
    this.sharedLinesOfVersion = !format.isTable() || input.options().hasIds() ? Bookmark.HEAD : 1;
    TreeMap<Long, List<Stored>> byLength =
        candidates.stream()
            .collect(
                Collectors.groupingBy(
                    stored -> stored.bookmark().lines(), TreeMap::new, Collectors.toList()));
    input.rewind();
    try {
      while (!ended && byLength.ceilingKey(read.lines()) != null) {
        Line line = input.next();
        ended =
            line == null
                || !compare(
                    line, byLength.getOrDefault(read.lines() + 1, List.of()), input, format);
      }
    } catch (BadLineException e) {
      badLine = e;
    }
  }

  /**
   * Moves on by one line, and notes a candidate that ends with it. Returns false, and does not
   * move, if the line is the unfinished end of a growing file and no candidate ends with it.
   */
  private boolean compare(Line line, List<Stored> endingHere, Input input, LineFormat format) {
    Bookmark next = read.after(line);
    Optional<Stored> match =
        endingHere.stream()
            .filter(stored -> stored.bookmark().hash().equals(next.hash()))
            .findFirst();
    // A candidate may have ended in the middle of this line. That does not count in the first line,
    // where no earlier line confirms that it is the same file.
    if (match.isEmpty() && read.lines() > 0) {
      match =
          endingHere.stream()
              .filter(stored -> stored.bookmark().endsWithin(read, line, format))
              .findFirst();
    }
    if (match.isPresent()) {
      continued = match.get();
    } else if (line.open() && input.isGrowing()) {
      return false;
    }
    read = next;
    if (!endingHere.isEmpty()) {
      positions.put(read.lines(), read);
    }
    return true;
  }

  /** The lines that were compared. */
  long lines() {
    return read.lines();
  }

  /** The longest candidate with which the file begins. */
  Optional<Stored> continued() {
    return Optional.ofNullable(continued);
  }

  /** Whether the file is as long as the candidate that it continues. */
  boolean isUnchanged() {
    return ended && continued != null && continued.bookmark().lines() == read.lines();
  }

  /** A candidate that begins with the whole file. */
  Optional<Stored> including() {
    return ended ? find(bookmark -> bookmark.includes(read)) : Optional.empty();
  }

  /** A longer candidate whose marks fit the file, but leave its last lines open to doubt. */
  Optional<Stored> possiblyIncluding() {
    return ended && read.lines() > Bookmark.HEAD
        ? find(bookmark -> bookmark.mayInclude(read))
        : Optional.empty();
  }

  /**
   * Throws the fault of a bad line that ended the comparison while a candidate could still match.
   */
  void requireComplete() {
    if (badLine != null
        && find(bookmark ->
                bookmark.mayInclude(read)
                    || (bookmark.marks().isEmpty() && bookmark.lines() > read.lines()))
            .isPresent()) {
      throw badLine;
    }
  }

  /**
   * Tells why the file looks like a changed version of a candidate, if it does. If the lines have
   * the same text, only an option can have changed their hashes. A candidate without marks has no
   * stored checksum of its text, and so cannot show that.
   */
  Optional<String> changeOf(Bookmark stored) {
    Bookmark same = positions.get(stored.lines());
    if (same != null && !stored.marks().isEmpty() && same.text() == stored.text()) {
      return Optional.of(OPTION_DIFFERS);
    }
    // The first line and the candidate's last line are the same, so a line between them has
    // changed.
    boolean sameEnds =
        same != null
            && stored.lines() > 2
            && stored.sharesFirst(1, read)
            && same.last() == stored.last();
    return sameEnds || stored.sharesFirst(sharedLinesOfVersion, read)
        ? Optional.of(LINE_DIFFERS)
        : Optional.empty();
  }

  private Optional<Stored> find(Predicate<Bookmark> test) {
    return candidates.stream().filter(stored -> test.test(stored.bookmark())).findFirst();
  }
}
