package io.parley.client;

import io.parley.client.internal.http.Calls;
import java.util.List;

/**
 * A period was not closed, because some nodes have not reported and may have more of its entries.
 *
 * @see View#forceClosePeriod
 * @since 1.0.0
 */
public final class PeriodWaitingException extends RefusedException {
  static final String TYPE = "urn:parley:problem:period-waiting";
  private static final long serialVersionUID = 1;

  private final String[] missing;

  /** Takes a node's explanation, and the ids of the nodes that it waits for. */
  public PeriodWaitingException(String detail, List<String> missing) {
    this(new RefusedException(Calls.CONFLICT, TYPE, detail), missing);
  }

  PeriodWaitingException(RefusedException refusal, List<String> missing) {
    super(refusal);
    this.missing = missing.toArray(String[]::new);
  }

  /**
   * The ids of those nodes. {@code *} stands for nodes that the refusing one has never met, and
   * {@code site:NAME} for a site.
   */
  public List<String> missing() {
    return List.of(missing);
  }
}
