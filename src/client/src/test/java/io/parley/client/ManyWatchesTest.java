package io.parley.client;

import static io.parley.client.internal.watch.Selector.Kind.COUNTER;
import static io.parley.client.internal.watch.Selector.Kind.REGISTER;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.watch.Selector;
import io.parley.client.internal.watch.StreamQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Any number of watches fits into one stream. */
class ManyWatchesTest {
  @Test
  void fewNamesAreAskedForExactly() {
    assertEquals(
        "counter=a&counter=ab&registers=a",
        StreamQuery.of(
            List.of(
                Selector.name(COUNTER, "ab"),
                Selector.name(COUNTER, "a"),
                Selector.name(REGISTER, "a"),
                Selector.prefix(REGISTER, "a"))));
  }

  @ParameterizedTest
  @CsvSource({"65, 8", "1000, 8", "10000, 30", "40, 200"})
  void theQueryCoversEveryNameWithinTheNodesLimits(int names, int length) {
    Random random = new Random(names);
    List<String> letters = List.of("a", "b", "&", " ", "😀", "😁");
    List<Selector> wanted = new ArrayList<>();
    for (int i = 0; i < names; i++) {
      wanted.add(
          Selector.name(
              i % 2 == 0 ? COUNTER : REGISTER,
              random
                  .ints(length, 0, letters.size())
                  .mapToObj(letters::get)
                  .collect(Collectors.joining())));
    }
    String query = StreamQuery.of(wanted);
    List<String> parameters = List.of(query.split("&"));
    assertTrue(parameters.size() <= 64 && query.length() <= 4000, query);
    for (Selector name : wanted) {
      String asPrefix = Selector.prefix(name.kind(), name.text()).parameter();
      assertTrue(
          parameters.contains(name.parameter())
              || parameters.stream().anyMatch(asPrefix::startsWith),
          name::toString);
    }
  }

  @Test
  void eachOfAThousandGetsItsOwnValueOrThatItIsNotSet() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = ParleyTest.connect(node.uri())) {
      node.stream(
          UnreliableNode.page(
              IntStream.range(500, 1500)
                  .mapToObj(i -> "{\"counter\":\"c" + i + "\",\"value\":\"" + i + "\"}")
                  .toArray(String[]::new)));
      Map<String, String> expected = new HashMap<>();
      Map<String, String> reported = new ConcurrentHashMap<>();
      for (int i = 0; i < 1000; i++) {
        String name = "c" + i;
        expected.put(name, (i < 500 ? 0 : i) + ";");
        parley.counter(name).watch(value -> reported.merge(name, value + ";", String::concat));
      }
      eventually("all have reported", reported::size, size -> size == 1000);
      assertEquals(expected, reported);
    }
  }
}
