package io.parley.app.statement.service;

import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.json.DefinitionJson;
import io.parley.node.state.DefinitionService;
import io.parley.replica.Store;
import io.parley.replica.internal.kind.Definition;
import java.util.Collection;
import java.util.List;

/**
 * Keeps periods from closing by themselves after a restore or an import. The data may lack
 * statements that customers already have, so a closing could issue their numbers again. A view is
 * held until an administrator closes one of its periods. No change of the definition ends the hold,
 * because repeating a lost price or a lost view is one of the steps after a restore.
 *
 * <p>The hold is replicated, because the other nodes may have been started empty. Thread-safe.
 */
final class Restores {
  /** The record of the latest restore or import at any node. It holds a time. */
  private static final String RESTORED = "restored";

  /** A view's name follows it. The record holds the time of the restore that was confirmed. */
  private static final String CONFIRMED = "confirmed.";

  private final Statements.Parts parts;

  /** As of the last {@link #review}. */
  volatile List<String> warnings = List.of();

  Restores(Statements.Parts parts) {
    this.parts = parts;
  }

  /** One warning for each view that is held. It may read the store. */
  List<String> describe(Collection<Ledger> ledgers) {
    return ledgers.stream()
        .filter(this::holds)
        .map(ledger -> ledger.view)
        .map(
            view ->
                ("view \"%s\": no period closes by itself, because a restore or an import may have lost"
                        + " statements that were issued. Compare with your invoices, and then close one"
                        + " of its periods with parley close")
                    .formatted(view.name()))
        .toList();
  }

  /** The step that ends the hold of a restored store's views. No node runs on it yet. */
  static List<String> steps(Store store) {
    List<String> held =
        DefinitionService.stored(store, Views.KIND).stream()
            .filter(view -> DefinitionJson.parse(view.json()).get("grace") != null)
            .map(Definition::name)
            .toList();
    return held.isEmpty()
        ? List.of()
        : List.of(
            "Compare parley periods with your invoices, and close one period of %s with parley close. Until then, none closes by itself"
                .formatted(String.join(" and of ", held)));
  }

  /** Finds the views that are held, and tells the other nodes if they do not know of it yet. */
  void review(Collection<Ledger> ledgers) {
    warnings = describe(ledgers);
    long time = parts.restored().getAsLong();
    // Peers need the record to warn at a closing too.
    boolean needed =
        !warnings.isEmpty() || (!ledgers.isEmpty() && !parts.writer().status().peers().isEmpty());
    if (needed && time > recorded(RESTORED) && parts.reports().isWritable()) {
      record(RESTORED, time);
    }
  }

  /**
   * Whether a view that closes by itself waits for an administrator. One that was defined since the
   * restore waits if it has a period from before it, and has issued no statement since.
   */
  boolean holds(Ledger ledger) {
    View view = ledger.view;
    if (view.definition().grace() == null) {
      return false;
    }
    long latest = latest();
    List<PeriodStatus> periods = ledger.reviewed.periods();
    return latest > recorded(CONFIRMED + view.name())
        && (view.stored().time() < latest
            || (periods.stream()
                    .filter(one -> one.state() != PeriodStatus.State.EXCLUDED)
                    .anyMatch(one -> one.period().start() < latest)
                && periods.stream()
                    .flatMap(one -> one.statements().stream())
                    .noneMatch(one -> one.summary().place().opened() > latest)));
  }

  /**
   * Call it when an administrator's request has found a period of the view closed, or closed it.
   */
  void confirm(View view) {
    if (view.definition().grace() != null && latest() > recorded(CONFIRMED + view.name())) {
      record(CONFIRMED + view.name(), latest());
    }
  }

  long latest() {
    return Math.max(parts.restored().getAsLong(), recorded(RESTORED));
  }

  private long recorded(String name) {
    return parts.views().closingRecords().stream()
        .filter(record -> record.name().equals(name))
        .mapToLong(record -> Long.parseLong(record.json()))
        .max()
        .orElse(0);
  }

  private void record(String name, long time) {
    StatementWriter.commit(
        parts.writer(),
        batch -> DefinitionService.record(batch, Views.CLOSING, name, Long.toString(time)));
  }
}
