package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CountersCommandTest extends ScriptedFixture {
  @Test
  void aSubtractionCanHaveAFloor() {
    cluster.next(
        "/counters/stock/decrements",
        recorded(json(200, "{'value':'-1'}")),
        problem(409, "below-floor", "Counter stock is -1 at this node"));
    parley("counters add stock -2 --at-least -1").expect(0, "which is now -1");
    assertEquals(List.of("POST /counters/stock/decrements {'by':2,'atLeast':-1}"), requests);
    parley("counters add stock -2 --at-least 0").expect(6, "stock is -1");
    parley("counters add stock 2 --at-least 0").expect(2, "negative AMOUNT");
  }

  @Test
  void anExpiryIsSetListedAndRemoved() throws IOException {
    cluster.batch("{'op':'increment','name':'rate/ann'}");
    parley("counters expire rate/ 10m").expect(0, "Counters under rate/ now expire");
    assertEquals(List.of("PREFIX|IDLE", "rate/|10m"), rows(parley("counters expiries")));
    parley("counters get rate/ann").expect(0, "1");
    cluster.advance(Duration.ofMinutes(10));
    parley("counters get rate/ann").expect(6, "rate/ann");
    parley("counters keep rate/").expect(0, "Removed the expiry of the prefix rate/");
    parley("counters expiries --json").expect(0, "\"items\":[]");
  }

  @Test
  void aRuleThatResetsCountersAtOnceMustBeConfirmed() throws IOException {
    cluster.batch("{'op':'increment','name':'revenue'}");
    cluster.advance(Duration.ofHours(1));
    parley("counters expire r 10m").expect(6, "1 idle counter: \"revenue\"", "add --yes");
    typed("n\n", "counters expire r 10m").expect(6, "[y/N]");
    parley("counters get revenue").expect(0, "1");
    typed("y\n", "counters expire r 10m").expect(0, "now expire");
    parley("counters get revenue").expect(6, "revenue");
  }

  @Test
  void errorsNameTheirCause() {
    parley("counters keep rate/").expect(6, "has no expiry");
    parley("counters expire rate/ soon").expect(2, "idle");
    parley("counters expire rate/ 0s").expect(2, "idle");
    parley("counters expire", "", "10m").expect(2, "PREFIX");
  }
}
