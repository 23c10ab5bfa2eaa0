package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Message;
import io.parley.gossip.NodeReport;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.local.MemoryStore;
import io.parley.replica.Limits;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.wire.WireCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The real core of many nodes in virtual time. Every message passes the wire codec and is counted.
 * All pushes are lost, so only rounds spread writes.
 */
final class LargeCluster {
  private static final long ROUND_MICROS = 500_000;
  private static final int MAX_LATENCY_MICROS = 5_000;

  /** A node hears of three peers in a round, so in a large cluster it must wait long for each. */
  private static final GossipSettings SETTINGS =
      new GossipSettings(3, 10_000, false, Limits.MIN_MESSAGE_BYTES);

  private record Event(long time, Runnable action) {}

  final List<Member> members = new ArrayList<>();

  private final WireCodec codec = new WireCodec(Limits.MIN_MESSAGE_BYTES);
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::time));
  private final Random random = new Random(1);
  private long now;
  private long bytes;

  /** A store with one entry from each of many origins. */
  static MemoryStore history(int origins) {
    MemoryStore store = new MemoryStore();
    for (int i = 0; i < origins; i++) {
      WriteBatch batch =
          Replica.open("earlier-" + i, new MemoryStore(), i, Replicas.MAX_AHEAD, new Random(i))
              .begin(i + 1L);
      batch.append("text/plain", new byte[1]);
      store.write(batch.changes());
    }
    return store;
  }

  /**
   * One node. It joins alone, because the members would otherwise exchange millions of digests
   * first.
   */
  final class Member implements Transport {
    final Gossip gossip;
    private final Committer committer;

    private Member(Store store) {
      Replica replica =
          Replica.open("n" + members.size(), store, random.nextLong(), Replicas.MAX_AHEAD, random);
      gossip = new Gossip(replica, this, random, SETTINGS);
      gossip.report(new NodeReport("1.0.0", Replicas.NOW, "", 0, 0, replica.digest().root()));
      committer = new Committer(replica, gossip);
    }

    WriteBatch turn(Consumer<WriteBatch> work) {
      WriteBatch batch = committer.begin(clock());
      work.accept(batch);
      committer.commit(batch);
      return batch;
    }

    private void beat() {
      gossip.round(clock());
      events.add(new Event(now + ROUND_MICROS, this::beat));
    }

    @Override
    public void send(String node, Message message) {
      byte[] encoded = codec.encode(message);
      bytes += encoded.length;
      Member to = members.get(Integer.parseInt(node.substring(1)));
      events.add(
          new Event(
              now + random.nextInt(MAX_LATENCY_MICROS),
              () ->
                  to.turn(
                      batch ->
                          to.gossip.receive(
                              assertDoesNotThrow(() -> codec.decode(encoded)).gossip(), batch))));
    }

    @Override
    public void broadcast(PushMessage message) {}
  }

  LargeCluster(List<? extends Store> stores) {
    for (Store store : stores) {
      Member member = new Member(store);
      members.add(member);
      events.add(new Event(random.nextLong(ROUND_MICROS), member::beat));
    }
    rounds(4);
    for (Member one : members) {
      members.forEach(other -> one.gossip.peerUp(other.gossip.state().current().node(), ""));
    }
  }

  private ClockReading clock() {
    return new ClockReading(Replicas.NOW + now, now);
  }

  /** Lets time pass. */
  void rounds(int rounds) {
    long end = now + rounds * ROUND_MICROS;
    while (events.element().time() < end) {
      Event event = events.remove();
      now = event.time();
      event.action().run();
    }
    now = end;
  }

  /** Runs until all are equal, and returns the rounds that it took. */
  int converge(int maxRounds) {
    int rounds = 0;
    for (;
        members.stream().map(one -> one.gossip.state().digest().root()).distinct().count() > 1;
        rounds++) {
      assertTrue(rounds < maxRounds, "not equal after " + rounds + " rounds");
      rounds(1);
    }
    return rounds;
  }

  /** The bytes that all have sent since the last call. */
  long takeBytes() {
    long sent = bytes;
    bytes = 0;
    return sent;
  }
}
