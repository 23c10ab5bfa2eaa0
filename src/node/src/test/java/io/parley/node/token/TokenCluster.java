package io.parley.node.token;

import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Heads;
import io.parley.gossip.Message;
import io.parley.gossip.NodeReport;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.head.NodeKeys;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Hash;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Nodes of the real core in one thread, on a network that can lose, repeat and delay messages. */
final class TokenCluster {
  private record Sent(String from, String to, Message message) {}

  final Random random;
  final Map<String, Member> members = new LinkedHashMap<>();
  final Set<String> cutOff = new HashSet<>();

  boolean faulty;
  private final List<Sent> sent = new ArrayList<>();
  private long elapsed;

  TokenCluster(long seed) {
    random = new Random(seed);
  }

  TokenHost start(String id) {
    return start(id, new MemoryStore(), 0, false);
  }

  /** Replaces any node of that id. Equal numbers give it equal keys. */
  TokenHost start(String id, MemoryStore store, int key, boolean usersFile) {
    members.remove(id);
    Member member = new Member(id, store, keys(id, key), usersFile);
    for (Member other : members.values()) {
      other.gossip.peerUp(id, "");
      member.gossip.peerUp(other.id, "");
    }
    members.put(id, member);
    run(5);
    return member.host;
  }

  static NodeKeys keys(String id, int key) {
    return new NodeKeys(id, Arrays.copyOf(new byte[] {(byte) key}, NodeKeys.SEED_BYTES));
  }

  void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      elapsed += 1_000_000;
      for (Member one : members.values()) {
        one.gossip.round(clock());
        one.heads.tick();
      }
      List<Sent> late = new ArrayList<>();
      while (!sent.isEmpty()) {
        Sent next = sent.remove(faulty ? random.nextInt(sent.size()) : 0);
        if (faulty && random.nextBoolean()) {
          late.add(next);
        }
        if (!(faulty && random.nextInt(3) > 0)
            && !cutOff.contains(next.from())
            && !cutOff.contains(next.to())) {
          Member to = members.get(next.to());
          to.turn(batch -> to.gossip.receive(next.message(), batch));
        }
      }
      sent.addAll(late);
    }
  }

  void pass(Duration time) {
    elapsed += time.toNanos() / 1000;
  }

  Instant now() {
    return Instant.EPOCH.plus(micros(), ChronoUnit.MICROS);
  }

  private long micros() {
    return Replicas.NOW + elapsed;
  }

  private ClockReading clock() {
    return new ClockReading(micros(), elapsed);
  }

  final class Member implements Transport {
    final String id;
    final MemoryStore store;
    final Gossip gossip;
    final TokenHost host;
    private final Committer committer;
    private final Heads heads;

    Member(String id, MemoryStore store, NodeKeys keys, boolean usersFile) {
      this.id = id;
      this.store = store;
      Replica replica = Replica.open(id, store, random.nextLong(), Replicas.MAX_AHEAD, random);
      gossip = new Gossip(replica, this, random, GossipSettings.DEFAULT);
      gossip.report(new NodeReport("test", micros(), "", 0, 0, Hash.sha256(new byte[0])));
      committer = new Committer(replica, gossip);
      MemoryTiles tiles = new MemoryTiles(store);
      heads =
          new Heads(
              keys,
              new MemoryHeadStore(),
              tiles,
              replica::state,
              gossip::status,
              TokenCluster.this::micros,
              this,
              random);
      gossip.onHeads(heads::state, tiles, task -> task.accept(heads));
      host =
          new TokenHost(
              store, gossip, this::turn, keys, heads::state, TokenCluster.this::micros, usersFile);
    }

    void turn(Consumer<WriteBatch> work) {
      WriteBatch batch = committer.begin(clock());
      try {
        work.accept(batch);
      } catch (RuntimeException e) {
        committer.abandon();
        throw e;
      }
      committer.commit(batch);
    }

    @Override
    public void send(String node, Message message) {
      sent.add(new Sent(id, node, message));
    }

    @Override
    public void broadcast(PushMessage message) {
      members.keySet().stream().filter(to -> !to.equals(id)).forEach(to -> send(to, message));
    }
  }
}
