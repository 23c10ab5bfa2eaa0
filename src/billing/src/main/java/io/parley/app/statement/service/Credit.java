package io.parley.app.statement.service;

import io.parley.app.statement.Statement;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A billed row that a statement has taken back, because a correction has voided it. It is valid
 * only within {@link VisibleBooks#forEachCredit}.
 */
public final class Credit {
  public final ViewRow row;
  private final PeriodRows rows;
  private final VersionVector cursor;

  Credit(ViewRow row, PeriodRows rows, Statement statement) {
    this.cursor = statement.summary().cursor();
    this.row = row;
    this.rows = rows;
  }

  /**
   * Chooses the correction whose receipt is shown as the cause of this credit. The candidates are
   * the corrections that void the row and that the statement has read. One from a site is
   * preferred, because the site has signed it.
   *
   * <p>A candidate cannot be shown if its body is gone, or if it has another key than the row: even
   * a header holds a short hash of the key, which would tell of another customer. The result is
   * then empty, unless a site's correction can still be shown.
   *
   * @param entries looks up the log entry of a row
   */
  public Optional<Entry> cause(Function<ViewRow, Optional<Entry>> entries) {
    List<Optional<Entry>> all =
        rows.versionsOf(row).stream()
            .filter(one -> one.stamp().version() <= cursor.get(one.stamp().origin()))
            .filter(one -> Revision.voids(one, row))
            .map(one -> entries.apply(one).filter(entry -> mayShow(one, entry)))
            .toList();
    // If some correction cannot be shown, it may be a site's, so only a site's will do instead.
    boolean whole = all.stream().allMatch(Optional::isPresent);
    return all.stream()
        .flatMap(Optional::stream)
        .filter(one -> whole || one.attributes().from() != null)
        .max(Comparator.comparing(one -> one.attributes().from() != null));
  }

  /**
   * Whether a correction has the same keys as the credited row, and so reveals no other customer.
   */
  private boolean mayShow(ViewRow correction, Entry entry) {
    return entry.hasBody()
        && Objects.equals(entry.attributes().key(), row.entryKey())
        && (!correction.hasEvent()
            || Objects.equals(correction.reading().key(), row.reading().key()));
  }
}
