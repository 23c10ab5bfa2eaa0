package io.parley.app.view.index;

import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Tells a copy of a view, such as a sink's table, which entries count and for which entries that
 * has changed. A later copy or correction can change the verdict on an entry that was delivered.
 */
public final class Verdicts {

  /** A moment in the life of one build at this node. */
  public record Bookmark(StatusChanges changes, long position) {}

  private final Build build;

  public Verdicts(ViewReader reader) {
    this.build = reader.build;
  }

  /**
   * Whether a row does not count. A correction without a replacement is no event, and so is not
   * left out.
   */
  public static boolean isLeftOut(ViewRow row) {
    return row.status() != ViewRow.Status.COUNTED && row.status() != ViewRow.Status.CORRECTION;
  }

  /** The definition by which the rows were read. */
  public ViewDefinition definition() {
    return build.view;
  }

  /** How far the log is read. */
  public VersionVector cursor() {
    return build.cursor;
  }

  /** Whether a final statement has read an entry whose event has this time. It costs no query. */
  public boolean isSettled(EntryRef entry, long time) {
    return build.isSettled(entry, build.view.periodAt(time).start());
  }

  /** The periods that have a final statement. It costs no query. */
  public List<Period> settledPeriods() {
    return build.settled.keySet().stream().map(build.view::periodAt).toList();
  }

  /** A number that grows whenever a statement becomes final. It costs no query. */
  public long settledWrites() {
    return build.settled.values().stream().mapToLong(VersionVector.EMPTY::lacks).sum();
  }

  /** Passes on each entry that is {@linkplain #isLeftOut left out}. It decodes no counted row. */
  public void forEachLeftOut(Consumer<EntryRef> action) {
    build.index.read(
        snapshot -> {
          snapshot.forEachUncounted(
              chunk ->
                  build.rows(chunk).stream()
                      .filter(Verdicts::isLeftOut)
                      .map(ViewRow::ref)
                      .forEach(action));
          return true;
        });
  }

  /** Marks the present for {@link #changesSince}. Take it before a read, to miss no change. */
  public Bookmark bookmark() {
    return new Bookmark(build.statusChanges, build.statusChanges.end());
  }

  /**
   * The entries that have begun (true) or ceased (false) to be left out. Empty if there were too
   * many, or the view has been opened again since.
   */
  public Optional<Map<EntryRef, Boolean>> changesSince(Bookmark since) {
    return since.changes.equals(build.statusChanges)
        ? since.changes.after(since.position)
        : Optional.empty();
  }
}
