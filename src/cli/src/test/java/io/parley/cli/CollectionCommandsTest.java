package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CollectionCommandsTest extends ScriptedFixture {
  private List<String> listed(String command) {
    return rows(parley(command)).stream()
        .map(
            row ->
                row.replaceAll("\\d{4}-\\d\\d-\\d\\d[^|]*", "TIME")
                    .replaceAll("n\\d~\\w+:\\d+", "STAMP"))
        .toList();
  }

  @Test
  void setsAreListedAndMapsShowTheBeginningOfTheirValues() throws IOException {
    cluster.batch(
        """
        {'op':'add','name':'online','member':'ann','expires':'1h'}
        {'op':'add','name':'online','member':'bob'}
        {'op':'add','name':'staff','member':'cy'}
        {'op':'putEntry','name':'m','entry':'logo','base64':'AP8='}
        {'op':'putEntry','name':'m','entry':'motd','text':'a\\u001b[2J'}
        {'op':'putEntry','name':'m','entry':'price','json':2.50}
        """);
    assertEquals(List.of("NAME", "online", "staff"), listed("sets"));
    assertEquals(List.of("NAME", "staff"), listed("sets list s"));
    assertEquals(
        List.of("MEMBER|ADDED|EXPIRES", "ann|TIME|TIME", "bob|TIME|never"),
        listed("sets members online"));
    assertEquals(
        List.of("MEMBER|ADDED|EXPIRES", "bob|TIME|never"), listed("sets members online b"));
    assertEquals(
        List.of("Version: STAMP", "STAMP|ADDED|EXPIRES", "STAMP|TIME|never"),
        listed("sets get online bob"));
    parley("sets get online cy").expect(6, "cy");
    assertEquals(List.of("NAME", "m"), listed("maps"));
    assertEquals(
        List.of(
            "KEY|CHANGED|VALUES|LATEST",
            "logo|TIME|1|(binary, 2 B)",
            "motd|TIME|1|a<U+001B>[2J",
            "price|TIME|1|2.50"),
        listed("maps entries m"));
  }

  @Test
  void theOptionsBecomeHeaders() {
    List<Headers> sent = new CopyOnWriteArrayList<>();
    HttpHandler written =
        exchange -> {
          sent.add(exchange.getRequestHeaders());
          recorded(json(200, "{'values':1,'alone':true}")).handle(exchange);
        };
    cluster.next("/maps/cart/ada/entries/jam", written, written);
    Run claim = parley("maps put cart/ada jam --if-absent --expires 10m --nodes majority", "-2");
    assertEquals(
        "", claim.expect(0, "Wrote the key jam of the map cart/ada. It had no rival").err());
    parley("maps remove cart/ada jam --if-match a:1+b:2 --replaces a:1").expect(0, "stays");
    assertEquals(
        List.of("PUT /maps/cart%2Fada/entries/jam -2", "DELETE /maps/cart%2Fada/entries/jam"),
        requests);
    assertEquals(
        List.of("*", "10m", "majority"),
        Stream.of("If-None-Match", "Parley-Expires", "Parley-Nodes")
            .map(sent.get(0)::getFirst)
            .toList());
    assertEquals("\"a:1+b:2\"", sent.get(1).getFirst("If-Match"));
    assertEquals("a:1", sent.get(1).getFirst("Parley-Replaces"));
    assertNotNull(sent.get(1).getFirst("Idempotency-Key"));
  }

  @Test
  void aWriteSaysThatItDropsAnExpiry() {
    String dropped = "{'values':1,'droppedExpiry':'2031-01-01T00:00:00Z'}";
    cluster.next("/sets/s/members/a", json(200, dropped));
    cluster.next("/maps/m/entries/k", json(200, dropped));
    parley("sets add s a").expect(0, "was to expire at 2031-01-01T00:00:00Z");
    parley("maps put m k v").expect(0, "was to expire at 2031-01-01T00:00:00Z");
  }

  @Test
  void aWriteSaysThatItHasARivalOrIsNotConfirmed() {
    cluster.next(
        "/sets/s/members/a",
        json(200, "{'values':2}"),
        json(200, "{'values':1,'alone':false}"),
        json(202, "{'values':1}"));
    parley("sets add s a").expect(0, "has a rival");
    parley("sets add s a --nodes all").expect(0, "has a rival");
    parley("sets add s a --nodes all").expect(7, "not confirmed");
  }

  @Test
  void aNameThatLooksLikeAnotherPathIsEscaped() {
    cluster.otherwise(recorded(json(200, "{}")));
    parley("maps remove .. ../a").expect(0);
    assertEquals(List.of("DELETE /maps/%1B../entries/%1B..%252Fa"), requests);
  }

  @Test
  void badOptionsAreRefusedBeforeAnyRequest() {
    cluster.otherwise(recorded(json(200, "{}")));
    parley("sets add s a --if-absent --if-match x").expect(2, "exclude each other");
    parley("maps put m k v --replaces", " ").expect(2, "--replaces needs a value");
    parley("maps remove m", "").expect(2, "KEY: got");
    parley("sets members", "").expect(2, "SET: got");
    assertEquals(List.of(), requests);
  }
}
