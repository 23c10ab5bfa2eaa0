package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import io.parley.app.site.service.transfer.Host;
import io.parley.node.error.MergeConflictException;
import io.parley.node.state.Appended;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sends sales, and tells the model what was acknowledged. */
final class Tills {
  /** Where each copy was appended. */
  final Map<Copy, Appended> places = new HashMap<>();

  private final Company company;
  private final Model model;
  private final Consumer<String> trace;

  Tills(Company company, Model model, Consumer<String> trace) {
    this.company = company;
    this.model = model;
    this.trace = trace;
  }

  void send(Sale sale, Server node) {
    Step.require(!model.isAmbiguous(sale, company.clock.now()) && !reusesUnheardId(sale, node));
    Identity identity = sale.id() == null ? null : Identity.of(sale.id());
    NewEntry entry =
        new NewEntry(
            "sales." + sale.site(),
            "application/json",
            sale.payload().getBytes(UTF_8),
            new EntryAttributes(sale.key(), identity, null));
    try {
      Appended appended =
          Host.await(node.data.log().append(List.of(entry), null).toCompletableFuture()).get(0);
      if (appended.duplicate()) {
        trace.accept("  a duplicate");
        requireKnownId(sale);
      } else {
        Copy copy = model.acknowledged(sale, appended.timestamp());
        copy.stored = sale.site().equals(Company.HQ) ? 1 : 0;
        places.put(copy, appended);
      }
    } catch (MergeConflictException e) {
      trace.accept("  a conflict");
      requireKnownId(sale);
    }
  }

  /** After a long split, the product cannot tell a reused id from a conflict, and reports one. */
  private boolean reusesUnheardId(Sale sale, Server node) {
    long forgotten = company.clock.now() - Clock.micros(Model.ID_RETENTION);
    return model.copies.stream()
        .filter(
            one ->
                Model.shareId(one.sale, sale) && !one.sale.equals(sale) && one.appended < forgotten)
        .map(places::get)
        .anyMatch(place -> node.state().of(place.origin()).log().size() <= place.sequence());
  }

  private void requireKnownId(Sale sale) {
    Disagreement.unless(
        model.copies.stream().anyMatch(one -> Model.shareId(one.sale, sale)),
        "a new id is accepted",
        sale);
  }
}
