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
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** Makes sales, sends them, and tells the model what was acknowledged. */
final class Tills {
  private static final long HOUR = Clock.micros(Duration.ofHours(1));
  private static final long DAY = 24 * HOUR;

  /** Where each copy was appended. */
  final Map<Copy, Appended> places = new HashMap<>();

  private final Company company;
  private final Model model;
  private final Consumer<String> trace;
  private Random random;
  private int sales;

  Tills(Company company, Model model, Consumer<String> trace) {
    this.company = company;
    this.model = model;
    this.trace = trace;
  }

  /** Takes a step that sends. A new sale goes to this site. */
  void take(Step.Kind kind, Cluster site, Random ofStep) {
    random = ofStep;
    switch (kind) {
      case RETRY -> earlierSale().ifPresent(this::send);
      case REUSE -> earlierSale().filter(model::isReadable).map(this::reuse).ifPresent(this::send);
      case UNREADABLE -> send(spoil(newSale(site.name, newId(site))));
      default -> send(newSale(site.name, random.nextInt(6) == 0 ? null : newId(site)));
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Sites count for themselves, so they use the same ids. */
  private String newId(Cluster site) {
    return "r" + model.copies.stream().filter(one -> one.sale.site().equals(site.name)).count();
  }

  private Sale newSale(String site, String id) {
    long now = company.clock.now();
    long midnight = now - now % DAY;
    long nearMidnight = Math.min(now, midnight - HOUR + random.nextLong(2 * HOUR));
    long time = random.nextInt(3) == 0 ? nearMidnight : now - random.nextLong(DAY);
    BigDecimal amount = BigDecimal.valueOf(1 + random.nextInt(99_999), 2);
    return new Sale(++sales, site, id, "k" + random.nextInt(3), time, amount);
  }

  /** Prefers the latest, which may not have reached the other nodes yet. */
  private Optional<Sale> earlierSale() {
    List<Sale> all =
        model.copies.stream().map(one -> one.sale).filter(one -> one.id() != null).toList();
    List<Sale> some =
        random.nextBoolean() ? all : all.subList(Math.max(0, all.size() - 1), all.size());
    return some.isEmpty() ? Optional.empty() : Optional.of(any(some));
  }

  private Sale reuse(Sale first) {
    Sale next = newSale(first.site(), first.id());
    String key = random.nextBoolean() ? first.key() : next.key();
    Long time = random.nextInt(4) == 0 ? first.time() : next.time();
    return new Sale(next.number(), next.site(), next.id(), key, time, next.amount());
  }

  /** What a correction puts in a sale's place. It has another amount, and perhaps time and key. */
  Sale replacement(Sale first, Random ofStep) {
    random = ofStep;
    Sale other = reuse(first);
    Long time = random.nextBoolean() && first.time() != null ? first.time() : other.time();
    Sale next = new Sale(other.number(), other.site(), null, other.key(), time, other.amount());
    return random.nextInt(10) == 0 ? spoil(next) : next;
  }

  private Sale spoil(Sale sale) {
    return random.nextBoolean()
        ? new Sale(sale.number(), sale.site(), sale.id(), sale.key(), null, sale.amount())
        : new Sale(sale.number(), sale.site(), sale.id(), sale.key(), sale.time(), null);
  }

  private void send(Sale sale) {
    if (model.isAmbiguous(sale, company.clock.now())) {
      return;
    }
    Cluster site =
        company.clusters().stream()
            .filter(one -> one.name.equals(sale.site()))
            .findFirst()
            .orElseThrow();
    Server node = any(site.nodes());
    if (reusesUnheardId(sale, node)) {
      return;
    }
    Identity identity = sale.id() == null ? null : Identity.of(sale.id());
    NewEntry entry =
        new NewEntry(
            "sales." + sale.site(),
            "application/json",
            sale.payload().getBytes(UTF_8),
            new EntryAttributes(sale.key(), identity, null));
    trace.accept("send " + sale + " to " + node.id);
    try {
      Appended appended =
          Host.await(node.data.log().append(List.of(entry), null).toCompletableFuture()).get(0);
      if (appended.duplicate()) {
        trace.accept("  a duplicate");
        requireKnownId(sale);
      } else {
        Copy copy = model.acknowledged(sale, appended.timestamp());
        copy.stored = site.equals(company.hq) ? 1 : 0;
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
