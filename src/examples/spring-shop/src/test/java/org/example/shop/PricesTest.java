package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.testing.InMemoryCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(properties = {"parley.in-memory=true", "parley.cache.timeout=1m"})
class PricesTest {
  @Autowired Prices prices;
  @Autowired InMemoryCluster cluster;

  @Test
  void aPriceIsKeptForTenMinutes() {
    assertEquals(prices.centsOf("tea"), prices.centsOf("tea"));
    assertEquals(List.of("shop.cache.prices"), cluster.client().listMaps("shop."));
    cluster.advance(Duration.ofMinutes(10));
    assertEquals(List.of(), cluster.client().listMaps("shop."));
  }
}
