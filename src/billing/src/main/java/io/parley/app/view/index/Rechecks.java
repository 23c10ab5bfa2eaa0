package io.parley.app.view.index;

import io.parley.replica.EntryRef;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The rows whose status a removal may have changed, and which must therefore be compared with the
 * statements again. Thread-safe.
 *
 * <p>There are two kinds. Say that two conflicting sales have one id, and the first is erased. The
 * second is then a <b>surviving rival</b>. It would now count, and only the statements can tell
 * whether it has lost to a billed one. Such rows are remembered one by one. Corrections are not:
 * when something may affect what one of them has to credit, such as an erasure or a new final
 * statement, all corrections of the view become due together.
 *
 * <p>Each addition gets a serial number. A comparison clears only what was added up to the number
 * that it started with, so a removal during the comparison is not lost.
 */
public final class Rechecks {
  private static final int MAX_RIVALS = 16_384;

  /**
   * The comparisons that are due.
   *
   * @param corrections whether all of the view's corrections must be compared
   * @param copies the surviving rivals: rows that have the identity of a removed row
   * @param serial the serial number of the latest addition, which {@link Rechecks#done} needs
   */
  public record Due(boolean corrections, Set<EntryRef> copies, long serial) {
    public boolean isEmpty() {
      return !corrections && copies.isEmpty();
    }
  }

  /** The surviving rivals that are due, each with the serial at which it was last added. */
  private final Map<EntryRef, Long> rivalSerials = new HashMap<>();

  /** The serial at which all corrections were last marked for a comparison; 0 if they are not. */
  private long correctionsSerial;

  private long serial;

  /**
   * Marks rows for a comparison, once readers see the removal. Returns false if there are too many
   * rows to remember. The caller must then have all rows compared.
   *
   * @param allCorrections whether all corrections become due
   * @param survivingRivals the remaining rows with the identity of a removed row
   */
  synchronized boolean add(boolean allCorrections, Collection<EntryRef> survivingRivals) {
    serial++;
    correctionsSerial = allCorrections ? serial : correctionsSerial;
    if (rivalSerials.size() + survivingRivals.size() > MAX_RIVALS) {
      return false;
    }
    survivingRivals.forEach(ref -> rivalSerials.put(ref, serial));
    return true;
  }

  synchronized Due due() {
    return new Due(correctionsSerial > 0, Set.copyOf(rivalSerials.keySet()), serial);
  }

  /** Clears what a finished comparison has covered, and keeps what was added since it began. */
  synchronized void done(Due compared) {
    correctionsSerial =
        compared.corrections() && correctionsSerial <= compared.serial() ? 0 : correctionsSerial;
    rivalSerials.values().removeIf(added -> added <= compared.serial());
  }
}
