package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import io.parley.client.testing.LoopbackCluster;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The registers of a prefix, as a list and as a map. */
class RegistersTest {
  @Test
  void aListTakesOneRequestForEachMebibyte() throws IOException {
    try (LoopbackCluster cluster = new LoopbackCluster();
        Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("a", "b").connect()) {
      for (int i = 0; i < 8; i++) {
        parley.register("small." + i, Codec.text()).put("ü" + i);
        parley.register("large." + i, Codec.bytes()).put(new byte[200_000]);
      }
      List<String> reads = new CopyOnWriteArrayList<>();
      cluster.otherwise(
          exchange -> {
            if (exchange.getRequestURI().getPath().contains("registers")) {
              reads.add(exchange.getRequestURI().toString());
            }
            cluster.serve(exchange);
          });
      Map<String, Stored<String>> small = parley.registers("small.", Codec.text()).list();
      assertEquals("ü7", small.get("small.7").value());
      assertEquals(1, reads.size());
      assertEquals(8, parley.registers("large.", Codec.bytes()).list().size());
      assertEquals(3, reads.size());
    }
  }

  @Test
  void aMapFollowsTheClusterAndSaysWhenItIsStale() throws Exception {
    InMemoryCluster cluster = InMemoryCluster.start(2);
    try (Parley parley = cluster.connection("n2").connect()) {
      Register<String> tea = cluster.client().register("price.tea", Codec.json());
      tea.put("3");
      RegisterMap<Long> prices = parley.registers("price.", Codec.json(Long.class)).map();
      assertTrue(prices.awaitCurrent(Eventually.DEADLINE));
      assertEquals(Map.of("price.tea", 3L), prices);
      assertThrows(UnsupportedOperationException.class, prices::clear);

      tea.put("[]");
      eventually("unreadable", () -> assertTrue(prices.isStale()));
      cluster.client().register("price.milk", Long.class).put(2L);
      tea.delete();
      eventually("followed", () -> assertEquals(Map.of("price.milk", 2L), prices));
      assertTrue(prices.awaitCurrent(Eventually.DEADLINE));

      cluster.close();
      eventually("disconnected", () -> assertTrue(prices.isStale()));
      assertEquals(2L, prices.get("price.milk"));
    }
  }
}
