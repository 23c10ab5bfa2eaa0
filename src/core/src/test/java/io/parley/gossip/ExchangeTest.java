package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.clock.Clocks;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.send.PageOffers;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Limits;
import io.parley.replica.Refusal;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Single steps of the protocol. Later rounds would make up for a mistake in most of them, so the
 * simulator cannot see it.
 */
class ExchangeTest {
  private final List<Server> group = Server.group(2);
  private final Server a = group.get(0);
  private final Server b = group.get(1);

  private static Message digest(Server of, Want want, Answer answer) {
    return new DigestMessage(
        of.replica.state().current(), 1, Replicas.NOW, of.replica.digest(), want, answer);
  }

  private void writeSeveralPages() {
    a.turn(
        batch -> IntStream.range(0, 9).forEach(i -> batch.append("text/plain", new byte[200_000])));
  }

  @Test
  void oneRoundOfTheNodeThatIsAheadBringsAllPages() {
    writeSeveralPages();
    a.take();
    a.elapsed += LossRecovery.LOST_MICROS;
    a.round();
    Server.settle(group);

    assertEquals(9, b.replica.state().entries());
    assertEquals(1, b.gossip.statistics().syncs(), "five pages of one commit");
  }

  @Test
  void aLargePageIsOfferedInARoundAndSentOnceWhenAskedFor() {
    writeSeveralPages();
    a.take();
    a.elapsed += LossRecovery.LOST_MICROS;
    a.receive(digest(b, Want.LOST, Answer.NEVER));
    a.receive(digest(b, Want.ALL, Answer.NEVER), digest(b, Want.ALL, Answer.NEVER));

    assertEquals(
        List.of(true, false), a.take(PageMessage.class).stream().map(PageOffers::isOffer).toList());
  }

  @Test
  void aLargeBatchIsPushedInPiecesThatFitAMessage() {
    writeSeveralPages();
    for (PushMessage push : a.take(PushMessage.class)) {
      assertTrue(push.weight() + Message.ENVELOPE_BYTES <= Limits.MIN_MESSAGE_BYTES);
      b.receive(push);
    }
    assertEquals(9, b.replica.state().entries());
  }

  @Test
  void i1TheRepliesOfAFailedTurnAreNeverSent() {
    a.append();
    Message push = a.take(PushMessage.class).get(0);
    b.store.beforeCommit(
        changes -> {
          throw new StoreException("full", null);
        });
    assertThrows(StoreException.class, () -> b.receive(digest(a, Want.ALL, Answer.ALWAYS), push));

    b.receive();
    assertEquals(List.of(), b.take());
  }

  @Test
  void i7APageWithMoreOfThisNodesWritesStartsANewIncarnation() {
    Origin own = b.replica.state().current();
    b.receive(
        new PageMessage(
            a.replica.state().current(),
            VersionVector.EMPTY,
            List.of(new Delta(own, 0, 1, List.of(), null)),
            false));

    assertNotEquals(own, b.replica.state().current());
  }

  @Test
  void i8AHeldPushIsGivenUpAfterAWhile() {
    a.append();
    a.append();
    b.receive(a.take(PushMessage.class).get(1));
    assertEquals(1, b.gossip.statistics().held());

    b.elapsed += LossRecovery.HOLD_MICROS + 1;
    b.round();
    assertEquals(0, b.gossip.statistics().held());
  }

  @Test
  void i12UselessPagesAndClaimsHaveBudgetsOfTheirOwn() {
    Origin sender = a.replica.state().current();
    Hash any = Hash.sha256(new byte[1]);
    for (int i = 0; i <= Trust.MESSAGES_PER_SECOND; i++) {
      b.receive(
          new PageMessage(sender, VersionVector.EMPTY, List.of(), false),
          new ForkMessage(sender, new Fork(sender, 1, any, any)));
    }
    assertEquals(2, b.refused(Refusal.TOO_MANY_MESSAGES));
  }

  @Test
  void i12ARemovedPeerThatFloodsIsIgnored() {
    Origin sender = a.replica.state().current();
    b.gossip.remove(a.id);
    for (int i = 0; i <= Trust.MESSAGES_PER_SECOND; i++) {
      assertEquals(List.of(), b.ignored);
      b.receive(new PageMessage(sender, VersionVector.EMPTY, List.of(), false));
    }
    assertEquals(List.of(a.id), b.ignored);
  }

  @Test
  void i5TheMedianClockDoesNotDependOnThePeersNames() {
    Clocks clocks = new Clocks(60_000_000);
    ClockReading wrong = new ClockReading(1, 0);
    for (String peer : List.of("a", "b", "c", "d")) {
      clocks.heard(peer, peer.equals("c") ? 2 * Replicas.NOW : Replicas.NOW, wrong, 0);
    }
    assertEquals(Replicas.NOW, clocks.time(wrong));
  }
}
