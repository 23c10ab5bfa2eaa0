package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RegistersCommandTest extends ScriptedFixture {
  @Test
  void aChangeIsRetriedUnderOneKey() {
    List<Headers> sent = new CopyOnWriteArrayList<>();
    HttpHandler written = recorded(json(200, "{'stamp':'s'}"));
    cluster.next(
        "/registers/price/tea",
        exchange -> {
          sent.add(exchange.getRequestHeaders());
          problem(503, "replication", "starting").handle(exchange);
        },
        exchange -> {
          sent.add(exchange.getRequestHeaders());
          written.handle(exchange);
        },
        written,
        written);
    parley("registers set price/tea --nodes all", "2 €").expect(0, "Set the register price/tea");
    parley("registers set price/tea -3.5 --json").expect(0, "{\"stamp\":\"s\"}");
    parley("registers delete price/tea").expect(0, "Deleted the register price/tea");
    assertEquals(
        List.of(
            "PUT /registers/price%2Ftea 2 €",
            "PUT /registers/price%2Ftea -3.5", "DELETE /registers/price%2Ftea"),
        requests);
    assertEquals("text/plain", sent.get(1).getFirst("Content-Type"));
    assertEquals("all", sent.get(1).getFirst("Parley-Nodes"));
    assertNotNull(sent.get(0).getFirst("Idempotency-Key"));
    assertEquals(sent.get(0).get("Idempotency-Key"), sent.get(1).get("Idempotency-Key"));
  }

  @Test
  void aValueCanHaveAnExpiryAndACondition() {
    List<Headers> sent = new CopyOnWriteArrayList<>();
    cluster.otherwise(
        exchange -> {
          sent.add(exchange.getRequestHeaders());
          json(200, "{'expires':'2031-01-01T00:00:00Z'}").handle(exchange);
        });
    parley("registers set a 1 --expires 10m --if-absent").expect(0, "expires at 2031-01-01");
    parley("registers set a 1 --if-match n1~1:2").expect(0);
    parley("registers set a 1 --if-match *").expect(0);
    assertEquals("10m", sent.get(0).getFirst("Parley-Expires"));
    assertEquals("*", sent.get(0).getFirst("If-None-Match"));
    assertEquals("\"n1~1:2\"", sent.get(1).getFirst("If-Match"));
    assertEquals("*", sent.get(2).getFirst("If-Match"));

    parley("registers set a 1 --if-absent --if-match *").expect(2, "exclude each other");
    parley("registers set a 1 --expires", " ").expect(2, "--expires needs a value");
    cluster.next("/registers/a", problem(412, "precondition-failed", "it has a value"));
    parley("registers set a 1 --if-absent").expect(6, "it has a value");
  }

  @Test
  void aDroppedExpiryIsReported() {
    cluster.next("/registers/a", json(200, "{'droppedExpiry':'2031-01-01T00:00:00Z'}"));
    parley("registers set a 1").expect(0, "was to expire at 2031-01-01T00:00:00Z");
  }

  @Test
  void anUnconfirmedDeletionHasNoBody() {
    cluster.next("/registers/a", json(202, ""));
    parley("registers delete a --nodes all").expect(7, "not confirmed");
  }

  @Test
  void aValueIsPrintedAsTextOrJson() throws IOException {
    put("price/tea", "2.50 €");
    assertEquals("2.50 €\n", parley("registers get price/tea").expect(0).out());
    Fields value = fields(parley("registers get price/tea --json").expect(0).out());
    assertEquals("2.50 €", value.text("text"));
    assertEquals(8, value.number("size"));
    parley("registers get price/rum").expect(6, "price/rum");
  }

  @Test
  void theListShortensAndEscapesValuesAndHidesThoseOfAppend() throws IOException {
    cluster.batch("{'op':'put','name':'logo','base64':'AP8='}");
    put("long", "x".repeat(101));
    put("motd", "a\u001b[2J\nb");
    put("append/s/1", "own");
    assertEquals(
        List.of(
            "NAME|CHANGED|VALUE",
            "logo|TIME|(binary, 2 B)",
            "long|TIME|" + "x".repeat(100) + "...",
            "motd|TIME|a<U+001B>[2J<U+000A>b"),
        listed("registers"));
    assertEquals(List.of("NAME|CHANGED|VALUE"), listed("registers list a"));
    assertEquals("append/s/1|TIME|own", listed("registers list append/").get(1));
    parley("registers list log --json").expect(0, "\"base64\":\"AP8=\"");
    typed("", "registers get logo").expect(0, "base64:AP8=");
    typed("", "registers get motd").expect(0, "a<U+001B>[2J\nb\n");
  }

  @Test
  void theListHasAllPagesButNoRegisterThatWasDeletedMeanwhile() throws IOException {
    put("a", "1");
    put("c", "3");
    cluster.next(
        "/registers",
        json(200, "{'items':[{'name':'c'},{'name':'b'}],'next':'b'}"),
        json(200, "{'items':[{'name':'a'}]}"));
    assertEquals(List.of("NAME|CHANGED|VALUE", "a|-|1", "c|-|3"), listed("registers"));
  }

  @Test
  void errorsNameTheirCause() {
    parley("registers get", "").expect(2, "NAME: got \"\"");
    parley("registers set a").expect(2, "VALUE");
    parley("registers set a", Character.toString(0xfffd)).expect(2, "locale");
    cluster.next("/registers/a", json(202, "{}"), problem(403, "forbidden", "no right"));
    parley("registers set a 1 --nodes all").expect(7, "--nodes all is not confirmed");
    parley("registers delete a").expect(3, "no right");
  }

  private void put(String name, String text) throws IOException {
    cluster.batch(Fields.of("op", "put", "name", name, "text", text).toString());
  }

  private List<String> listed(String command) {
    return rows(parley(command)).stream()
        .map(row -> row.replaceFirst("[0-9-]{10}T[0-9:]{8}Z", "TIME"))
        .toList();
  }

  @Test
  void anArgumentThatOnlyBeginsLikeHelpOrVersionIsAMistake() {
    for (String command :
        List.of(
            "registers delete -Vx9",
            "registers set mode -high",
            "registers set -Vx9 -- -h",
            "counters add -hits 1",
            "sets add s -Vip",
            "streams remove -yh",
            "registers -hx delete a",
            "status -V1",
            "-high")) {
      assertEquals("", parley(command).expect(2).out(), command);
    }
    parley("registers set mode -high").expect(2, "'-high'; put -- before");
    for (String help : List.of("-h", "--help", "-hV", "mode --help", "--unknown -h")) {
      parley("registers set " + help).expect(0, "Usage: parley registers set");
    }
    parley("registers delete -V").expect(0, "Parley ");
    cluster.next("/registers/mode", recorded(json(200, "{'stamp':'s'}")));
    parley("registers set mode -- -high").expect(0);
    assertEquals(List.of("PUT /registers/mode -high"), requests);
  }
}
