package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.ArchivedStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Archived entries below the cut, which needs a node whose whole log is archived. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("cluster")
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class ArchiveCutIT {
  @ArquillianResource private ContainerController containers;

  @Test
  void everyReadButTheListsReachesBelowTheCut() throws IOException {
    // Archiving would wait for any other member.
    Map<String, String> alone =
        Map.of("parley.hazelcast.members", "127.0.0.1:" + Ports.of("n1", "hazelcast"));
    Server server =
        new Server(
            "n1",
            new ServerSetup("payara", ServerSetup.of("payara").installation(), alone),
            containers);
    try {
      ArchivedStream stream = new ArchivedStream(Cluster.started(List.of(server)).client(0));
      eventually(
          "the cut",
          () -> stream.get("/retention").body(),
          body -> body.contains("\"firstSequence\":512"));
      stream.assertAMissingObjectIsNamed(Server.archive());
      stream.assertFeedsAreWhole();
      stream.assertAGroupAdvances();
      stream.assertEntriesAreProvedAndErased();
      assertTrue(stream.get("/tlog").body().contains("\"firstIndex\":0"));
      ArchivedStream.assertItems(
          512, ArchivedStream.ENTRIES, stream.get("/log/entries?limit=1000"));
      String origin = server.client().origin();
      for (String list :
          List.of("entries", "entries?origin=" + origin, "latest?before=" + origin + "/5")) {
        assertTrue(stream.get("/log/" + list).expect(200).json().getBoolean("archived"), list);
      }
    } finally {
      if (server.isAlive()) {
        server.stop();
      }
    }
  }
}
