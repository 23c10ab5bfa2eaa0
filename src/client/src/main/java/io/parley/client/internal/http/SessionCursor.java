package io.parley.client.internal.http;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Makes a client read its own writes, and never go back in time, although it changes nodes. It
 * collects the highest version of each origin (a node's incarnation) that responses have shown.
 * Requests carry these versions in a header, and a node that lacks them refuses the request as
 * behind. Thread-safe.
 *
 * <p>A cursor for another process has room for only a few origins. That is enough because causes
 * come before effects (I10): a node that has a write also has all that its writer had seen. So once
 * a node has shown some versions and then written again, its new version <b>implies</b> them. See
 * {@link #ranked}.
 */
final class SessionCursor {
  /** A node lists at most this many origins in a cursor's 2,000 characters. */
  private static final int MAX_ORIGINS = 50;

  /** What responses have shown of one origin. */
  private static final class Seen {
    long version;

    /** The highest version that a write of another origin implies. */
    long implied;

    /** The highest version in the origin's own responses. It covers this client's writes there. */
    long served;

    /** The first response with that version. */
    Versions response = Versions.NONE;

    /** The number of that response in this session. */
    long number;
  }

  /** The origin that has written last is at the end. Keeps the most recent origins when full. */
  private final SequencedMap<String, Seen> origins = new LinkedHashMap<>();

  /** For each origin whose node is silent, the highest version that another node has shown. */
  private final Map<String, Long> available = new HashMap<>();

  private long responses;

  /**
   * Records a response's versions. Call this before the application gets the response.
   *
   * @param server the origin that has responded
   */
  synchronized void record(Versions shown, String server) {
    if (!available.isEmpty()) {
      available.keySet().removeIf(origin -> Route.nodeOf(origin).equals(Route.nodeOf(server)));
      available.replaceAll((origin, version) -> Math.max(version, shown.get(origin)));
    }
    // A node lists the latest write first.
    shown.byOrigin().reversed().forEach(this::raise);
    Seen own = origins.get(server);
    if (own != null && shown.get(server) > own.served) {
      own.response
          .byOrigin()
          .forEach(
              (origin, version) -> {
                Seen cause = origins.get(origin);
                if (cause != null && !origin.equals(server)) {
                  cause.implied = Math.max(cause.implied, version);
                }
              });
      own.served = shown.get(server);
      own.response = shown;
      own.number = ++responses;
    }
    while (origins.size() > MAX_ORIGINS) {
      available.remove(origins.pollFirstEntry().getKey());
    }
  }

  private void raise(String origin, long version) {
    Seen seen = origins.computeIfAbsent(origin, _ -> new Seen());
    seen.version = Math.max(seen.version, version);
    origins.putLast(origin, seen);
  }

  /** Resets the cursor, because only unreachable nodes have these versions. */
  synchronized void forget() {
    origins.clear();
    available.clear();
  }

  /**
   * Stops demanding the writes that only a silent node has, until it responds again. A cursor for
   * another process still covers them.
   *
   * @param elsewhere what the other nodes have
   */
  synchronized void limit(String node, Versions elsewhere) {
    origins.keySet().stream()
        .filter(origin -> Route.nodeOf(origin).equals(node))
        .forEach(origin -> available.merge(origin, elsewhere.get(origin), Math::max));
  }

  /** What a node must have to serve this client. */
  synchronized Versions demanded() {
    if (available.isEmpty()) {
      return versions();
    }
    SequencedMap<String, Long> versions = new LinkedHashMap<>(versions().byOrigin());
    versions.replaceAll((origin, seen) -> Math.min(seen, available.getOrDefault(origin, seen)));
    versions.values().removeIf(version -> version == 0);
    return new Versions(versions);
  }

  /** All that has been seen. */
  synchronized Versions versions() {
    SequencedMap<String, Long> versions = new LinkedHashMap<>();
    origins.reversed().forEach((origin, seen) -> versions.put(origin, seen.version));
    return new Versions(versions);
  }

  /**
   * These versions and the given ones, in the order in which a short cursor needs them: the nodes
   * that this client has called, the given origins, the other origins that it has read, and last
   * all that is implied.
   */
  synchronized Versions ranked(Versions given) {
    SequencedMap<String, Long> needed = new LinkedHashMap<>();
    origins.entrySet().stream()
        .filter(one -> one.getValue().served > one.getValue().implied)
        .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(seen -> -seen.number)))
        .forEach(one -> needed.put(one.getKey(), one.getValue().version));
    Versions all = given.merge(versions());
    for (String origin : all.byOrigin().keySet()) {
      Seen seen = origins.get(origin);
      if (seen == null || all.get(origin) > seen.implied) {
        needed.put(origin, all.get(origin));
      }
    }
    return new Versions(needed).merge(all);
  }
}
