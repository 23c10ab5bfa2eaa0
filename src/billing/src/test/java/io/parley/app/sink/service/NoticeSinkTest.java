package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.threshold.service.ThresholdNode;
import io.parley.app.view.service.ViewNode;
import io.parley.local.LocalNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeSinkTest {
  @ParameterizedTest
  @CsvSource({"_thresholds.usage, _thresholds.usage", "**, use"})
  void aSinkThatNamesNoticesDeliversOneForBothSidesOfASplit(
      String pattern, String delivered, @TempDir Path secrets) {
    LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    Receiver receiver = new Receiver();
    SinkNode a = new SinkNode("a", network, secrets, receiver, null);
    ThresholdNode here = new ThresholdNode(a.node);
    ThresholdNode there = new ThresholdNode(ViewNode.inMemory("b", network));
    network.settle();
    a.put(
        "hook",
        "{'streams':['%s'],'webhook':{'url':'%s/a','secret':'hook'}}"
            .formatted(pattern, SinkNode.URL));
    a.node.define("usage", "{'streams':'use','period':'month','values':{'n':{'sum':'/n'}}}");
    here.put("plan", "{'value':'n','at':10}");
    a.node.append("use", "acme", null, "{'n':10}");
    network.settle();

    network.split(List.of(Set.of("a")));
    here.advance();
    there.advance();
    SinkNode.run(network, 3, List.of(a));
    network.split(List.of());
    SinkNode.run(network, 3, List.of(a));

    assertEquals(2, a.node.data.wholeLog().local().streams().get("_thresholds.usage").entries());
    assertEquals(
        List.of(delivered),
        receiver.accepted.stream().map(one -> one.getString("stream")).toList());
  }
}
