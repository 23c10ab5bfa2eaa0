package io.parley.app.statement.service;

import io.parley.app.view.service.ViewConflicts;
import io.parley.app.view.service.Views;
import io.parley.node.state.DefinitionConflict;
import io.parley.text.internal.Warning;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a view's periods from closing by themselves while a relevant definition has a conflict from
 * concurrent changes. The view's own definition decides the prices, and those of sites and their
 * templates decide which entries arrive. Conflicts of sinks, thresholds or users change no
 * statement.
 */
final class ConflictHolds {
  private static final String SITE = "site";
  private static final Set<String> OF_SITES = Set.of(SITE, "site-template");

  private ConflictHolds() {}

  /** It may read the store. */
  static boolean holds(Ledger ledger) {
    return of(ledger).findAny().isPresent();
  }

  /** For a statement that is begun at this time. */
  static Stream<Warning> warnings(Ledger ledger, long opened) {
    return of(ledger)
        .filter(one -> one.since() < opened)
        .map(one -> new Warning("definition-conflict", warning(ledger, one)));
  }

  private static Stream<DefinitionConflict> of(Ledger ledger) {
    return ledger.views.definitions().conflicts().all().stream()
        .filter(
            one ->
                OF_SITES.contains(one.kind())
                    || (one.kind().equals(Views.KIND) && one.name().equals(ledger.view.name())));
  }

  private static String warning(Ledger ledger, DefinitionConflict conflict) {
    if (conflict.kind().equals(Views.KIND)) {
      return ViewConflicts.warning(conflict);
    }
    // A reader of this view must not learn the names of other sites.
    boolean named =
        conflict.kind().equals(SITE)
            && ledger.sites().stream().anyMatch(one -> one.site().equals(conflict.name()));
    return "%s has a conflict, so entries may be missing. No period closes by itself until an administrator settles it; see parley status"
        .formatted(named ? "site \"%s\"".formatted(conflict.name()) : "the definition of a site");
  }
}
