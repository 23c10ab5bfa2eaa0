package io.parley.node.statement;

import io.parley.statement.Statement;
import io.parley.view.Period;
import java.util.List;
import java.util.OptionalLong;

/**
 * Where a period stands at this node.
 *
 * @param statements by number
 * @param unbilled the counted entries that are in none of them
 * @param rejected the period's entries that the view cannot read
 * @param due when its next statement is made without a request, in microseconds since the epoch
 * @param missing the unreachable nodes, and the sites, that a statement, or its becoming final,
 *     waits for
 */
public record PeriodStatus(
    Period period,
    State state,
    List<Statement> statements,
    long unbilled,
    long rejected,
    OptionalLong due,
    boolean overdue,
    List<String> missing) {

  /** How far a period is. */
  public enum State {
    /** It has not ended, or its grace has not. */
    OPEN,
    /** It waits for nodes, for a request, or for its statement to be written. */
    WAITING,
    CLOSED
  }

  /** The entries in its statements. */
  public long billed() {
    return statements.stream().mapToLong(one -> one.summary().figures().entries()).sum();
  }
}
