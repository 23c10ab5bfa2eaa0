package io.parley.app.view.index;

import io.parley.replica.EntryRef;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The rows whose status a removal may have changed, until they are compared with the statements
 * again. Thread-safe.
 */
public final class Rechecks {
  private static final int MAX_COPIES = 16_384;

  /**
   * What is due.
   *
   * @param corrections whether any correction may have lost its credit
   * @param copies the rows that have outlived another with their identity
   * @param serial counts the changes so far
   */
  public record Due(boolean corrections, Set<EntryRef> copies, long serial) {
    public boolean isEmpty() {
      return !corrections && copies.isEmpty();
    }
  }

  private final Map<EntryRef, Long> copies = new HashMap<>();
  private long corrections;
  private long serial;

  /** Call it once readers see the removal. Returns false if there are too many rows to remember. */
  synchronized boolean add(boolean allCorrections, Collection<EntryRef> outliving) {
    serial++;
    corrections = allCorrections ? serial : corrections;
    if (copies.size() + outliving.size() > MAX_COPIES) {
      return false;
    }
    outliving.forEach(ref -> copies.put(ref, serial));
    return true;
  }

  synchronized Due due() {
    return new Due(corrections > 0, Set.copyOf(copies.keySet()), serial);
  }

  synchronized void done(Due compared) {
    corrections = compared.corrections() && corrections <= compared.serial() ? 0 : corrections;
    copies.values().removeIf(added -> added <= compared.serial());
  }
}
