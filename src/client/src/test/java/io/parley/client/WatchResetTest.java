package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static io.parley.client.UnreliableNode.page;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A watcher keeps no value that its node does not have. */
class WatchResetTest {
  private static final String SYNCED = page();
  private static final String RESET = "event: reset\ndata: {\"reset\":true}\n\n";
  private static final String REGISTER =
      page(
          """
      {"register":"r","text":"a","mediaType":"text/plain","stamp":"s","timestamp":"2026-01-01T00:00:00Z"}\
      """);

  private static String counter(int value) {
    return page("{\"counter\":\"c\",\"value\":\"" + value + "\"}");
  }

  @Test
  void aResetDropsOnlyValuesThatDoNotComeAgain() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      node.stream(
          SYNCED
              + counter(5)
              + RESET
              + counter(5)
              + SYNCED
              + counter(6)
              + RESET
              + SYNCED
              + counter(1));
      List<Integer> told = new CopyOnWriteArrayList<>();
      parley.counter("c").watch(value -> told.add(value.intValue()));
      eventually("the last value", () -> told, values -> values.contains(1));
      assertEquals(List.of(0, 5, 6, 0, 1), told.stream().limit(5).toList());
    }
  }

  @Test
  void aMaximumThatWasResetIsEmpty() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      String five = page("{\"maximum\":\"m\",\"value\":\"5\"}");
      // Without the resets, a slow listener would get only the last value.
      node.stream(five + RESET + page("{\"maximum\":\"m\",\"deleted\":true}") + RESET + five);
      List<OptionalLong> told = new CopyOnWriteArrayList<>();
      parley.maximum("m").watch(told::add);
      eventually("three values", () -> told, values -> values.size() >= 3);
      assertEquals(
          List.of(OptionalLong.of(5), OptionalLong.empty(), OptionalLong.of(5)),
          told.stream().limit(3).toList());
    }
  }

  @Test
  void aRegisterThatTheNextStreamOmitsIsGone() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      node.stream(REGISTER + SYNCED);
      List<Optional<String>> told = new CopyOnWriteArrayList<>();
      parley.register("r", Codec.text()).watch(now -> told.add(now.map(Stored::value)));
      eventually("the value", told::size, size -> size > 0);
      node.stream(SYNCED);
      int before = node.asked();
      eventually("more streams", node::asked, asked -> asked > before + 4);
      assertEquals(List.of(Optional.of("a"), Optional.empty()), told);
    }
  }
}
