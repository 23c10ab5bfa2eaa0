package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Bucket;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.Retry;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.local.MemoryStore;
import io.parley.replica.Replicas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** I23 in single steps. {@link CatchUpSimulationTest} has whole transfers. */
class SlowPeerTest {
  private static final long SECOND = 1_000_000;

  private final RoundTrips trips = new RoundTrips(7);
  private final Retry retry = new Retry(trips, "b");
  private final List<Server> group = Server.group(3);
  private final Server a = group.get(0);
  private final Server b = group.get(1);

  private static Message request(Server of) {
    return new DigestMessage(
        of.replica.state().current(),
        1,
        Replicas.NOW + of.elapsed,
        of.replica.digest(),
        Want.ALL,
        Answer.NEVER);
  }

  private void writeSeveralPages() {
    IntStream.range(0, 6).forEach(i -> a.turn(batch -> batch.append("a/b", new byte[200_000])));
    a.take();
  }

  private List<String> pageReceivers() {
    return a.take().stream()
        .filter(sent -> sent.message() instanceof PageMessage)
        .map(Server.Sent::to)
        .toList();
  }

  @Test
  void withoutAnyResponseTheTimeoutGrows() {
    List<Long> sent = new ArrayList<>();
    for (long second = 0; second < 100; second++) {
      trips.advance(second * SECOND);
      if (!retry.isPending(2 * SECOND)) {
        retry.sent();
        sent.add(second);
      }
      trips.takeDue().forEach(trips::probe);
    }
    assertEquals(List.of(0L, 2L, 4L, 10L, 28L, 82L), sent);
  }

  @Test
  void onlyAResponseToALaterMessageEndsALongTimeout() {
    long earlier = trips.probe("b");
    trips.advance(60 * SECOND);
    retry.sent();
    long later = trips.probe("b");

    trips.responded("b", earlier);
    trips.responded("c", later);
    trips.responded("b", later + 1);
    assertTrue(retry.isPending(0));
    trips.responded("b", later);
    assertFalse(retry.isPending(0));
    assertFalse(trips.isSlow("b"));
  }

  @Test
  void requestsThatHaveQueuedUpGetOnePage() {
    writeSeveralPages();
    List<Message> queued = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      b.append();
      queued.add(request(b));
    }
    a.receive(queued.subList(0, 10).toArray(Message[]::new));
    queued.subList(10, 20).forEach(a::receive);
    assertEquals(List.of(b.id), pageReceivers());
  }

  @Test
  void aPageThatWasNotTakenIsSentAgainAfterAWhile() {
    writeSeveralPages();
    a.receive(request(b));
    group.forEach(server -> server.elapsed += LossRecovery.PAGE_MICROS - 1);
    a.receive(request(b));
    assertEquals(List.of(b.id), pageReceivers());
    group.forEach(server -> server.elapsed++);
    a.receive(request(b));
    assertEquals(List.of(b.id), pageReceivers());
  }

  @Test
  void aWriteWaitsForOnePageHoweverManyPeersAsk() {
    writeSeveralPages();
    a.turn(
        batch -> {
          a.gossip.receive(request(b), batch);
          a.gossip.receive(request(group.get(2)), batch);
          batch.increment("count", 1);
        });
    assertEquals(List.of("n1"), pageReceivers());
    a.append();
    assertEquals(List.of("n2"), pageReceivers());
  }

  @Test
  void aPeerThatAsksForAForgottenDigestGetsThePresentOne() {
    a.append();
    a.take();
    a.receive(
        new BucketRequest(
            b.replica.state().current(), b.replica.digest().root(), List.of(Bucket.ALL)));
    assertEquals(a.replica.digest(), a.take(DigestMessage.class).get(0).digest());
  }

  @Test
  void offersOfHeadsEndAlthoughEachResponseComesManyOffersLate() {
    SigningServer one = new SigningServer("a", new MemoryStore(), 1);
    SigningServer other = new SigningServer("b", new MemoryStore(), 2);
    SigningServer.connect(one, other);
    SigningServer.run(1, one, other);
    one.append(1, "signed");
    Server.settle(List.of(one.server, other.server));

    ArrayDeque<List<Message>> late = new ArrayDeque<>();
    for (int tick = 0; tick < 45; tick++) {
      one.heads.tick();
      one.server.take(Message.class).forEach(other.server::receive);
      late.add(other.server.take(Message.class));
      if (late.size() > 20) {
        late.remove().forEach(one.server::receive);
      }
    }
    one.server.take();
    one.heads.tick();
    assertEquals(List.of(), one.server.take(HeadMessage.Offer.class));
  }
}
