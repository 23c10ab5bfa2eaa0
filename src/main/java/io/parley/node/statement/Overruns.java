package io.parley.node.statement;

import io.parley.node.view.DefinitionService;
import io.parley.node.view.Views;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Definition;
import io.parley.statement.Statement;
import io.parley.view.Period;
import java.util.List;

/** Records that a hard limit has expired entries before a final statement held them. */
final class Overruns {
  private Overruns() {}

  private static String name(String view) {
    return "overrun." + view;
  }

  /** The record holds the greatest timestamp of such an entry. */
  static void record(WriteBatch batch, String view, long timestamp) {
    long before =
        DefinitionService.present(batch, Views.CLOSING, name(view)).map(Overruns::upTo).orElse(0L);
    DefinitionService.record(
        batch, Views.CLOSING, name(view), Long.toString(Math.max(before, timestamp)));
  }

  private static long upTo(Definition record) {
    return Long.parseLong(record.json());
  }

  /**
   * Whether the period's next statement may lack entries. The times of the expired events are
   * unknown, so it takes any entry that was appended since the period began for one of it.
   *
   * @param earlier the period's statements so far
   */
  static boolean affect(Views views, String view, Period period, List<Statement> earlier) {
    long since = earlier.isEmpty() ? 0 : earlier.get(earlier.size() - 1).stamp().timestamp();
    return views.closingRecords().stream()
        .filter(record -> record.name().equals(name(view)))
        .anyMatch(record -> record.time() > since && upTo(record) >= period.start());
  }
}
