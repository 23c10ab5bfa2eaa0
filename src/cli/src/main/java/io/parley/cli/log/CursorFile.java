package io.parley.cli.log;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The file in which {@code parley tail} saves its cursor, and the {@link Selection} for which that
 * is valid. The selection is in a second file, because scripts expect only the cursor in the first.
 */
final class CursorFile {
  static final String BEGINNING = CursorText.encode(VersionVector.EMPTY);

  private final Path file;
  private final Path filterFile;
  private final Terminal terminal;
  private @Nullable String cursor;
  private @Nullable Selection selection;

  CursorFile(Path file, Terminal terminal) {
    this.file = file;
    this.filterFile = Path.of(file + ".filter");
    this.terminal = terminal;
    if (Files.exists(file)) {
      cursor = UserFiles.parse(file, String::strip);
      try {
        selection = Files.exists(filterFile) ? UserFiles.parse(filterFile, Selection::parse) : null;
      } catch (DateTimeException e) {
        throw CommandException.file(filterFile, e);
      }
    }
  }

  /** Null if none is saved. */
  @Nullable String cursor() {
    return cursor;
  }

  /**
   * The selection with which to go on. Only the first run decides the start time, since a later one
   * would exclude entries that are not delivered yet.
   *
   * @param after the cursor that replaces the saved one, if any
   */
  Selection resume(Selection requested, @Nullable String after) {
    if (cursor == null) {
      return requested;
    }
    if (after != null && !after.equals(cursor)) {
      terminal.error("warning: --after replaces the cursor in %s, %s".formatted(file, cursor));
    }
    if (selection == null) {
      // Without the second file, the first run's start time is unknown, so no time may exclude
      // anything.
      return requested.since(null);
    }
    // A cursor at the beginning has skipped nothing, and one from --after is the user's own choice.
    if (after == null && !cursor.equals(BEGINNING)) {
      requireValidFor(selection, requested);
    }
    Instant begin = selection.from();
    if (begin != null && requested.from() != null && requested.from().isBefore(begin)) {
      terminal.error(
          "warning: the cursor in %s began at %s; for earlier entries, use another file"
              .formatted(file, begin));
    }
    return requested.since(begin);
  }

  private void requireValidFor(Selection saved, Selection requested) {
    if (!saved.hasFilterOf(requested)) {
      throw CommandException.usage(
          "%s is the cursor for %s, and would skip entries for %s. Use one file for each filter"
              .formatted(file, saved.describeFilter(), requested.describeFilter()));
    }
    if (!saved.user().equals(requested.user())) {
      terminal.error(
          "warning: another user saved %s, and it has passed any entries that they could not read. To read those, use another cursor file"
              .formatted(file));
    }
  }

  void save(String next, Selection used) {
    if (!used.equals(selection)) {
      UserFiles.replace(filterFile, used.json() + "\n");
      selection = used;
    }
    if (!next.equals(cursor)) {
      UserFiles.replace(file, next + "\n");
      cursor = next;
    }
  }
}
