package io.parley.it.billing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.billing.Sums.Sum;
import io.parley.it.support.NodeClient;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Sells all the time, sends each sale until the shop acknowledges it, and keeps its own sums. */
@NullMarked
final class RetryingTill implements AutoCloseable {
  private static final int LANES = 2;
  private static final int CUSTOMERS = 12;
  private static final Duration PAUSE = Duration.ofMillis(15);

  /** With 409 the shop says that it has the id with another content, which no retry changes. */
  private static final Set<Integer> DECIDED = Set.of(200, 201, 409);

  private record Sale(String id, LocalDate day, String customer, long cents) {}

  private final NodeClient shop;
  private final Sums sums = new Sums();
  private final AtomicInteger numbers = new AtomicInteger();
  private final List<LocalDate> days = new CopyOnWriteArrayList<>();
  private final List<Routine> lanes = new ArrayList<>();

  RetryingTill(NodeClient shop, LocalDate firstDay, long seed) {
    this.shop = shop;
    days.add(firstDay);
    for (int lane = 0; lane < LANES; lane++) {
      Random random = new Random(seed + lane);
      List<Sale> sold = new ArrayList<>();
      lanes.add(new Routine("lane " + lane, PAUSE, () -> sell(random, sold)));
    }
  }

  private void sell(Random random, List<Sale> sold) {
    // Some sales are late, and so go into supplements.
    LocalDate day = random.nextInt(5) == 0 ? anyDay(random) : today();
    Sale sale =
        new Sale(
            "sale-" + numbers.incrementAndGet(),
            day,
            "customer-" + random.nextInt(CUSTOMERS),
            1 + random.nextInt(100_000));
    NodeClient.Answer response = send(sale);
    assertTrue(response.status() <= 201, () -> sale + ": " + response.body());
    sums.add(day.toString(), sale.customer(), new Sum(1, sale.cents()));
    sold.add(sale);
    if (random.nextInt(10) == 0) {
      // The shop must know an acknowledged sale, however often it was killed since.
      send(sold.get(random.nextInt(sold.size()))).expect(200);
    }
  }

  private NodeClient.Answer send(Sale sale) {
    String json = "{\"time\":\"%sT12:00:00Z\",\"cents\":%d}".formatted(sale.day(), sale.cents());
    String[] headers = {"Parley-Id", sale.id(), "Parley-Key", sale.customer()};
    return eventually(
        "the shop takes " + sale,
        () -> shop.call("POST", "/streams/sales.berlin/entries", NodeClient.JSON, json, headers),
        response -> DECIDED.contains(response.status()));
  }

  LocalDate today() {
    return days.get(days.size() - 1);
  }

  LocalDate anyDay(Random random) {
    return days.get(random.nextInt(days.size()));
  }

  void beginNextDay() {
    days.add(today().plusDays(1));
  }

  /** Waits until the shop has acknowledged this many further sales. */
  void awaitSales(int count) {
    long wanted = sums.total().sales() + count;
    eventually(
        count + " more sales",
        () -> sums.total().sales(),
        sales -> sales >= wanted || lanes.stream().anyMatch(Routine::hasEnded));
    lanes.stream().filter(Routine::hasEnded).forEach(Routine::finish);
  }

  /** Stops selling once every sale is acknowledged, and returns the sums. */
  Sums finish() {
    lanes.forEach(Routine::finish);
    return sums;
  }

  @Override
  public void close() {
    lanes.forEach(Routine::close);
  }
}
