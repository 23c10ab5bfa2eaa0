package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a JAX-RS resource sends when it returns the client's results. */
class ResultsAsJsonTest {
  private static void assertHas(String expected, Object result) {
    for (Object form : List.of(result, List.of(result), Map.of("result", result))) {
      String json = new String(Codec.json(Object.class).encode(form), StandardCharsets.UTF_8);
      assertTrue(json.replace('"', '\'').contains(expected), json);
    }
  }

  @Test
  void eachResultHasItsValues() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      Parley parley = cluster.client();
      View view = parley.view("sales");
      view.define(
          "{'streams':['sales'],'period':'month','values':{'sum':{'sum':'/n'}}}"
              .replace('\'', '"'));
      EventLog sales = parley.stream("sales");
      Appended sale =
          sales.append("{\"n\":91}", Codec.json(), AppendOptions.DEFAULT.withKey("acme"));
      assertHas(
          "'was':'original'", sales.eventAt(sale).replace("{\"n\":19}", Codec.json(), "typo"));
      assertHas("'reason':'typo'", sales.corrections().toList());
      assertHas("'reason':'typo'", view.entries().toList());
      assertHas("'key':'acme','omissions':{'conflicts':0", view.totals("key").toList());
      assertHas("'values':{'sum':'19'}", view.totals("key").toList().get(0));
      view.thresholds().set("limit", "sum", BigDecimal.TEN);
      assertHas("'total':19", view.thresholds().usage("acme"));
      ViewStatement statement =
          view.forceClosePeriod(view.periods().findFirst().orElseThrow().name());
      assertHas("'values':{'sum':'19'}", statement);
      assertHas("'values':{'sum':'19'}", statement.lines().toList());
      assertHas("'billed':1", view.periods().toList());
      assertHas("tlog-proof", parley.receipts().fetch(sale));
    }
  }
}
