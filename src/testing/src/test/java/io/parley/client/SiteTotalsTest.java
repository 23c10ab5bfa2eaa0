package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.client.internal.json.Json;
import io.parley.client.testing.InMemoryCluster;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SiteTotalsTest {
  private static ViewTotal total(String json, View view) {
    return new ViewTotal(Json.members(json), view, ViewTotal.Notes.of(Json.members("{}")));
  }

  @Test
  void anUnknownCountIsEmpty() {
    ViewAccount account =
        new ViewAccount(
            Json.members("{\"lost\":null,\"sites\":[{\"site\":\"berlin\",\"billed\":2}]}"));
    assertEquals(OptionalLong.empty(), account.lost());
    assertEquals(OptionalLong.empty(), account.erased());
    assertEquals("berlin", account.sites().get(0).site().orElseThrow());
    assertEquals(OptionalLong.of(2), account.sites().get(0).billed());
  }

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

      ViewTotal berlin = total("{\"site\":\"berlin\",\"fields\":{},\"values\":{}}", view);
      assertEquals(Optional.of("berlin"), berlin.site());
      assertEquals(0, berlin.entries().count());
      assertNotEquals(berlin, total("{\"site\":null,\"fields\":{},\"values\":{}}", view));
    }
  }
}
