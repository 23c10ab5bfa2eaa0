package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.client.testing.InMemoryCluster;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SiteTotalsTest {
  @Test
  void aTotalOfOneSiteLeadsOnlyToThatSitesEntries() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      View view = cluster.client().view("sales");
      view.define("{\"streams\":[\"sales\"]}");
      cluster.client().stream("sales").append("tea", Codec.text());
      ViewTotal own = view.totals("site").findFirst().orElseThrow();
      assertEquals(Optional.empty(), own.site());
      assertEquals(1, own.entries().count());
      assertEquals(0, view.ofSite("berlin").totals().count());

      ViewTotal berlin =
          new ViewTotal(Json.members("{\"site\":\"berlin\",\"fields\":{},\"values\":{}}"), view);
      assertEquals(Optional.of("berlin"), berlin.site());
      assertEquals(0, berlin.entries().count());
      assertNotEquals(
          berlin, new ViewTotal(Json.members("{\"site\":null,\"fields\":{},\"values\":{}}"), view));
    }
  }
}
