package io.parley.app.statement.service;

import io.parley.app.statement.Account;
import io.parley.app.statement.Statement;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The state of one billing period of a view, as this node sees it.
 *
 * @param statements the period's statements, in the order of their numbers
 * @param pending counts the entries that no statement has read
 * @param due when its next statement is made without a request, in microseconds since the epoch
 * @param missing the unreachable nodes, and the sites, that a statement, or its becoming final,
 *     waits for
 */
public record PeriodStatus(
    Period period,
    State state,
    List<Statement> statements,
    Account pending,
    OptionalLong due,
    boolean overdue,
    List<String> missing) {

  /** How far a period is. */
  public enum State {
    /** It has not ended, or its grace has not. */
    OPEN,
    /** It waits for nodes, for a request, or for its statement to be written. */
    WAITING,
    CLOSED,
    /** It is before the view's first period, so it is never closed. */
    EXCLUDED
  }

  /** The account of all of the period's entries, whether or not a statement has read them. */
  public Account account() {
    Account.Builder all = new Account.Builder().add(pending);
    statements.forEach(one -> all.add(one.summary().account()));
    return all.build();
  }

  /** The counted entries that are in no statement, and the {@link #credits}. */
  public long unbilled() {
    return pending.total().count(Fate.UNBILLED) + credits();
  }

  /** Whether retention waits for its next statement. */
  boolean holdsEntries() {
    return Stream.of(Fate.UNBILLED, Fate.REJECTED, Fate.CONFLICT, Fate.VOIDED)
        .anyMatch(fate -> pending.total().count(fate) > 0);
  }

  /** The billed entries that corrections have voided, and that no statement has credited. */
  public long credits() {
    return -pending.total().count(Fate.BILLED);
  }

  /** The period's entries that the view cannot read, as far as they are known. */
  public long rejected() {
    return rejected(statements, pending);
  }

  static long rejected(List<Statement> statements, Account pending) {
    return pending.total().count(Fate.REJECTED)
        + (statements.isEmpty()
            ? 0
            : statements.get(statements.size() - 1).summary().figures().rejected());
  }

  /** Whether entries may have been lost before they could be billed. */
  public boolean isPartial() {
    return pending.total().mayHave(Fate.LOST)
        || statements.stream().anyMatch(one -> one.summary().partial());
  }

  /** The entries that its statements have billed and not credited. */
  public long billed() {
    return statements.stream()
        .mapToLong(one -> one.summary().figures().entries() - one.summary().figures().credited())
        .sum();
  }
}
