package io.parley.app.threshold.service;

import static io.parley.app.threshold.service.ThresholdNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.view.EventTime;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;

/** A view of months, on 15 March 2027, with a threshold of 10 for each key. */
abstract class ThresholdFixture {
  static final String DEFINITION =
      "{'streams':'use.*','time':'/t','period':'month','values':{'n':{'sum':'/n'},'mean':{'avg':'/n'}}}";
  static final String ACME = "2027-03 acme 10";

  final LocalNetwork network =
      new LocalNetwork(EventTime.micros(Instant.parse("2027-03-15T12:00:00Z")), 1);
  private final List<ThresholdNode> nodes = new ArrayList<>();
  final ThresholdNode a = join("a");

  @BeforeEach
  void define() {
    a.node.define(VIEW, DEFINITION);
    a.put("plan", "{'value':'n','at':10}");
  }

  ThresholdNode join(String id) {
    ThresholdNode one = ThresholdNode.join(id, network, List.of());
    nodes.add(one);
    network.settle();
    return one;
  }

  static Entry use(ThresholdNode at, String key, String day, Object n) {
    return at.node.append(
        "use.a", key, null, "{'t':'2027-%s','n':%s,'who':'%s'}".formatted(day, n, key));
  }

  Entry use(String key, Object n) {
    return use(a, key, "03-10", n);
  }

  void pass(Duration time) {
    network.advanceTo(network.time() + TimeUnit.MICROSECONDS.convert(time));
    for (int round = 0; round < 6; round++) {
      for (ThresholdNode one : nodes) {
        one.advance();
        one.finishErasures();
        network.round();
      }
    }
  }

  void expect(String... notices) {
    pass(Duration.ZERO);
    nodes.forEach(one -> assertEquals(List.of(notices), one.notices()));
  }
}
