package io.parley.hazelcast;

import static io.parley.hazelcast.TransportFixture.await;
import static io.parley.hazelcast.TransportFixture.push;
import static io.parley.hazelcast.TransportFixture.speaking;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.gossip.ProtocolVersions;
import io.parley.hazelcast.TransportFixture.Seen;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests members with different protocol versions. */
class MixedVersionsTest {
  private static final ProtocolVersions LATER = new ProtocolVersions(90, 91);

  @Test
  void eachGetsWhatItCanReadAndWhoSharesNoVersionGetsNothing() {
    try (TransportFixture cluster = new TransportFixture("versions", 3)) {
      Seen seen = new Seen();
      HazelcastTransport now = cluster.transport(cluster.settings("now", 0), seen);
      HazelcastTransport before =
          cluster.transport(
              speaking(ProtocolVersions.upTo(4), cluster.settings("before", 1)), new Seen());
      HazelcastTransport later =
          cluster.transport(speaking(LATER, cluster.settings("later", 2)), new Seen());
      for (HazelcastTransport one : List.of(now, before, later)) {
        one.start();
        one.listen();
      }
      await("all are up", () -> seen.up.size() == 2);
      assertEquals(ProtocolVersions.upTo(4), now.versions("before"));
      assertEquals(LATER, now.versions("later"));
      assertEquals(4, now.versionForAll());

      now.broadcast(push("now", 10));
      now.send("later", push("now", 20));

      await("a push of version 4", () -> before.statistics().messagesReceived() == 1);
      await(
          "it is nothing to a later one",
          () -> later.statistics().dropped().equals(Map.of(DropReason.WRONG_VERSION, 1L)));
      await(
          "to which nothing is sent",
          () -> now.statistics().dropped().equals(Map.of(DropReason.NO_COMMON_VERSION, 1L)));
      before.close();
      await(
          "who is left speaks the latest",
          () -> now.versionForAll() == ProtocolVersions.ALL.highest());
    }
  }
}
