package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which node a fork makes not ready, and when its report ends. */
class ForkReportsTest {
  private static final Origin WRITER = new Origin("n0", 77);

  @Test
  void aReportEndsWhenTheHistoriesAgree() {
    List<Server> group = Server.group(3);
    Server original = group.get(0);
    original.append();
    Origin origin = original.replica.state().current();
    Server copy = new Server(original.id, original.store.copy(), 9);
    copy.append();
    original.append();
    Server.settle(group);
    group.subList(1, 3).forEach(peer -> peer.receive(digest(copy, copy)));
    Server.settle(group);
    assertEquals(Set.of(origin), original.gossip.contradicted());

    rounds(group);

    for (Server server : group) {
      assertEquals(Map.of(), server.gossip.forks(), server.id);
      assertEquals(Set.of(), server.gossip.contradicted(), server.id);
    }
  }

  @ParameterizedTest
  @CsvSource({"3,1", "4,1", "4,0"})
  void aNodeThatContradictsAllPeersKnowsIt(int size, int source) {
    List<Server> group = Server.group(size);
    Server odd = group.get(size - 1);
    List<Server> healthy = group.subList(0, size - 1);
    healthy.forEach(server -> server.receive(page(odd, WRITER, 1)));
    odd.receive(page(group.get(source), WRITER, 9));

    rounds(group);

    assertEquals(Set.of(WRITER), odd.gossip.contradicted());
    healthy.forEach(server -> assertEquals(Set.of(), server.gossip.contradicted()));
  }

  @Test
  void i12ALiarThatSidesWithEachOfTwoNodesAgainstTheOtherChangesNoReadiness() {
    List<Server> group = Server.group(3);
    Server liar = group.get(0);
    List<Server> honest = group.subList(1, 3);
    honest.get(0).receive(page(liar, WRITER, 1));
    honest.get(1).receive(page(liar, WRITER, 2));
    rounds(honest);
    for (int i = 0; i < 2; i++) {
      honest.get(i).receive(digest(liar, honest.get(1 - i)));
      assertEquals(2, honest.get(i).gossip.forks().size());
      assertEquals(Set.of(), honest.get(i).gossip.contradicted());
    }
  }

  private static void rounds(List<Server> group) {
    Server.round(group);
    Server.round(group);
  }

  private static DigestMessage digest(Server sender, Server of) {
    return new DigestMessage(
        sender.replica.state().current(),
        1,
        Replicas.NOW,
        of.replica.digest(),
        Want.NOTHING,
        Answer.NEVER);
  }

  private static PageMessage page(Server sender, Origin origin, int payload) {
    Entry entry =
        new Entry(
            new Stamp(origin, 1, Replicas.NOW),
            0,
            "text/plain",
            new byte[Entry.SALT_BYTES],
            new byte[] {(byte) payload});
    return new PageMessage(
        sender.replica.state().current(),
        VersionVector.EMPTY,
        List.of(new Delta(origin, 0, 1, List.of(entry), null)),
        false);
  }
}
