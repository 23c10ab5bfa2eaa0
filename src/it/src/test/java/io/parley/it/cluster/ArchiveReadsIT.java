package io.parley.it.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.ArchivedStream;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Archived entries whose headers stay in the database. */
@Tag(Tier.DEFAULT)
class ArchiveReadsIT extends ClusterTest {
  @Test
  void everyReadFindsTheBodies() throws IOException {
    // Other tests expect the log not to be cut.
    cluster.client(0).append("{}");
    ArchivedStream stream = new ArchivedStream(cluster.client(0));
    // A node that still had the bodies would upload them again.
    cluster.awaitEqual();
    cluster.servers().forEach(server -> stream.awaitMoved(server.client()));
    stream.assertAMissingObjectIsNamed(Server.archive());
    stream.assertFeedsAreWhole();
    stream.assertAGroupAdvances();
    NodeClient.Answer list = stream.get("/log/entries?limit=1000&stream=" + stream.name);
    ArchivedStream.assertItems(0, ArchivedStream.ENTRIES, list);
    assertFalse(list.body().contains("archived"));
    assertTrue(
        stream.get("/log/latest?limit=1000&stream=" + stream.name).body().contains("{\"n\":0}"));
    assertTrue(stream.get("/log/entries?key=" + stream.name).json().getBoolean("archived"));
    stream.assertEntriesAreProvedAndErased();
  }
}
