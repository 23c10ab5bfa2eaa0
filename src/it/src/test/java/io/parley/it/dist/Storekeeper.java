package io.parley.it.dist;

import static io.parley.it.dist.Accountant.CUSTOMER;
import static io.parley.it.dist.DistributionIT.assertHas;
import static io.parley.it.dist.StockBook.CAKE;
import static io.parley.it.dist.StockBook.TEA;
import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Parley;
import io.parley.client.ReplicationLevel;
import io.parley.it.support.Eventually;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Runs the {@link Depot} in {@link YearIT}, and compares it with the {@link StockBook}. */
@NullMarked
final class Storekeeper implements AutoCloseable {
  private final Books books;
  private final StockBook book;
  private final String token;

  /** The application's one client, which outlasts the node's restarts and its restore. */
  private final Parley parley;

  private final Depot depot;
  private int round;

  /** The units that were ordered before the latest complete checkpoint. */
  private Map<String, Integer> saved = Map.of();

  Storekeeper(Books books, Office hq) {
    this.books = books;
    this.book = books.stock();
    hq.run(
        """
        parley tokens create $1 --role writer --append-streams $1 --read-streams $1 \\
          --read-names $1 --write-names $1 -o $1.token""",
        Depot.NAME);
    this.token = hq.run("cat $1.token", Depot.NAME);
    this.parley = connect(hq);
    this.depot = new Depot(parley);
  }

  /** Each call ends in a crash of the pickers, and with a cart that could not be ordered. */
  void trade() {
    round++;
    List<Picker> pickers = recover(parley);
    deliver(TEA, 1_000);
    deliver(CAKE, 50 + round);
    book.offer("Offer " + round);
    depot.offer().put("Offer " + round);
    if (books.knows("carl")) {
      wish("carl", TEA, 100 + round);
      order("carl");
      wish("carl", CAKE, 1);
    }
    // Cake has arrived, so Bolt also gets the tea of the order that was refused last time.
    wish("bolt", CAKE, round);
    order("bolt");
    pickers.forEach(Picker::catchUp);
    pickers.forEach(picker -> picker.save(2 * round));
    saved = book.units();

    // The last cake can be sold, but not one more.
    wish(CUSTOMER, TEA, 200 + round);
    wish(CUSTOMER, CAKE, book.left(CAKE));
    order(CUSTOMER);
    wish("bolt", TEA, 300 + round);
    wish("bolt", CAKE, 1);
    assertFalse(depot.checkOut("bolt"), "an order of cake that is sold out");
    // Only one picker saves, so nobody may recover from this checkpoint.
    pickers.get(0).catchUp();
    pickers.get(0).save(2 * round + 1);
  }

  void forget(String customer) {
    depot.forget(customer);
  }

  /** Asks one node through a new client. Every write has waited for it, so nothing may lag. */
  void check(Office node) {
    String at = " at " + node.name;
    try (Parley client = connect(node)) {
      assertEquals(book.figures(), new Depot(client).figures(), "the depot" + at);
      List<Picker> pickers = recover(client);
      assertEquals(saved, units(pickers), "the recovered pickers" + at);
      pickers.forEach(Picker::catchUp);
      assertEquals(book.units(), units(pickers), "the pickers" + at);
    }
  }

  /**
   * Lets a faulty script change a value of every type, and reverts that at the given node.
   *
   * @param meanwhile makes a correct change of other names, which the revert must leave alone
   */
  void revertMistake(Office node, List<Office> all, Runnable meanwhile) {
    String id = "before-cleanup-" + round;
    node.run("parley checkpoints open $1 --wait", id);
    depot.stock(TEA).reset();
    depot.stock(CAKE).add(1_000);
    depot.stock("test").add(5);
    depot.cart("bolt").remove(TEA);
    depot.cart("bolt").put(CAKE, 99);
    depot.buyers().remove(CUSTOMER);
    depot.largestLine().raise(1_000_000);
    depot.offer().put("Everything is free");
    meanwhile.run();
    Depot.Figures wrong = depot.figures();
    assertNotEquals(book.figures(), wrong);

    String revert = "parley checkpoints revert $1 --prefix $2.";
    String preview = node.run(revert + " || echo \"exit code $?\"", id, Depot.NAME);
    assertHas("depot.stock.tea", preview);
    assertHas("exit code 6", preview);
    assertEquals(wrong, depot.figures(), "the depot after a revert that nobody has agreed to");
    assertHas("Reverted 8 items", node.run(revert + " --yes", id, Depot.NAME));
    check(node);
    // A revert does not wait for the other nodes.
    all.forEach(other -> eventually("the revert at " + other.name, () -> check(other)));
  }

  private void deliver(String item, int quantity) {
    book.deliver(item, quantity);
    depot.stock(item).add(quantity);
  }

  private void wish(String customer, String item, int quantity) {
    book.wish(customer, item, quantity);
    depot.cart(customer).put(item, quantity);
  }

  private void order(String customer) {
    book.order(customer);
    assertTrue(depot.checkOut(customer), "the order of " + customer);
  }

  private static List<Picker> recover(Parley client) {
    return StockBook.ITEMS.stream().sorted().map(item -> new Picker(client, item)).toList();
  }

  private static Map<String, Integer> units(List<Picker> pickers) {
    return pickers.stream().collect(toMap(picker -> picker.item, Picker::units));
  }

  private Parley connect(Office node) {
    return Parley.at(URI.create(node.url()))
        .token(() -> token)
        .level(ReplicationLevel.MAJORITY.within(Duration.ofSeconds(25)))
        .timeout(Eventually.DEADLINE)
        .connect();
  }

  @Override
  public void close() {
    parley.close();
  }
}
