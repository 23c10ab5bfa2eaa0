package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.testing.InMemoryCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The calls that spare an application a codec, options or versions. */
class ShortFormsTest {
  @Test
  void aMapGivesItsPlainValuesInTheOrderOfTheirKeys() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      ParleyMap<Integer> cart = cluster.client().map("cart", Integer.class);
      assertEquals(Map.of(), cart.toMap());
      cart.put("tea", 2);
      cart.put("eggs", 6);

      Map<String, Integer> plain = cart.toMap();
      assertEquals(
          List.of(Map.entry("eggs", 6), Map.entry("tea", 2)), List.copyOf(plain.entrySet()));
      assertThrows(UnsupportedOperationException.class, plain::clear);
    }
  }

  @Test
  void concurrentValuesGiveTheLatestOrTheMergedOne() {
    try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
      ParleyMap<Integer> cart = cluster.client("n1").map("cart", Integer.class);
      cluster.split();
      cart.put("eggs", 6);
      cluster.client("n2").map("cart", Integer.class).put("eggs", 4);
      cluster.heal();

      assertEquals(Map.of("eggs", 4), cart.toMap());
      assertEquals(Map.of("eggs", 6), cart.merging(Math::max).toMap());
    }
  }

  @Test
  void theRegistersOfAPrefixTakeAClass() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      Parley parley = cluster.client();
      parley.register("price.tea", Integer.class).put(3);
      assertEquals(3, parley.registers("price.", Integer.class).list().get("price.tea").value());
    }
  }

  @Test
  void aTypedStreamAppendsWithoutOptionsOrWaiting() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      TypedStream<Long> numbers = cluster.client().stream("numbers", Codec.longs());
      Entry entry = numbers.log().entry(numbers.appendAsync(7L).join()).orElseThrow();
      assertEquals("numbers", entry.stream());
      assertEquals(7L, numbers.valueOf(entry));
    }
  }
}
