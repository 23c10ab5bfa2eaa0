package io.parley.api.session;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What a route does with replicated data. That decides which headers it can honour. */
@NullMarked
public enum Route {
  /** Reads named cells, which the store may show before the node's state does. */
  CELL_READ,
  OTHER_READ,
  DATA_WRITE,
  /** Submits a state to a checkpoint. Repeating it changes nothing, so it stores no key. */
  SUBMISSION,
  /** Changes only this node. Unlisted writes count as this, so they promise nothing. */
  ADMINISTRATION;

  private static final String PREFIX = "Parley-";
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  /**
   * Classifies a request.
   *
   * @param path the segments below the base of the API
   */
  public static Route of(String method, List<String> path) {
    String first = path.isEmpty() ? "" : path.get(0);
    String second = path.size() < 2 ? "" : path.get(1);
    if (READS.contains(method)) {
      return switch (first) {
        case "counters", "maxima", "registers", "stats" -> CELL_READ;
        case "checkpoints" -> second.equals("policy") ? CELL_READ : OTHER_READ;
        default -> OTHER_READ;
      };
    }
    return switch (first) {
      case "counters", "maxima", "registers", "batch" -> DATA_WRITE;
      case "log" -> second.equals("feed") || second.equals("lag") ? OTHER_READ : DATA_WRITE;
      case "checkpoints" ->
          path.size() <= 2 ? DATA_WRITE : path.get(2).equals("nodes") ? SUBMISSION : ADMINISTRATION;
      default -> ADMINISTRATION;
    };
  }

  /** Whether a request changes nothing. */
  public boolean isRead() {
    return this == CELL_READ || this == OTHER_READ;
  }

  /** Refuses a header that asks for a guarantee which this route does not give. */
  void requireHonoured(String header) {
    if (header.equalsIgnoreCase(ReplicationLevel.HEADER)) {
      require(
          this == DATA_WRITE || this == SUBMISSION, header, "it only on writes of replicated data");
    } else if (header.equalsIgnoreCase("Parley-Root")) {
      require(this == SUBMISSION, header, "it only with a checkpoint's state");
    } else if (header.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
      require(
          header.equalsIgnoreCase(Sessions.HEADER) || header.equalsIgnoreCase(Target.HEADER),
          header,
          "Parley-Cursor, Parley-Nodes, Parley-Root or Parley-Target");
    }
  }

  private static void require(boolean honoured, String header, String want) {
    if (!honoured) {
      throw RequestException.invalid(
          "header: got %s, which this route cannot honour, want %s"
              .formatted(Quoted.of(header), want));
    }
  }
}
