package io.parley.client.internal.http;

import java.net.http.HttpHeaders;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Makes a client read its own writes, and never go back in time, although it changes nodes. It
 * collects the highest version of each origin (a node's incarnation) that responses have shown.
 * Requests carry these versions in a header, and a node that lacks them refuses the request as
 * behind. Thread-safe.
 */
final class SessionCursor {
  static final String HEADER = "Parley-Cursor";

  /** A node lists at most this many origins in a cursor's 2,000 characters. */
  private static final int MAX_ORIGINS = 50;

  /** The highest version seen of each origin. Keeps the most recent origins when full. */
  private final Map<String, Long> versions =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MAX_ORIGINS;
        }
      };

  /** Records an answer's cursor. Call this before the application gets the answer. */
  synchronized void recordCursor(HttpHeaders answer) {
    for (String cursor : answer.allValues(HEADER)) {
      for (String item : cursor.split(" ", -1)) {
        int equals = item.indexOf('=');
        if (equals > 0) {
          long version = Long.parseLong(item.substring(equals + 1));
          String origin = item.substring(0, equals);
          if (version > versions.getOrDefault(origin, 0L)) {
            versions.put(origin, version);
          }
        }
      }
    }
  }

  /** Resets the cursor, because only unreachable nodes have these versions. */
  synchronized void forget() {
    versions.clear();
  }

  /** The header value for the next request; empty if nothing was seen yet. */
  synchronized String text() {
    return versions.entrySet().stream()
        .map(one -> one.getKey() + "=" + one.getValue())
        .collect(Collectors.joining(" "));
  }
}
