package io.parley.client;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpHandler;
import io.parley.access.Logged;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the client makes of responses about lost writes and erased mentions. */
class LossReportsTest {
  private final LoopbackCluster cluster = new LoopbackCluster();
  private final Parley parley =
      Parley.at(URI.create(cluster.url("n1"))).login("ada", "secret").connect();

  LossReportsTest() throws IOException {}

  @AfterEach
  void close() {
    parley.close();
    cluster.close();
  }

  private static HttpHandler lost(int writes) {
    return json(
        200,
        "{'items':[],'next':'x','more':false,'lost':{'writes':%d,'next':'y'}}".formatted(writes));
  }

  @Test
  void eachLossIsLoggedOnceAndTheCursorStays() {
    cluster.next("/log/feed", lost(2), lost(2), lost(5));
    try (Logged logged = new Logged()) {
      for (int i = 0; i < 3; i++) {
        assertEquals("x", parley.log().read("x", 1).next());
      }
      assertEquals(
          List.of("WARNING The log has lost 2", "WARNING The log has lost 5"),
          logged.lines().stream()
              .filter(line -> line.contains("has lost"))
              .map(line -> line.substring(0, line.indexOf(" writes")))
              .toList());
    }
  }

  private static HttpHandler erased(int entries, int left) {
    return json(
        200,
        """
        {'time':'2027-01-01T00:00:00Z','reason':'r','entries':%1$d,
        'unbilled':[{'view':'v','period':'2027-01','entries':%1$d}],
        'remaining':[{'view':'v','count':%2$d,'erasable':true},{'view':'v','count':1,'erasable':false}]}\
        """
            .formatted(entries, left));
  }

  @Test
  void mentionsAreErasedForAsLongAsFewerAreLeft() {
    cluster.next("/log/erasures", erased(1000, 7), erased(5, 2), erased(0, 2), erased(99, 0));
    Erasure erasure = parley.erasures().withMentions().eraseKey("ann", "r");
    assertEquals(1005, erasure.entries());
    assertEquals(Map.of("v", 1005L), erasure.unbilled());
    assertEquals(Map.of("v", 3L), erasure.remaining());
  }
}
