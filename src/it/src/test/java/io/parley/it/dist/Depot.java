package io.parley.it.dist;

import static java.util.stream.Collectors.toMap;

import io.parley.client.AppendOptions;
import io.parley.client.AtomicBatch;
import io.parley.client.BelowFloorException;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.Floor;
import io.parley.client.Maximum;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.Register;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The company's own application in {@link YearIT}. It follows the recipes for a cart and stock. */
@NullMarked
final class Depot {
  /** The name of its stream and its series of checkpoints. All its other names begin with this. */
  static final String NAME = "depot";

  private static final String STOCK = NAME + ".stock.";
  private static final String CART = NAME + ".cart.";
  private static final Floor FLOOR = new Floor(0, "n1");

  /** All that the application keeps, apart from its checkpoints. The orders are sorted. */
  record Figures(
      Map<String, Integer> stock,
      Map<String, Map<String, Integer>> carts,
      List<String> orders,
      Set<String> buyers,
      long largestLine,
      String offer) {}

  private final Parley parley;

  Depot(Parley parley) {
    this.parley = parley;
  }

  Counter stock(String item) {
    return parley.counter(STOCK + item);
  }

  ParleyMap<Integer> cart(String customer) {
    return parley.map(CART + customer, Integer.class);
  }

  ParleySet buyers() {
    return parley.set(NAME + ".buyers");
  }

  Maximum largestLine() {
    return parley.maximum(NAME + ".largest-line");
  }

  Register<String> offer() {
    return parley.register(NAME + ".offer", Codec.text());
  }

  /** Orders the whole cart. If the stock lacks any of it, nothing changes. */
  boolean checkOut(String customer) {
    AtomicBatch batch = parley.batch().add(buyers(), customer);
    cart(customer)
        .entries()
        .forEach(
            (item, read) -> {
              AppendOptions line = AppendOptions.DEFAULT.withKey(customer).withId(read.version());
              batch
                  .append(parley.stream(NAME), read.value() + " " + item, Codec.text(), line)
                  .subtract(stock(item), read.value(), FLOOR)
                  .raise(largestLine(), read.value())
                  .remove(cart(customer), item, read.version());
            });
    try {
      batch.commit();
      return true;
    } catch (BelowFloorException e) {
      return false;
    }
  }

  /** Deletes what an erasure of the customer's entries does not reach. */
  void forget(String customer) {
    cart(customer).clear();
    buyers().remove(customer);
  }

  Figures figures() {
    EventLog.Page orders = parley.stream(NAME).read("", 1_000);
    return new Figures(
        parley.counters(STOCK).list().entrySet().stream()
            .collect(
                toMap(
                    item -> item.getKey().substring(STOCK.length()),
                    item -> item.getValue().intValueExact())),
        parley.listMaps(CART).stream()
            .map(name -> name.substring(CART.length()))
            .collect(toMap(customer -> customer, customer -> cart(customer).toMap())),
        orders.entries().stream()
            .filter(Entry::hasPayload)
            .map(line -> line.key().orElseThrow() + " " + line.as(Codec.text()))
            .sorted()
            .toList(),
        buyers().members(),
        largestLine().value().orElse(0),
        offer().get().map(stored -> stored.value()).orElse(""));
  }
}
