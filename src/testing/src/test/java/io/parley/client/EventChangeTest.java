package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.json.JsonObject;
import io.parley.client.testing.InMemoryCluster;
import io.parley.it.support.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Consumers and processors that follow corrections. */
class EventChangeTest {
  private static final State<Long> SUMS = State.of("sums", Codec.longs());

  public record Sale(long amount) {}

  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private final Parley parley = cluster.client();
  private final TypedStream<Sale> sales = parley.stream("sales", Sale.class);
  private final Codec<Sale> codec = sales.codec();

  @AfterEach
  void close() {
    cluster.close();
  }

  private Processor processor(String group, boolean fromNow) {
    ProcessorBuilder builder =
        parley.processor(group).streams("sales").partitions(3).maxTries(1).states(SUMS);
    return (fromNow ? builder.fromNow() : builder)
        .withCorrections()
        .start(
            (change, partition) ->
                partition
                    .state(SUMS)
                    .merge(
                        change.key().orElseThrow(),
                        change.difference(codec, Sale::amount),
                        Long::sum));
  }

  private static AppendOptions options(String id, String key) {
    return AppendOptions.DEFAULT.withId(id).withKey(key);
  }

  /** Reads a feed page by page, without a thread. */
  private final class Reader {
    final Map<String, Long> sums = new HashMap<>();
    final List<String> warnings = new ArrayList<>();
    String cursor = "";

    int catchUp(LogView log, int max) {
      JsonObject page = log.feed(cursor, max, true, false).join();
      page.objects("items", item -> EventChange.in(item, ref -> false, warnings::add)).stream()
          .flatMap(List::stream)
          .forEach(
              change ->
                  sums.merge(
                      change.key().orElse(""), change.difference(codec, Sale::amount), Long::sum));
      cursor = page.text("next");
      return 1 + (page.isTrue("more") ? catchUp(log, max) : 0);
    }
  }

  private static Map<String, Long> nonZero(Map<String, Long> sums) {
    Map<String, Long> copy = new HashMap<>(sums);
    copy.values().removeIf(sum -> sum == 0);
    return copy;
  }

  @Test
  void aConsumerGetsTheOldAndTheNewValue() throws Exception {
    Appended original = sales.append(new Sale(91), options("a", "acme"));
    sales.log().eventWithId("a").replace(new Sale(19), codec, "swapped");
    sales.log().eventWithId("a").markVoid("returned");
    List<EventChange> got = new CopyOnWriteArrayList<>();
    try (LogConsumer consumer = sales.log().changeConsumer(CursorStore.inMemory(), got::addAll)) {
      new Thread(consumer).start();
      eventually(
          "all",
          () ->
              assertEquals(
                  List.of(91L, -72L, -19L),
                  got.stream().map(change -> change.difference(codec, Sale::amount)).toList()));
    }
    Entry replacement = got.get(1).after().orElseThrow();
    assertEquals(Optional.of(new Sale(91)), got.get(1).before().map(sales::valueOf));
    assertEquals(Optional.of("a"), replacement.identity().flatMap(EntryIdentity::id));
    assertEquals(original.timestamp(), replacement.id().timestamp());
    assertEquals(Optional.of("swapped"), got.get(1).correction().flatMap(Correction::reason));
  }

  @Test
  void aCorrectionTakesThePlaceOfItsParkedEventAndSparesEventsBeforeTheStart() {
    sales.append(new Sale(1000), options("early", "acme"));
    cluster.advance(Duration.ofSeconds(1));
    try (Processor processor = processor("sums", true)) {
      sales.log().append("unreadable", Codec.text(), options("a", "acme"));
      processor.awaitCaughtUp(Eventually.DEADLINE);
      assertEquals(1, parley.group("sums").parked().size());
      sales.log().eventWithId("a").replace(new Sale(19), codec, "readable");
      sales.log().eventWithId("early").replace(new Sale(500), codec, "halved");
      processor.awaitCaughtUp(Eventually.DEADLINE);
    }
    assertEquals(Map.of("acme", 19L), parley.group("sums").read(SUMS));
    assertEquals(List.of(), parley.group("sums").parked());
  }

  @Test
  void anOldValueThatHasExpiredIsReported() {
    Reader reader = new Reader();
    sales.append(new Sale(91), options("a", "acme"));
    reader.catchUp(sales.log(), 10);
    sales.log().eventWithId("a").replace(new Sale(19), codec, "swapped");
    parley.retention("sales").confirmed().hardLimit(RetentionLimits.ofEntries(1));
    reader.catchUp(sales.log(), 10);
    assertEquals(1, reader.warnings.size());
  }

  @Test
  void largeOldValuesEndAPage() {
    Reader reader = new Reader();
    String large = "{\"amount\":1,\"note\":\"" + "x".repeat(200_000) + "\"}";
    List<Appended> all =
        IntStream.range(0, 8).mapToObj(i -> sales.log().append(large, Codec.json())).toList();
    reader.catchUp(sales.log(), 100);
    all.forEach(one -> sales.log().eventAt(one).markVoid("test"));
    assertEquals(2, reader.catchUp(sales.log(), 100));
    assertEquals(Map.of("", 0L), reader.sums);
  }

  static IntStream seeds() {
    return OrderedOutboxTest.seeds();
  }

  /**
   * The model is the view. Both sides of a split repeat, contradict, replace, move and void the
   * same few events.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void sumsEqualTheViews(int seed) {
    Random random = new Random(seed);
    parley
        .view("sums")
        .define("{\"streams\":[\"sales\"],\"values\":{\"sum\":{\"sum\":\"/amount\"}}}");
    Reader all = new Reader();
    Reader ofKey = new Reader();
    try (Processor processor = processor("sums", false)) {
      for (int round = 0; round < 4; round++) {
        cluster.split();
        for (int i = 0; i < 20; i++) {
          write(
              cluster.client("n" + (1 + random.nextInt(2))).stream("sales"),
              2 * round + random.nextInt(5),
              random);
        }
        LogView side = cluster.client("n" + (1 + random.nextInt(2))).stream("sales");
        for (int pass = 0; pass < 2; pass++) {
          all.catchUp(side, 1 + random.nextInt(9));
          ofKey.catchUp(side.ofKey("k0"), 5);
          processor.awaitCaughtUp(Eventually.DEADLINE);
          cluster.heal();
        }
        Map<String, Long> view = new HashMap<>();
        parley
            .view("sums")
            .totals("key")
            .forEach(
                total ->
                    view.put(
                        total.key().orElseThrow(),
                        total.number("sum").orElseThrow().longValueExact()));
        Reader late = new Reader();
        late.catchUp(side, 1000);
        assertEquals(
            List.of(view, view, view),
            Stream.of(all.sums, late.sums, parley.group("sums").read(SUMS))
                .map(EventChangeTest::nonZero)
                .toList());
        view.keySet().retainAll(Set.of("k0"));
        assertEquals(view, nonZero(ofKey.sums));
      }
    }
    assertEquals(List.of(), all.warnings);
  }

  private void write(EventLog log, int number, Random random) {
    LoggedEvent event = log.eventWithId("e" + number);
    try {
      switch (random.nextInt(6)) {
        case 0 -> event.markVoid("test");
        case 1 -> event.replace(new Sale(10 + random.nextInt(999)), codec, "test");
        case 2 ->
            event
                .withNewKey("k" + random.nextInt(4))
                .replace(new Sale(10 + random.nextInt(999)), codec, "test");
        default ->
            log.append(
                new Sale(1 + random.nextInt(2)), codec, options("e" + number, "k" + number % 4));
      }
    } catch (RefusedException e) {
      assertTrue(Set.of(404, 409).contains(e.status()), e::toString);
    }
  }

  @Test
  void theReplacementOfAnErasedEventMustNameItsKey() {
    parley.erasures().erase(sales.append(new Sale(91), options("a", "ann")), "asked");
    LoggedEvent event = sales.log().eventWithId("a");
    assertTrue(
        assertThrows(RefusedException.class, () -> event.replace(new Sale(19), codec, "typo"))
            .detail()
            .contains("Give it a key"));
    assertTrue(event.withNewKey("ann").replace(new Sale(19), codec, "typo").changed());
  }
}
