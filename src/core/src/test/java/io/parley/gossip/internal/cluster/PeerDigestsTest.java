package io.parley.gossip.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.gossip.internal.send.SentDigests;
import io.parley.merkle.Hash;
import io.parley.replica.BriefDigest;
import io.parley.replica.Digest;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Fetching a digest by buckets from a peer that is slow, changes, or lies. */
class PeerDigestsTest {
  private static final Origin PEER = new Origin("peer", 1);
  private static final Hash NOTHING = Hash.sha256(new byte[0]);
  private static final Digest OWN = digest(5000);
  private static final Digest THEIRS = digest(5001);

  private final RoundTrips trips = new RoundTrips(1);
  private final PeerDigests digests = new PeerDigests(trips);
  private final ArrayDeque<List<Bucket>> asked = new ArrayDeque<>();
  private final PeerDigests.Requests requests = (peer, root, buckets) -> asked.add(buckets);

  private static Digest digest(int origins) {
    Map<Origin, Digest.Summary> all = new HashMap<>();
    for (int i = 0; i < origins; i++) {
      all.put(
          new Origin("server-" + i % 100, i),
          new Digest.Summary(1, new LogHead(0, NOTHING), NOTHING));
    }
    return new Digest(all);
  }

  private void hear(Origin peer, Digest digest, long elapsed) {
    BriefMessage brief =
        new BriefMessage(
            peer,
            1,
            0,
            BriefDigest.of(digest, digest, 0),
            DigestMessage.Want.ALL,
            DigestMessage.Answer.NEVER);
    assertEquals(Optional.empty(), digests.expand(brief, OWN, elapsed, requests));
  }

  private List<Digest> answer(Digest from, List<Bucket> buckets) {
    return digests.add(SentDigests.answer(PEER, from, buckets), OWN, 0, requests).stream()
        .map(DigestMessage::digest)
        .toList();
  }

  /** The expected hash was computed in Python from the text of formats.md. */
  @Test
  void theRootIsAsTheFormatSays() {
    assertEquals(
        "60a366129705cbf9b05f2719de3fadd7b6c130ad529394494df24a6d458dfe47", OWN.root().hex());
  }

  @Test
  void onlyThePathToADifferenceIsFetchedAndWaitingMessagesFollow() {
    hear(PEER, THEIRS, 0);
    hear(PEER, THEIRS, 0);
    List<Digest> complete = List.of();
    for (int depth = 0; complete.isEmpty(); depth++) {
      List<Bucket> buckets = asked.remove();
      assertEquals(List.of(depth), buckets.stream().map(Bucket::depth).toList());
      assertEquals(List.of(), answer(OWN, buckets), "a false part");
      complete = answer(THEIRS, buckets);
      assertEquals(List.of(), answer(THEIRS, buckets), "a duplicate");
    }
    assertEquals(List.of(THEIRS, THEIRS), complete);
    assertEquals(0, asked.size());
  }

  @Test
  void aLostRequestIsRepeatedAndAStalledFetchBeginsAnew() {
    hear(PEER, THEIRS, 0);
    answer(THEIRS, asked.remove());
    List<Bucket> lost = asked.remove();

    round(LossRecovery.LOST_MICROS);
    hear(PEER, THEIRS, LossRecovery.LOST_MICROS);
    assertEquals(lost, asked.remove());

    round(LossRecovery.MAX_QUIET_MICROS);
    round(LossRecovery.MAX_QUIET_MICROS + LossRecovery.LOST_MICROS);
    hear(PEER, THEIRS, trips.now());
    assertEquals(List.of(Bucket.ALL), asked.remove());
  }

  @Test
  void i23AFetchFromASlowPeerIsNeitherRepeatedNorGivenUp() {
    long delay = 10 * LossRecovery.MAX_QUIET_MICROS;
    trips.late(PEER.node(), delay);
    for (long now = 0; now < delay; now += LossRecovery.LOST_MICROS) {
      round(now);
      hear(PEER, THEIRS, now);
    }
    assertEquals(1, asked.size());
    answer(THEIRS, asked.remove());
    assertEquals(1, asked.remove().get(0).depth());
  }

  private void round(long elapsed) {
    trips.round(elapsed);
    digests.expire();
  }

  @Test
  void i8FetchesAndTheirSizeAreBounded() {
    Digest tooLarge = digest(Limits.MAX_ORIGINS + 1);
    hear(PEER, tooLarge, 0);
    while (!asked.isEmpty()) {
      assertEquals(List.of(), answer(tooLarge, asked.remove()));
    }
    for (int i = 0; i <= PeerDigests.MAX_FETCHES; i++) {
      hear(new Origin("n" + i, 1), THEIRS, 0);
    }
    assertEquals(PeerDigests.MAX_FETCHES, asked.size());
  }

  @Test
  void aDigestIsNotHandledAfterALaterOne() {
    Digest earlier = digest(11);
    hear(PEER, earlier, 0);
    BriefMessage later =
        new BriefMessage(
            PEER,
            2,
            0,
            BriefDigest.of(OWN, OWN, 0),
            DigestMessage.Want.ALL,
            DigestMessage.Answer.NEVER);
    assertEquals(OWN, digests.expand(later, OWN, 0, requests).orElseThrow().digest());
    assertEquals(List.of(), answer(earlier, asked.remove()));
  }

  @Test
  void i8ASentDigestIsKeptOnlyWhileItIsUsed() {
    SentDigests sent = new SentDigests(OWN);
    sent.brief(OWN, null);
    sent.brief(THEIRS, null);
    for (long second = 0; second < 60; second++) {
      sent.round(OWN, second * 1_000_000, 0);
      assertEquals(Optional.of(OWN), sent.find(OWN.root()));
    }
    assertEquals(Optional.empty(), sent.find(THEIRS.root()));
  }
}
