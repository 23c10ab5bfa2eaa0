package io.parley.app.view.service;

import static io.parley.app.view.service.ViewModel.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.view.EventTime;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.Total;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StoreException;
import io.parley.retention.StreamPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** I24: a view's answers follow from the entries alone, whatever happened on the way. */
class ViewSimulationTest {
  private static final String VIEW = "usage";

  private final List<ViewNode> nodes = new ArrayList<>();
  private LocalNetwork network;
  private Random random;

  @Test
  void afterSplitsCopiesErasuresExpiryAndFailuresEveryNodeAnswersAsTheModel(TestInfo test) {
    Seeds.of(test, Trials.of(200)).run(seed -> new ViewSimulationTest().simulate(seed));
  }

  /** Changes the fields, so each seed needs its own instance. */
  private void simulate(long seed) {
    random = new Random(seed);
    network = new LocalNetwork(1_800_000_000_000_000L, seed);
    List.of("a", "b", "c").forEach(id -> nodes.add(ViewNode.inMemory(id, network)));
    network.settle();
    nodes.get(0).define(VIEW, ViewModel.DEFINITION);
    for (int round = 0; round < 3; round++) {
      for (int step = 0; step < 150; step++) {
        step(nodes.get(random.nextInt(nodes.size())));
      }
      network.split(List.of());
      if (round == 2) {
        nodes.add(ViewNode.inMemory("late", network));
      }
      network.clean();
      nodes.forEach(this::check);
    }
  }

  private void step(ViewNode node) {
    switch (random.nextInt(50)) {
      case 0 -> network.split(List.of(Set.of(node.local.id())));
      case 1 -> network.split(List.of());
      case 2 -> node.erase("k" + random.nextInt(6));
      case 3, 4 -> eraseAnEntry(node);
      case 5 -> retain(node);
      case 6 -> restart(node);
      case 7 -> node.next = pick(random, ViewNode.Failure.values());
      case 8, 9, 10, 11, 12 -> network.round();
      case 13, 14, 15, 16, 17, 18, 19 -> advance(node);
      default -> append(node);
    }
  }

  private void restart(ViewNode node) {
    if (random.nextBoolean()) {
      node.views.flush();
    }
    node.restartViews();
  }

  private void append(ViewNode node) {
    int id = random.nextInt(150);
    // Most repeats of an id have its first content.
    Random content = id < 100 && random.nextInt(5) > 0 ? new Random(id * 7919L) : random;
    node.append(
        pick(content, "use.a", "use.a", "use.a", "use.b", "other"),
        pick(content, "k0", "k1", "k2", "k3", "k4", null),
        id < 100 ? "id" + id : null,
        ViewModel.payload(content));
  }

  private void eraseAnEntry(ViewNode node) {
    List<Entry> entries = node.local.entries();
    if (!entries.isEmpty()) {
      Entry one = entries.get(random.nextInt(entries.size()));
      node.write(
          node.data
              .retention()
              .erasing(
                  one.origin(),
                  one.sequence(),
                  "asked",
                  null,
                  state -> new StoreException("", null)));
    }
  }

  private void retain(ViewNode node) {
    RetentionLimits limits = new RetentionLimits(0, 60 + random.nextInt(100), 0);
    node.local.write(
        batch -> {
          new StreamPolicy("use.a", limits, RetentionLimits.NONE, true).write(batch);
          return true;
        });
  }

  private static void advance(ViewNode node) {
    try {
      node.views.advance();
    } catch (StoreException e) {
      assertEquals("the commit has failed", e.getMessage());
    }
  }

  private void check(ViewNode node) {
    node.next = ViewNode.Failure.NONE;
    ViewModel model = new ViewModel(node.local.entries());
    for (int i = 0; i < 25; i++) {
      ViewModel.Query query = ViewModel.Query.random(random);
      int limit = pick(random, 1, 7, 1000);
      Map<List<String>, List<String>> totals = new HashMap<>();
      for (Total total : node.totals(VIEW, query.toString(), limit)) {
        List<String> name = new ArrayList<>(total.group());
        name.add(0, query.window().isEmpty() ? "" : EventTime.instant(total.start()).toString());
        assertNull(totals.put(name, total.values()), query::toString);
      }
      assertEquals(model.totals(query), totals, query::toString);
      assertEquals(
          model.search(query),
          node.search(VIEW, query.toString(), limit).stream().map(ViewRow::stamp).toList(),
          query::toString);
    }
    assertEquals(
        model.listed, node.rejected(VIEW).stream().map(ViewRow::stamp).collect(Collectors.toSet()));
    Counts counts = node.views.get(VIEW).status(stream -> true).counts();
    assertEquals(model.listed.size(), counts.conflicts() + counts.rejected());
    assertEquals(node.search(VIEW, "", 1000).size(), counts.entries());
  }
}
