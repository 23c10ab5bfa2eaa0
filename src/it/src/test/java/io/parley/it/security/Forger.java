package io.parley.it.security;

import io.parley.concurrent.QueueBounds;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.Message;
import io.parley.gossip.PageMessage;
import io.parley.hazelcast.HazelcastSettings;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A member that floods nodes with lies about other nodes. */
final class Forger {
  static final Origin LIAR = new Origin("liar", 1);

  private static final int PER_SECOND = 10_000;

  /** A node, and what it is told. */
  record Target(String node, List<Message> forgeries) {
    /**
     * In turn: the victim's next entry, one far ahead, a fork, and writes that it has lost.
     *
     * @param version the victim's true version
     */
    static Target toldOf(String node, Origin victim, long version) {
      long far = version + 1_000_000;
      TreeMap<Origin, Digest.Summary> more = new TreeMap<>();
      more.put(victim, new Digest.Summary(far, new LogHead(1, hash(1)), hash(2)));
      return new Target(
          node,
          List.of(
              page(victim, version),
              page(victim, far),
              new ForkMessage(LIAR, new Fork(victim, version, hash(3), hash(4))),
              new DigestMessage(
                  LIAR,
                  7,
                  0,
                  new Digest(more),
                  DigestMessage.Want.ALL,
                  DigestMessage.Answer.ALWAYS)));
    }
  }

  private Forger() {}

  private static Hash hash(int ofZeros) {
    return Hash.sha256(new byte[ofZeros]);
  }

  private static PageMessage page(Origin origin, long after) {
    Stamp stamp = new Stamp(origin, after + 1, 1);
    Entry forged = new Entry(stamp, 0, "text/plain", new byte[Entry.SALT_BYTES], new byte[200]);
    Delta delta = new Delta(origin, after, after + 1, List.of(forged), null);
    return new PageMessage(LIAR, VersionVector.empty(), List.of(delta), false);
  }

  /** Sends 10,000 messages a second to all targets together, or as many as it can. */
  static void flood(HazelcastTransport liar, List<Target> targets, BooleanSupplier on) {
    long begin = System.nanoTime();
    for (long sent = 0; on.getAsBoolean(); sent++) {
      Target target = targets.get((int) (sent % targets.size()));
      List<Message> forgeries = target.forgeries();
      liar.send(target.node(), forgeries.get((int) (sent / targets.size() % forgeries.size())));
      long early = sent * 1_000_000_000L / PER_SECOND - (System.nanoTime() - begin);
      if (early > 1_000_000) {
        LockSupport.parkNanos(early);
      }
    }
  }

  /** The settings of a member on loopback that may flood. */
  static HazelcastSettings settings(String node, int port, List<String> members) {
    // Holds several seconds of a flood, so that a pause of the sender does not lower its rate.
    QueueBounds bounds = new QueueBounds(100_000, 128 << 20);
    return new HazelcastSettings(
        node, "parley", "127.0.0.1", port, "", members, 2 << 20, bounds, bounds);
  }
}
