package io.parley.replica.internal;

import java.util.Map;

/**
 * Says which earlier entries with the same id a node would have recognised when it appended an
 * entry. An earlier entry within this window is the same event, and one outside it is another event
 * that has the same id (I15).
 *
 * <p>For example, if n1 remembers ids for a day, the window covers the last day. If n1 has also
 * been cut off from n2 for a week, it covers n2's entries of that week too, because n1 had no
 * chance to see them.
 *
 * @param retention how long the node remembered ids, in microseconds
 * @param unheard for each peer that the node had not heard from, the timestamp after which it
 *     lacked that peer's entries
 */
public record IdWindow(long retention, Map<String, Long> unheard) {
  /** Every entry with the id, however old. */
  public static final IdWindow UNLIMITED = new IdWindow(Long.MAX_VALUE, Map.of());

  /**
   * Covers no other entry. Its retention is -1, because 0 would still cover an entry with the same
   * timestamp. Callers also pass it where the window does not matter.
   */
  public static final IdWindow EMPTY = new IdWindow(-1, Map.of());
}
