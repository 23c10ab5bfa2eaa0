package io.parley.app.view.index;

import io.parley.app.view.Sighting;
import io.parley.app.view.index.ViewRow.Identified;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a view that share one identity, such as the retries of an append. They are sorted in
 * the log's order, and each is judged against the earlier ones as counted, duplicate or conflict. A
 * status that a statement has <b>pinned</b> overrides that.
 */
final class Copies {

  /** A row while a step changes it. */
  static final class Copy {
    /** The row as the index has it; null for a new row. */
    final @Nullable ViewRow stored;

    private final @Nullable Status storedPin;
    ViewRow row;

    /** The status that a statement has given the row; null if none has. */
    @Nullable Status pinned;

    boolean removed;

    /** Whether the row has been read from its entry again. */
    boolean reread;

    private Copy(@Nullable ViewRow stored, ViewRow row, @Nullable Status pinned) {
      this.stored = stored;
      this.storedPin = pinned;
      this.row = row;
      this.pinned = pinned;
    }

    static Copy added(ViewRow row) {
      return new Copy(null, row, null);
    }

    static Copy stored(ViewRow row, @Nullable Status pinned) {
      return new Copy(row, row, pinned);
    }

    /**
     * Whether the row's document must be written or deleted. Only the parts that a step can change
     * are compared: a correction's time changes with the period that lists it as a conflict, and
     * its site can be restored from a trace. New values are marked by {@link #reread}.
     */
    boolean isChanged() {
      return stored == null
          || removed
          || reread
          || pinned != storedPin
          || row.status() != stored.status()
          || row.copied() != stored.copied()
          || row.reading().time() != stored.reading().time()
          || !Objects.equals(row.site(), stored.site())
          || !Objects.equals(row.revision(), stored.revision());
    }
  }

  private final List<Copy> copies = new ArrayList<>(1);

  /** Adds a copy. Call {@link #decide} after adding the last. */
  void add(Copy copy) {
    copies.add(copy);
  }

  Optional<Copy> find(Stamp stamp) {
    return copies.stream().filter(copy -> copy.row.stamp().equals(stamp)).findFirst();
  }

  Stream<ViewRow> rows() {
    return copies.stream().map(copy -> copy.row);
  }

  void remove(Copy copy) {
    copies.remove(copy);
    decide();
  }

  boolean hasContentOf(Sighting other) {
    return copies.stream().anyMatch(one -> one.row.sighting().content() == other.content());
  }

  /** Gives each copy its status. */
  void decide() {
    copies.sort(Comparator.comparing(copy -> copy.row.stamp(), Revision.LOG_ORDER));
    List<Sighting> earlier = new ArrayList<>(copies.size());
    for (Copy copy : copies) {
      Identified identified = Objects.requireNonNull(copy.row.identified());
      Status pinned = copy.pinned;
      Status status = identified.status(earlier);
      // The row has other content for an event that was corrected. It must not count, even if the
      // voided copy against which it would lose is gone.
      if (status == Status.COUNTED && Revision.isRival(copy.row)) {
        status = Status.CONFLICT;
      }
      copy.row = copy.row.with(pinned == null ? status : pinned, copies.size() > 1);
      earlier.add(identified.sighting());
    }
  }
}
