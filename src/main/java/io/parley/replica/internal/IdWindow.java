package io.parley.replica.internal;

import java.util.Map;

/**
 * Which earlier entries with its id a node would have recognised when it appended an entry.
 *
 * @param retention in microseconds
 * @param unheard by node, the timestamp after which it lacked that node's entries
 */
public record IdWindow(long retention, Map<String, Long> unheard) {
  /** Every entry with the id, however old. */
  public static final IdWindow UNLIMITED = new IdWindow(Long.MAX_VALUE, Map.of());

  /** No other entry. */
  public static final IdWindow EMPTY = new IdWindow(-1, Map.of());
}
