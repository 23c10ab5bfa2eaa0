package io.parley.app.statement.service;

import io.parley.app.view.service.View;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps one {@link Ledger} for each view that has billing periods, and tells retention which of
 * them still need an entry. A view that is redefined gets a new ledger. Thread-safe.
 */
final class Ledgers {
  private final Statements.Parts parts;
  private final StatementReader reader;
  final UnreviewedCorrections unreviewed = new UnreviewedCorrections();

  /** The store's generation at the last {@link #refresh}. Guarded by this. */
  private long generation = -1;

  private volatile Map<String, Ledger> ledgers = Map.of();

  Ledgers(Statements.Parts parts, StatementReader reader) {
    this.parts = parts;
    this.reader = reader;
  }

  /**
   * Brings the ledgers in line with the views, and returns them by name. It waits for nothing but
   * the store, so the writer's thread may call it.
   */
  synchronized Map<String, Ledger> refresh() {
    long current = parts.log().local().generation();
    if (generation != current) {
      generation = current;
      unreviewed.restart(this::version);
    }
    Map<String, Ledger> next = new TreeMap<>();
    for (View view : parts.views().all()) {
      if (view.hasPeriods()) {
        Ledger known = ledgers.get(view.name());
        Ledger ledger =
            known != null && known.view.equals(view) ? known : new Ledger(parts, view, reader);
        ledger.reloaded(current);
        next.put(view.name(), ledger);
      }
    }
    ledgers = next;
    return next;
  }

  /**
   * The ledger of a view. It fails if the view has no period, or was redefined since the caller got
   * it.
   */
  Ledger of(View view) {
    if (view.definition().period() == null) {
      throw new InvalidInputException(
          "view \"%s\": it has no statements, want \"period\" in its definition"
              .formatted(view.name()));
    }
    return Optional.ofNullable(refresh().get(view.name()))
        .filter(ledger -> ledger.view.equals(view))
        .orElseThrow(
            () ->
                new ReplicationException(
                    "view \"%s\": it has changed; try again".formatted(view.name())));
  }

  /** As of the last {@link #refresh}. */
  Collection<Ledger> known() {
    return ledgers.values();
  }

  /** A view's periods as of its last background review, the latest first. */
  List<PeriodStatus> reviewedPeriods(String view) {
    Ledger ledger = ledgers.get(view);
    return ledger == null ? List.of() : ledger.reviewed.periods();
  }

  void forgetReviewedCorrections() {
    unreviewed.reviewed(
        ledgers.values().stream().map(one -> one.reviewed.read()).toList(), this::version);
  }

  private VersionVector version() {
    return parts.writer().state().version();
  }

  /**
   * The views whose statements may still need an entry, so that it must not expire.
   *
   * @param corrected the streams that get corrections in the commit that is under way
   */
  List<String> viewsHolding(Entry entry, Set<String> corrected) {
    List<String> holding = new ArrayList<>();
    if (!StatementStreams.includes(entry.stream())) {
      for (Ledger ledger : refresh().values()) {
        PeriodReviewer.Review review = ledger.reviewed;
        if (ledger.definition().reads(entry.stream())
            && (review.needs(entry) || unreviewed.mayConcern(entry, review.read(), corrected))) {
          holding.add(ledger.view.name());
        }
      }
    }
    return holding;
  }
}
