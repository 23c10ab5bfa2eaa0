package io.parley.persistence;

import io.parley.crdt.OriginMap;
import io.parley.replica.Cell;
import io.parley.replica.Changes;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Tells readers which origin states match what they have read from the store.
 *
 * <p>The database shows a commit before the writer learns that it succeeded: usually for a moment,
 * but for long if the commit hangs or is in doubt. Readers must not wait for the writer. So during
 * a commit, a reader checks whether the store already shows one chosen change of it, the
 * <b>witness</b>, and takes the states before or after the commit accordingly. That is not needed
 * while all reads since the commit began were served by the cache, which hides the commit.
 *
 * <p>Only the writer reports commits; any thread may read.
 */
final class VisibleOrigins {
  /**
   * The states before and after the commit that is under way.
   *
   * @param attempted the states if the last write has committed
   * @param witness tells whether the store shows that write, while its outcome is unknown
   * @param exposed whether a reader may have seen that write
   */
  private record View(
      OriginMap<OriginState> committed,
      OriginMap<OriginState> attempted,
      Optional<BooleanSupplier> witness,
      BooleanSupplier exposed) {
    static View settled(OriginMap<OriginState> states) {
      return new View(states, states, Optional.empty(), () -> false);
    }

    boolean needsWitness() {
      return witness.isPresent() && exposed.getAsBoolean();
    }
  }

  private final Store store;
  private volatile View view = View.settled(OriginMap.of(Map.of()));

  VisibleOrigins(Store store) {
    this.store = store;
  }

  void loaded(OriginMap<OriginState> states) {
    view = View.settled(states);
  }

  /**
   * Call it before a commit.
   *
   * @param read whether any read has been able to see the commit
   */
  void writing(Changes changes, BooleanSupplier read) {
    OriginMap<OriginState> before = view.committed();
    OriginMap<OriginState> after = before;
    for (OriginState state : changes.origins()) {
      after = after.with(state.origin(), state);
    }
    // Readers learn of a cut from memory too.
    boolean cuts = !changes.attached(LogStart.class).isEmpty();
    view = new View(before, after, witness(changes), cuts ? () -> true : read);
  }

  /**
   * Chooses a test for whether the store shows these changes. New entries need no test, because
   * readers of the log stop at the state that the writer has published.
   */
  private Optional<BooleanSupplier> witness(Changes changes) {
    List<LogStart> cuts = changes.attached(LogStart.class);
    if (!cuts.isEmpty()) {
      return Optional.of(() -> store.firstSequence(cuts.get(0).origin()) >= cuts.get(0).size());
    }
    // A commit is atomic, so one cell shows all of it: an added one is there, or a removed one is
    // gone. The smallest is the cheapest to read.
    boolean puts = !changes.put().isEmpty();
    List<NamedCell> cells = puts ? changes.put() : changes.removed();
    return cells.isEmpty()
        ? Optional.empty()
        : Optional.of(
            () -> isStored(Collections.min(cells, Comparator.comparingInt(Cell::weight))) == puts);
  }

  void written() {
    loaded(view.attempted());
  }

  /**
   * States that cover every named cell which the store has returned so far, and every cut and purge
   * that it has shown.
   */
  OriginMap<OriginState> get() {
    View before = view;
    // If the test fails, the field is read again instead of using before.committed(). The
    // commit may have succeeded meanwhile, and a later one may have replaced the witness cell.
    // The test then fails although the reader has seen the commit.
    return before.needsWitness() && mayBeVisible(before.witness().orElseThrow())
        ? before.attempted()
        : view.committed();
  }

  /** As {@link #get}, but empty if only the witness can tell. */
  Optional<OriginMap<OriginState>> known() {
    View now = view;
    return now.needsWitness() ? Optional.empty() : Optional.of(now.committed());
  }

  private boolean isStored(NamedCell cell) {
    return store.named(cell.kind(), cell.name(), cell.origin()).stream()
        .anyMatch(stored -> stored.version() == cell.version());
  }

  /**
   * Runs the test. If the store fails, the commit counts as visible, because the later states cover
   * whatever the reader has seen in either case.
   */
  private static boolean mayBeVisible(BooleanSupplier witness) {
    try {
      return witness.getAsBoolean();
    } catch (StoreException e) {
      return true;
    }
  }
}
