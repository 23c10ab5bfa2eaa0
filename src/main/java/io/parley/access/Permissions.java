package io.parley.access;

import java.util.List;
import java.util.Set;

/**
 * Which role a call needs. Unlisted calls need {@link Role#ADMIN}, so a forgotten path is never
 * open.
 */
public final class Permissions {
  private static final Set<String> READS = Set.of("GET", "HEAD");
  private static final Set<String> OBSERVED = Set.of("metrics", "status");

  private static final Set<String> READABLE =
      Set.of(
          "",
          "checkpoints",
          "cluster",
          "counters",
          "events",
          "gossip",
          "history",
          "log",
          "maxima",
          "peers",
          "registers",
          "replica",
          "stats",
          "watch");

  /** These calls take a long cursor in their body and change nothing. */
  private static final Set<List<String>> READ_BY_POST =
      Set.of(List.of("log", "feed"), List.of("log", "lag"));

  private Permissions() {}

  /**
   * The lowest role that may make the call.
   *
   * @param path the segments below the base of the API, decoded
   */
  public static Role needed(String method, List<String> path) {
    String first = path.isEmpty() ? "" : path.get(0);
    if (READS.contains(method)) {
      if (OBSERVED.contains(first) && path.size() == 1) {
        return Role.MONITOR;
      }
      return READABLE.contains(first) ? Role.READER : Role.ADMIN;
    }
    if (method.equals("OPTIONS") || (method.equals("POST") && READ_BY_POST.contains(path))) {
      return Role.READER;
    }
    return writes(method, path, first) ? Role.WRITER : Role.ADMIN;
  }

  private static boolean writes(String method, List<String> path, String first) {
    return switch (first) {
      case "log", "counters", "maxima", "batch" -> method.equals("POST");
      case "registers" -> method.equals("PUT") || method.equals("DELETE");
      // PUT checkpoints/{id}/nodes/{node}: the submission of a state.
      case "checkpoints" -> method.equals("PUT") && path.size() == 4 && path.get(2).equals("nodes");
      default -> false;
    };
  }
}
