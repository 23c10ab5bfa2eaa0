package io.parley.app.product;

import static io.parley.app.product.Disagreement.unless;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.ForbiddenException;
import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.app.correction.service.Outcome;
import io.parley.app.correction.service.UnreadableReplacementException;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.product.Model.State;
import io.parley.app.view.Correction;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.Appended;
import io.parley.node.state.PartRefusedException;
import io.parley.node.state.Value;
import io.parley.replica.Entry;
import io.parley.replica.ExpiryCell;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Corrects sales, and tells the model what was acknowledged. */
record Clerks(Company company, Model model, Tills tills, Consumer<String> trace) {
  /**
   * @param sale the replacement. For a void, it has no time and no amount
   */
  void correct(Cluster cluster, Server node, Copy named, Sale sale, boolean voids) {
    Map<Copy, Entry> here = NodeLog.sales(node, cluster.name, model);
    Step.require(here.containsKey(named));
    Entry entry = here.get(named);
    Change change =
        new Change(
            new EventName.ByPlace(entry.origin(), entry.sequence()),
            "typo",
            false,
            sale.key(),
            voids ? null : type -> new Value("application/json", sale.payload().getBytes(UTF_8)));
    Supplier<Outcome> correcting =
        () ->
            node.commit(
                    node.apps.corrections().correcting(entry.stream(), List.of(change), "ann", 0))
                .get(0);
    Outcome outcome;
    try {
      outcome =
          voids || model.isReadable(sale) || node.views.all().isEmpty()
              ? correcting.get()
              : storeUnreadable(node, named, correcting);
    } catch (PartRefusedException e) {
      trace.accept("  refused: " + e.getMessage());
      here.values().removeIf(one -> hasExpired(node, one));
      requireCause(e, cluster, named, here);
      return;
    }
    if (outcome.kind() == Outcome.Kind.UNCHANGED) {
      trace.accept("  unchanged");
      unless(
          voids
              && model.versionsOf(named).stream()
                  .anyMatch(one -> one.corrects != null && (one.isVoid || one.state != State.LIVE)),
          "a new correction is stored",
          named);
    } else {
      acknowledged(cluster, named, sale, voids, outcome.entry());
    }
  }

  /**
   * A node refuses a replacement that its view cannot read. A log can still have one, as from
   * before the view was defined, so this then stores it without that check.
   */
  private Outcome storeUnreadable(Server node, Copy named, Supplier<Outcome> correcting) {
    try {
      Outcome outcome = correcting.get();
      unless(
          model.versionsOf(named).stream()
              .anyMatch(one -> !one.isVoid && !model.isReadable(one.sale)),
          "an unreadable replacement is refused",
          named);
      return outcome;
    } catch (PartRefusedException e) {
      if (!(e.getCause() instanceof UnreadableReplacementException)) {
        throw e;
      }
    }
    node.apps.corrections().checkReplacementsWith(List::of, company.clock::now);
    try {
      return correcting.get();
    } finally {
      node.apps.corrections().checkReplacementsWith(node.views::all, company.clock::now);
    }
  }

  /** Retention first records that an entry has expired, and removes its body in a later step. */
  private static boolean hasExpired(Server node, Entry entry) {
    return node.disk.store().named(ExpiryCell.KIND, entry.stream()).stream()
        .map(ExpiryCell::upTo)
        .anyMatch(
            last -> last.origin().equals(entry.origin()) && last.version() >= entry.version());
  }

  private void requireCause(
      PartRefusedException refusal, Cluster cluster, Copy named, Map<Copy, Entry> here) {
    if (refusal.getCause() instanceof ReplicationException unavailable) {
      throw unavailable;
    }
    unless(
        refusal.getCause() instanceof ForbiddenException
            ? cluster
                .first()
                .transfers
                .link()
                .filter(link -> link.status().rules() == null)
                .isPresent()
            : model.versionsOf(named).stream()
                .anyMatch(one -> one.state != State.LIVE || !here.containsKey(one)),
        "only an event whose values are gone cannot be corrected",
        named,
        refusal.getMessage());
  }

  private void acknowledged(Cluster cluster, Copy named, Sale sale, boolean voids, Entry entry) {
    Copy original = originalOf(entry);
    unless(
        named.original().equals(original) || model.versionsOf(named).contains(original),
        "a correction is of the event that was named",
        named,
        original);
    Copy copy = new Copy(sale, entry.timestamp(), cluster.name, original, voids);
    // A shop's erasure of a key also takes the replacements that headquarters writes while it is on
    // its way.
    boolean erasedAtShop =
        !original.site.equals(cluster.name)
            && original.state != State.LIVE
            && original.sale.key().equals(sale.key());
    if (erasedAtShop || model.versionsOf(named).stream().anyMatch(one -> one.takesCorrections)) {
      model.doubt(copy, "a correction that has crossed an erasure");
    }
    model.copies.add(copy);
    model.corrected(original);
    tills.places.put(
        copy, new Appended(entry.origin(), entry.sequence(), entry.timestamp(), false));
    if (cluster.equals(company.hq)) {
      copy.stored = 1;
      model.arrived(entry.timestamp(), original, copy);
    }
  }

  /**
   * Of an event's copies, the one that a correction names. It gives a view without time its period.
   */
  Copy originalOf(Entry correction) {
    String site = correction.stream().substring("sales.".length());
    return model.find(site, Correction.named(correction.mediaType()).appended()).orElseThrow();
  }
}
