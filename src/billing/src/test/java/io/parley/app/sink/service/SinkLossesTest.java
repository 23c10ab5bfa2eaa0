package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.local.LocalNetwork;
import io.parley.replica.RetentionLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SinkLossesTest {
  private static final String TABLE = "\"sql\":{\"dataSource\":\"jdbc/dwh\",\"table\":\"t\"}}";

  @Test
  void onlyANewSinkUnderAHardLimitHasALoss(@TempDir Path secrets) {
    LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    SinkNode a = new SinkNode("a", network, secrets, new Receiver(), null);
    network.settle();
    a.node.define("usage", "{'streams':'use','values':{'n':{'sum':'/n'}}}");
    String ofStreams = "{\"streams\":[\"use\"]," + TABLE;
    a.limit(new RetentionLimits(0, 1, 0), RetentionLimits.NONE);
    assertEquals(List.of(), a.sinks.definitionLosses("dwh", ofStreams), "retention waits");

    a.limit(RetentionLimits.NONE, new RetentionLimits(0, 1, 0));
    List<String> loss =
        List.of("The hard limit of \"**\" can delete entries before this sink delivers them.");
    assertEquals(loss, a.sinks.definitionLosses("dwh", ofStreams));
    assertEquals(loss, a.sinks.definitionLosses("dwh", "{\"view\":\"usage\"," + TABLE));

    a.put("dwh", ofStreams);
    assertEquals(List.of(), a.sinks.definitionLosses("dwh", ofStreams));
  }
}
