package io.parley.client;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpHandler;
import io.parley.access.Logged;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import java.util.List;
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
}
