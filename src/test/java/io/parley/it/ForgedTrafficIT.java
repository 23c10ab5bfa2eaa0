package io.parley.it;

import static io.parley.it.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.Message;
import io.parley.gossip.PageMessage;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.Stamp;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** I9, I12: a compromised node sends forgeries as fast as it can. */
class ForgedTrafficIT extends ClusterTest {
  private static final Origin LIAR = new Origin("liar", 1);

  /** The minimum duration. The flood continues until {@link #BESIDE} appends have been answered. */
  private static final Duration FLOOD = Duration.ofSeconds(30);

  private static final int PER_SECOND = 10_000;
  private static final int BURST = 1000;

  /** The number of client appends before and during the flood. */
  private static final int QUIET = 500;

  private static final int BESIDE = 100;

  /** In turn: the next entry of a live node, one far ahead, a fork, and a node's lost writes. */
  private static List<Message> forgeries(JsonObject replica, String victim) {
    String node = victim.substring(0, victim.indexOf('~'));
    Origin origin =
        new Origin(node, Long.parseUnsignedLong(victim.substring(node.length() + 1), 16));
    long version =
        replica.getJsonArray("origins").getValuesAs(JsonObject.class).stream()
            .filter(one -> one.getString("origin").equals(victim))
            .findFirst()
            .orElseThrow()
            .getJsonNumber("version")
            .longValueExact();
    LogHead log = new LogHead(1, Hash.sha256(new byte[1]));
    TreeMap<Origin, Digest.Summary> more = new TreeMap<>();
    more.put(origin, new Digest.Summary(version + 1_000_000, log, Hash.sha256(new byte[2])));
    return List.of(
        page(origin, version, version + 1),
        page(origin, version + 1_000_000, version + 1_000_001),
        new ForkMessage(
            LIAR, new Fork(origin, version, Hash.sha256(new byte[3]), Hash.sha256(new byte[4]))),
        new DigestMessage(
            LIAR, 7, 0, new Digest(more), DigestMessage.Want.ALL, DigestMessage.Answer.ALWAYS));
  }

  private static PageMessage page(Origin origin, long from, long to) {
    Entry forged =
        new Entry(
            new Stamp(origin, to, 1), 0, "text/plain", new byte[Entry.SALT_BYTES], new byte[200]);
    return new PageMessage(
        LIAR,
        VersionVector.empty(),
        List.of(new Delta(origin, from, to, List.of(forged), null)),
        false);
  }

  /** Sends at the target rate, or as fast as possible if that is slower. */
  private void flood(HazelcastTransport liar, List<List<Message>> forgeries, BooleanSupplier on) {
    long begin = System.nanoTime();
    for (long sent = 0; on.getAsBoolean(); sent++) {
      int server = (int) (sent % forgeries.size());
      List<Message> of = forgeries.get(server);
      liar.send(cluster.server(server).name(), of.get((int) (sent / forgeries.size() % of.size())));
      long early = sent * 1_000_000_000L / PER_SECOND - (System.nanoTime() - begin);
      if (early > 1_000_000) {
        LockSupport.parkNanos(early);
      }
    }
  }

  /**
   * A node ignores a sender only beyond 400 messages of one kind in a second. A busy machine may
   * not reach that rate for three nodes and several kinds, so this sends one kind to one node.
   */
  private static void floodUntilIgnored(HazelcastTransport liar, Server server, Message forgery) {
    eventually(
        server + " ignores a member that floods it",
        () -> {
          for (int i = 0; i < BURST; i++) {
            liar.send(server.name(), forgery);
          }
          return server.client().dropped("ignored");
        },
        ignored -> ignored > 0);
  }

  /**
   * Appends until it reaches both the minimum count and the minimum duration. Returns the latencies
   * in nanoseconds.
   */
  private List<Long> appends(int least, Duration atLeast) {
    List<Long> times = new ArrayList<>();
    long start = System.nanoTime();
    while (times.size() < least || System.nanoTime() - start < atLeast.toNanos()) {
      long begin = System.nanoTime();
      cluster.client(0).append("{\"beside\":\"a flood\"}");
      times.add(System.nanoTime() - begin);
    }
    times.sort(null);
    return times;
  }

  private static double median(List<Long> times) {
    return times.get(times.size() / 2) / 1e6;
  }

  @Test
  void itChangesNothingAndHoldsUpNobody() throws Exception {
    cluster.servers().forEach(server -> server.client().append("{\"before\":\"a flood\"}"));
    // Cold code would flatter the flood.
    appends(2 * QUIET, Duration.ZERO);
    List<Long> before = appends(QUIET, Duration.ZERO);
    cluster.awaitEqual();
    List<List<Message>> forgeries = new ArrayList<>();
    for (Server server : cluster.servers()) {
      // Never the node that writes meanwhile: a peer may deliver what that one says it has.
      Server victim = cluster.server(server.equals(cluster.server(1)) ? 2 : 1);
      forgeries.add(forgeries(server.client().replica(), victim.client().origin()));
    }
    long entries = cluster.client(0).replica().getJsonArray("origins").size();
    List<Double> refused = cluster.servers().stream().map(one -> one.client().refused()).toList();
    List<Long> during;
    try (BareMember member = new BareMember(cluster, LIAR.node())) {
      HazelcastTransport liar = member.transport();
      AtomicBoolean on = new AtomicBoolean(true);
      CompletableFuture<Void> flood =
          CompletableFuture.runAsync(() -> flood(liar, forgeries, on::get), member.executor());
      long begin = System.nanoTime();
      try {
        during = appends(BESIDE, FLOOD);
      } finally {
        on.set(false);
      }
      flood.join();
      double seconds = (System.nanoTime() - begin) / 1e9;
      System.out.printf(
          "Appends, ms: median %.1f alone, %.1f beside %.0f forgeries a second; greatest %.0f%n",
          median(before),
          median(during),
          liar.statistics().messagesSent() / seconds,
          during.get(during.size() - 1) / 1e6);
      for (int i = 0; i < forgeries.size(); i++) {
        Server server = cluster.server(i);
        assertTrue(server.client().refused() > refused.get(i), server + " counts the forgeries");
        floodUntilIgnored(liar, server, forgeries.get(i).get(0));
      }
    }
    for (Server server : cluster.servers()) {
      assertEquals(200, server.client().health().status(), server + " is ready");
    }
    cluster.awaitEqual();
    assertEquals(entries, cluster.client(0).replica().getJsonArray("origins").size(), "origins");
    assertEquals(0, cluster.client(0).verify().getJsonArray("mismatches").size());
  }
}
