package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.Statement;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.Views;
import io.parley.node.state.DefinitionService;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;

/**
 * Prevents double billing after a view's statements have themselves expired. Without its
 * statements, a closed period would look open again. So the time of the view's first statement is
 * recorded apart from the log, and is compared with the latest expiry in the stream of statements.
 */
final class Forgotten {
  private final String recordName;

  /**
   * The timestamp of the view's first <b>opening</b>, the entry that begins a statement. It is 0 if
   * that is unknown, so that any expiry may have taken a statement. It is {@code Long.MAX_VALUE} if
   * the view never had a statement, so that none can have.
   */
  private final long firstOpened;

  /** The greatest timestamp of an expired entry in the view's stream of statements; or 0. */
  private final long expired;

  Forgotten(Ledger ledger, Chain chain, boolean force) {
    String stream = StatementStreams.of(ledger.view.name());
    this.recordName = "first." + ledger.view.name();
    this.expired = ledger.views.removals().expiries().latest(one -> one.name().equals(stream));
    // Without a record or a statement, decide whether the view ever had statements. An earlier
    // release left no record, and let users append entries here that expire. So an expiry counts as
    // evidence only if the stream has the policy that a first statement gives it, and the closing
    // is not forced.
    boolean hadNone =
        expired == 0
            || force
            || CellKinds.policies(ledger.parts.store()::named, stream).own(stream) == null;
    this.firstOpened =
        ledger.views.closingRecords().stream()
            .filter(one -> one.name().equals(recordName))
            .map(one -> Long.valueOf(one.json()))
            .findFirst()
            .or(() -> chain.all().stream().findFirst().map(Forgotten::ifFirst))
            .orElse(hadNone ? Long.MAX_VALUE : 0);
  }

  /** When a statement was opened, if it is the view's very first; otherwise 0 for unknown. */
  private static long ifFirst(Statement oldest) {
    return oldest.summary().previous() == null ? oldest.summary().place().opened() : 0;
  }

  /**
   * Whether a statement that has expired may have billed a row. That needs an expiry which reaches
   * the first statement, and a row that is not newer than the last expired entry, because a
   * statement is written after the entries that it bills.
   */
  boolean mayHold(ViewRow row) {
    return expired >= firstOpened && row.stamp().timestamp() <= expired;
  }

  /**
   * Stores the time of the first opening, unless it is stored. Call it in the commit of each
   * opening.
   */
  void opened(WriteBatch batch, Entry opening) {
    if (DefinitionService.present(batch, Views.CLOSING, recordName).isEmpty()) {
      DefinitionService.record(
          batch,
          Views.CLOSING,
          recordName,
          Long.toString(Math.min(firstOpened, opening.timestamp())));
    }
  }
}
