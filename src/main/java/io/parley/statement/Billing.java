package io.parley.statement;

import io.parley.crdt.VersionVector;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.index.Key;
import io.parley.view.index.ViewRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Decides which rows of a period belong to its next statement (I25). For one thread. */
public final class Billing {
  private static final Comparator<ViewRow> LOG_ORDER =
      Comparator.<ViewRow>comparingLong(row -> row.stamp().timestamp())
          .thenComparing(row -> row.stamp().origin());

  private final ViewDefinition view;
  private final Chain chain;
  private final VersionVector base;
  private final VersionVector upTo;
  private final Function<List<Statement>, IdentitySet> identities;
  private final Period period;
  private final Map<Period, IdentitySet> billed = new HashMap<>();

  /**
   * @param chain the statements before the next one
   * @param upTo the cursor of the next one
   * @param identities reads the identities that some statements list
   */
  public Billing(
      ViewDefinition view,
      Chain chain,
      Period period,
      VersionVector upTo,
      Function<List<Statement>, IdentitySet> identities) {
    this.view = view;
    this.chain = chain;
    this.base = chain.cursor(period);
    this.upTo = upTo;
    this.identities = identities;
    this.period = period;
  }

  /** What the period's earlier statements have read. */
  public VersionVector base() {
    return base;
  }

  /**
   * Whether the next statement bills a row of the period. The row's status is ignored, because it
   * also depends on entries beyond the cursor.
   *
   * @param copies all rows of the view with its identity. May be empty if there is no other
   */
  public boolean bills(ViewRow row, List<ViewRow> copies) {
    if (row.reading().rejection() != null
        || row.ref().isCoveredBy(base)
        || !row.ref().isCoveredBy(upTo)) {
      return false;
    }
    Key identity = row.identity();
    if (identity == null) {
      return true;
    }
    for (ViewRow copy : copies) {
      if (copy.ref().isCoveredBy(upTo)
          && (LOG_ORDER.compare(copy, row) < 0
              || isBilled(identity, view.periodAt(copy.reading().time())))) {
        return false;
      }
    }
    return !isBilled(identity, period);
  }

  private boolean isBilled(Key identity, Period in) {
    List<Statement> closed = chain.of(in);
    return !closed.isEmpty()
        && billed.computeIfAbsent(in, first -> identities.apply(closed)).has(identity);
  }

  /** Whether an earlier statement of the period has billed a row, as far as its status tells. */
  public boolean wasBilled(ViewRow row) {
    return row.status() == ViewRow.Status.COUNTED && row.ref().isCoveredBy(base);
  }
}
