package io.parley.client;

import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Test;

class DefineIfAbsentTest {
  private static final String SALES = "{\"streams\":[\"orders\"]}";

  @Test
  void onlyAViewThatIsAbsentNeedsAnAdministrator() throws IOException {
    try (LoopbackCluster cluster = new LoopbackCluster();
        Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("test", "test").connect()) {
      View view = parley.view("sales");
      cluster.next("/views/sales", problem(403, "forbidden", "needs parley-admin"));
      assertEquals(
          403, assertThrows(RefusedException.class, () -> view.defineIfAbsent(SALES)).status());

      String defined = view.define(SALES).definition();
      cluster.next("/views/sales", problem(403, "forbidden", "needs parley-admin"));
      assertEquals(defined, view.defineIfAbsent("{\"streams\":[\"other\"]}").definition());
    }
  }
}
