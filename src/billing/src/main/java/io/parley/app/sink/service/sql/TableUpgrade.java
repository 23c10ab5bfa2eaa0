package io.parley.app.sink.service.sql;

import io.parley.app.sink.TargetException;
import io.parley.app.upgrade.Upgrade;
import io.parley.app.view.Admission;
import io.parley.app.view.ViewDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Adds the bookkeeping columns that a sink's table lacks: {@link Rows#CHECKSUM} came with release
 * 1.1.0, and those of {@link Rows#IDENTIFYING} with 1.0.0. Its present rows get null in them, until
 * their entries are delivered again.
 *
 * @param found the table's columns
 */
record TableUpgrade(TableAccess access, Session session, Rows rows, Map<String, Schema.Found> found)
    implements Upgrade {

  /** Whether the table is this sink's, and lacks such columns. It costs no query if it has all. */
  boolean isDue() throws SQLException {
    return found.containsKey(Rows.ID) && !lacking().isEmpty() && access.isOwn(session);
  }

  private List<Column> lacking() {
    return rows.columns.stream()
        .filter(one -> Rows.IDENTIFYING.contains(one.name()) || one.name().equals(Rows.CHECKSUM))
        .filter(one -> !found.containsKey(one.name()))
        .toList();
  }

  @Override
  public void run() throws SQLException, TargetException {
    Positions positions = access.positions(session);
    Table table = new Table(session, positions.table(), List.of(), found);
    // This comes first, because H2 commits each ALTER, and a user may have to run those.
    if (!found.keySet().containsAll(Rows.IDENTIFYING) && !table.isEmpty()) {
      access.locked(session);
      positions.putUnfilledEpoch(positions.lastEpoch());
      session.connection.commit();
    }
    List<String> statements = new ArrayList<>();
    for (Column column : lacking()) {
      statements.add(Schema.adding(session, table.name(), column));
      if (!rows.areOfView() && Schema.BY_CONTENT.contains(column.name())) {
        statements.add(Schema.indexOf(session, table.name(), column.name()));
      }
    }
    access.alter(session, statements, "needs columns for erasures and corrections");
  }

  /**
   * The changes of a view in which a table without a {@link Comparison} may have missed entries.
   * Releases up to 1.1.0 did not notice if a newly admitted one expired before its row was written.
   */
  static List<ChangedTimes> unwatchedChanges(ViewDefinition view) {
    return view.earlier().stream().anyMatch(one -> Admission.mayWiden(one.definition(), view))
        ? view.earlier().stream()
            .map(one -> new ChangedTimes(one.definition(), List.of(), view))
            .toList()
        : List.of();
  }
}
