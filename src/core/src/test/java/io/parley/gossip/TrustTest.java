package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.peer.NewOrigins;
import io.parley.gossip.internal.peer.Trust;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.Refusal;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** I12: n0 is compromised and lies about other nodes. */
class TrustTest {
  private static final Hash INVENTED = Hash.of(new byte[Hash.SIZE]);

  private final List<Server> group = Server.group(4);
  private final Server evil = group.get(0);
  private final Server b = group.get(1);
  private final Server c = group.get(2);

  @Test
  void i12NobodyGoesOnWithTheHistoryOfANodeThatCanBeAsked() {
    b.append();
    Server.settle(group);
    c.receive(page(entry(origin(b), 2, 1)));
    assertEquals(1, c.replica.state().version(origin(b)));
    assertEquals(1, c.refused(Refusal.UNWITNESSED));
    b.append();
    Server.settle(group);
    Server.round(group);
    group.forEach(server -> assertEquals(Map.of(), server.gossip.forks()));
    assertEquals(2, c.replica.state().version(origin(b)));
  }

  @Test
  void i10WithWhatIsNotTakenAllThatMayBuildOnItWaits() {
    b.append();
    Server.settle(group);
    Origin old = new Origin("n9", 1);
    c.receive(
        page(
            entry(old, 1, 0, Replicas.NOW + 10),
            entry(origin(b), 2, 1, Replicas.NOW + 20),
            entry(new Origin("n9", 2), 1, 0, Replicas.NOW + 30)));
    assertEquals(Set.of(origin(b), old), c.replica.state().origins().keySet());
    assertEquals(1, c.replica.state().version(origin(b)));
  }

  @Test
  void whatASilentNodeHadWrittenComesFromWhoeverHasIt() {
    b.append();
    Server.settle(group);
    b.append();
    List<Server> without = List.of(evil, c, group.get(3));
    c.receive(b.take(PushMessage.class).get(0));
    for (int i = 0; i <= 2 * GossipSettings.DEFAULT.staleRounds(); i++) {
      Server.round(without);
    }
    without.forEach(s -> assertEquals(2, s.replica.state().version(origin(b)), s.id));
  }

  @Test
  void i12OnePeerFillsNoMoreThanItsShareOfOriginsAndTheEarliestComeFirst() {
    Entry[] invented = invented(i -> new Origin("x" + i, i));
    c.receive(page(invented));
    c.receive(page(invented));
    assertEquals(NewOrigins.BURST - NewOrigins.OWN, c.replica.state().origins().size());
    assertTrue(c.replica.state().origins().containsKey(new Origin("x1999", 1999)));
    assertTrue(c.refused(Refusal.TOO_MANY_ORIGINS) >= 2);
    c.elapsed += NewOrigins.REFILL_MICROS;
    c.receive(page(invented));
    assertEquals(NewOrigins.BURST - NewOrigins.OWN + 1, c.replica.state().origins().size());
    b.append();
    Server.settle(group);
    assertEquals(1, c.replica.state().version(origin(b)));
  }

  @Test
  void i12WhoWasToldOfTooManyOriginsStillBringsWhatItWritesItself() {
    List<Server> honest = group.subList(1, 4);
    b.append();
    Server.settle(group);
    b.receive(page(invented(i -> new Origin("x" + i, i))));
    b.append();
    Server.round(honest);
    honest.forEach(s -> assertEquals(b.replica.digest(), s.replica.digest(), s.id));

    // The node gets more origins than it can forward now. It then begins a new incarnation.
    b.receive(page(invented(i -> new Origin(evil.id, i))));
    b.append();
    Server.settle(honest);
    honest.forEach(s -> assertEquals(3, s.replica.state().version(origin(b)), s.id));
    b.receive(new ForkMessage(origin(evil), new Fork(origin(b), 0, INVENTED, INVENTED)));
    b.append();
    b.take();
    Server.round(honest);
    assertEquals(1, b.version());
    honest.forEach(s -> assertEquals(1, s.replica.state().version(origin(b)), s.id));
  }

  @Test
  void i12OnePeerStartsNoMoreIncarnationsThanItsShare() {
    for (int i = 0; i < 300; i++) {
      Origin current = origin(c);
      c.receive(digest(Map.of(current, 1_000L), INVENTED));
      c.receive(new ForkMessage(origin(evil), new Fork(current, 0, INVENTED, INVENTED)));
    }
    assertEquals(NewOrigins.INCARNATIONS, c.gossip.statistics().incarnations());
    c.append();
    assertEquals(1, c.version());
  }

  @Test
  void i12WhoSendsMoreThanNodesDoIsNotAnsweredMoreThanThey() {
    b.append();
    Server.settle(group);
    VersionVector nothing = VersionVector.EMPTY;
    for (int i = 0; i < 20 * Trust.MESSAGES_PER_SECOND; i++) {
      Digest none = new Digest(new TreeMap<>());
      c.receive(new DigestMessage(origin(evil), i, 0, none, Want.ALL, Answer.ALWAYS));
      c.receive(new PageMessage(origin(evil), nothing, List.of(), true));
    }
    int answers = c.take().size();
    assertTrue(answers <= 2 * Trust.MESSAGES_PER_SECOND, "answers: " + answers);
    c.elapsed += 1_000_000;
    c.receive(page(entry(origin(evil), 1, 0, Replicas.NOW + 10)));
    assertEquals(1, c.replica.state().version(origin(evil)), "a second later it is heard again");
    b.append();
    Server.settle(group);
    assertEquals(b.version(), c.replica.state().version(origin(b)));
  }

  @Test
  void i12WhoDeniesWhatItHasWrittenStopsNobodyElse() {
    Server fourth = group.get(3);
    b.receive(page(entry(origin(evil), 1, 0, Replicas.NOW + 10)));
    List<Server> honest = List.of(b, c, fourth);
    for (int i = 0; i < 5 * GossipSettings.DEFAULT.staleRounds(); i++) {
      b.append();
      c.receive(digest(origin(evil), new Digest(new TreeMap<>())));
      fourth.receive(digest(origin(evil), new Digest(new TreeMap<>())));
      Server.round(honest);
    }
    assertEquals(0, c.replica.state().version(origin(evil)));
    Server.round(honest);
    assertEquals(b.version(), c.replica.state().version(origin(b)));
    assertEquals(b.version(), fourth.replica.state().version(origin(b)));
    c.receive(page(entry(origin(evil), 1, 0, Replicas.NOW + 10)));
    fourth.receive(page(entry(origin(evil), 1, 0, Replicas.NOW + 10)));
    assertEquals(b.replica.digest(), c.replica.digest());
    assertEquals(b.replica.digest(), fourth.replica.digest());
  }

  @Test
  void whatSeveralPeersHaveIsTakenWhateverTheBudget() {
    List<Entry> old =
        IntStream.range(0, 500)
            .mapToObj(i -> entry(new Origin("x" + i, i), 1, 0, Replicas.NOW + i))
            .toList();
    Map<Origin, Long> versions = new TreeMap<>();
    old.forEach(e -> versions.put(e.origin(), 1L));
    c.receive(digest(origin(b), versions, INVENTED));
    c.receive(page(old.toArray(Entry[]::new)));
    assertEquals(500, c.replica.state().origins().size());
  }

  @Test
  void i12AnInventedForkIsNamedAndChangesNobodysReadiness() {
    b.append();
    c.append();
    Server.settle(group);
    for (Server server : group.subList(1, 4)) {
      server.receive(digest(server.replica.state().version().asMap(), INVENTED));
      server.receive(new ForkMessage(origin(evil), new Fork(origin(b), 1, INVENTED, INVENTED)));
      assertTrue(server.gossip.forks().containsKey(evil.id));
      assertEquals(Set.of(), server.gossip.contradicted());
    }
    Server.round(group);
    group.subList(1, 4).forEach(s -> assertEquals(Set.of(), s.gossip.contradicted()));
    b.append();
    c.append();
    Server.settle(group);
    assertEquals(b.replica.digest(), c.replica.digest());
  }

  @Test
  void i12WhoTellsEachNodeAnotherHistoryOfItsOwnChangesNobodysReadiness() {
    List<Server> honest = group.subList(1, 4);
    for (Server server : honest) {
      server.receive(page(entry(origin(evil), 1, 0, Replicas.NOW + server.id.charAt(1))));
    }
    Server.round(honest);
    Server.round(honest);
    for (Server server : honest) {
      assertEquals(2, server.gossip.forks().size(), "peers that have another history");
      assertEquals(Set.of(), server.gossip.contradicted());
    }
    b.append();
    Server.settle(honest);
    honest.forEach(s -> assertEquals(1, s.replica.state().version(origin(b))));
  }

  @Test
  void i10AnInventedForkLetsNothingThroughThatMustWait() {
    b.append();
    Server.settle(group);
    c.receive(digest(b.replica.state().version().asMap(), INVENTED));
    b.append();
    Server.settle(List.of(b, group.get(3)));
    group.get(3).append();
    c.receive(group.get(3).take(PushMessage.class).get(0));
    assertEquals(0, c.replica.state().version(origin(group.get(3))));
    Server.round(group);
    assertEquals(1, c.replica.state().version(origin(group.get(3))));
    assertEquals(2, c.replica.state().version(origin(b)));
  }

  @Test
  void i6WhoHasAnotherHistoryThanMostLiveNodesSaysSoOfItself() {
    b.append();
    Server.settle(group);
    Map<Origin, Long> versions = b.replica.state().version().asMap();
    for (Server liar : List.of(evil, c)) {
      b.receive(digest(origin(liar), versions, INVENTED));
    }
    Server fourth = group.get(3);
    b.receive(digest(origin(fourth), b.replica.digest()));
    assertEquals(Set.of(), b.gossip.contradicted()); // two against two
    b.receive(digest(origin(fourth), versions, INVENTED));
    assertEquals(Set.of(origin(b)), b.gossip.contradicted());
    b.gossip.remove(c.id);
    b.gossip.remove(evil.id);
    assertEquals(Set.of(), b.gossip.contradicted()); // one against one: nobody can tell
  }

  private static Origin origin(Server server) {
    return server.replica.state().current();
  }

  /** Returns the first entries of 2,000 origins, newest first. */
  private static Entry[] invented(IntFunction<Origin> origin) {
    return IntStream.range(0, 2000)
        .mapToObj(i -> entry(origin.apply(i), 1, 0, Replicas.NOW + 2000 - i))
        .toArray(Entry[]::new);
  }

  private static Entry entry(Origin origin, long version, long sequence) {
    return entry(origin, version, sequence, Replicas.NOW + 1_000_000);
  }

  private static Entry entry(Origin origin, long version, long sequence, long timestamp) {
    return new Entry(
        new Stamp(origin, version, timestamp),
        sequence,
        "text/plain",
        new byte[Entry.SALT_BYTES],
        new byte[] {9});
  }

  private PageMessage page(Entry... entries) {
    List<Delta> deltas =
        Arrays.stream(entries)
            .map(e -> new Delta(e.origin(), e.version() - 1, e.version(), List.of(e), null))
            .toList();
    return new PageMessage(origin(evil), VersionVector.EMPTY, deltas, false);
  }

  private DigestMessage digest(Map<Origin, Long> versions, Hash root) {
    return digest(origin(evil), versions, root);
  }

  private static DigestMessage digest(Origin sender, Map<Origin, Long> versions, Hash root) {
    SortedMap<Origin, Digest.Summary> origins = new TreeMap<>();
    versions.forEach(
        (origin, version) ->
            origins.put(origin, new Digest.Summary(version, new LogHead(1, root), INVENTED)));
    return digest(sender, new Digest(origins));
  }

  private static DigestMessage digest(Origin sender, Digest digest) {
    return new DigestMessage(sender, 1, Replicas.NOW, digest, Want.NOTHING, Answer.NEVER);
  }
}
