package io.parley.cli.statement;

import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * All entries of one {@link ViewRow#event} in the view's streams: the copies of an event that was
 * appended more than once, and its corrections. All lists are empty for a row that has neither
 * another copy nor a correction.
 *
 * @param present those with an identity and a body
 * @param gone those without a body, whose readings are empty. Corrections are among them
 * @param corrections with or without a body
 */
@NullMarked
record Copies(List<ViewRow> present, List<ViewRow> gone, List<ViewRow> corrections) {
  static final Copies NONE = new Copies(List.of(), List.of(), List.of());

  /** Sorts the rows that {@link Revision#apply} has returned into copies and corrections. */
  static Copies of(List<ViewRow> revised, List<ViewRow> gone) {
    return new Copies(
        revised.stream().filter(row -> row.identity() != null).toList(),
        gone,
        revised.stream().filter(row -> row.correction() != null).toList());
  }

  /** Whether the event itself, or a copy of it, has no body. */
  boolean lacksOriginal() {
    return gone.stream().anyMatch(row -> row.correction() == null);
  }
}
