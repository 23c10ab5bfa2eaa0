package io.parley.api.route;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The request headers that ask for a guarantee. A route refuses those that it cannot honour. */
public enum ParleyHeader {
  CURSOR("Parley-Cursor", "on any route"),
  DEADLINE("Parley-Deadline", ParleyHeader.ON_BATCHES),
  EXPIRES("Parley-Expires", "only on a PUT of a register, a set's member or a map's entry"),
  FAILOVER("Parley-Failover", ParleyHeader.ON_BATCHES),
  ID("Parley-Id", ParleyHeader.ON_APPENDS),
  KEY("Parley-Key", ParleyHeader.ON_APPENDS),
  LANE("Parley-Lane", "only on writes that remember an Idempotency-Key"),
  NODES("Parley-Nodes", "only on writes of replicated data"),
  REPLACES("Parley-Replaces", "only on a PUT or DELETE of a set's member or a map's entry"),
  ROOT("Parley-Root", "only with a checkpoint's state"),
  SOURCE("Parley-Source", ParleyHeader.ON_APPENDS),
  SOURCE_SEQUENCE("Parley-Source-Sequence", ParleyHeader.ON_APPENDS),
  TARGET("Parley-Target", "on any route"),
  TIME("Parley-Time", ParleyHeader.ON_BATCHES);

  private static final String PREFIX = "Parley-";
  private static final String ON_BATCHES = "only on a POST to /batch";
  private static final String ON_APPENDS =
      "only on a POST to /streams/{stream}/entries or /log/entries";

  private final String label;
  private final String where;

  ParleyHeader(String label, String where) {
    this.label = label;
    this.where = where;
  }

  public String label() {
    return label;
  }

  /** Refuses a header that begins with {@code Parley-} and is not among the accepted ones. */
  public static void require(String name, Set<ParleyHeader> accepted) {
    if (!name.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
      return;
    }
    Optional<ParleyHeader> known =
        Arrays.stream(values()).filter(header -> header.label.equalsIgnoreCase(name)).findFirst();
    if (known.filter(accepted::contains).isEmpty()) {
      throw RequestException.invalid(
          "header: got %s, which this route cannot honour, want %s"
              .formatted(Quoted.of(name), known.map(header -> "it " + header.where).orElse(all())));
    }
  }

  private static String all() {
    List<String> labels = Arrays.stream(values()).map(ParleyHeader::label).toList();
    int last = labels.size() - 1;
    return String.join(", ", labels.subList(0, last)) + " or " + labels.get(last);
  }
}
