package io.parley.bench.state;

import io.parley.client.AtomicBatch;
import io.parley.client.Checkpoints;
import io.parley.client.Codec;
import io.parley.client.LiveMap;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.Register;
import io.parley.client.ReplicationLevel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;

/** The state calls of the Java API, which an embedded node and the client share. */
record JavaCalls(Parley parley) {
  static final String SET = "visitors";
  static final String MAP = "carts";
  static final int BATCH_LINES = 20;

  static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final int FILLED_AT_ONCE = 100;

  /** A value of 20 to 600 bytes. */
  static String value(String name) {
    return name.repeat(20).substring(0, 20 + Math.floorMod(name.hashCode(), 581));
  }

  private Register<String> register(String name) {
    return parley.register(name, Codec.text());
  }

  private ParleyMap<String> map() {
    return parley.map(MAP, Codec.text());
  }

  /** Makes each name a counter, a register, a member and a key. */
  void fill(List<String> names) {
    for (List<String> some :
        names.stream().gather(Gatherers.windowFixed(FILLED_AT_ONCE)).toList()) {
      AtomicBatch batch = parley.batch();
      for (String name : some) {
        batch.add(parley.counter(name), 1).put(register(name), value(name));
        batch.add(parley.set(SET), name).put(map(), name, value(name));
      }
      batch.commit();
    }
  }

  /** Returns once all nodes have the earlier writes, so that their work disturbs no timing. */
  void awaitPeers() {
    for (long end = System.nanoTime() + PATIENCE.toNanos(); ; ) {
      try {
        parley.counter("settled").withLevel(ReplicationLevel.ALL).add(1);
        return;
      } catch (NotReplicatedException e) {
        if (System.nanoTime() - end > 0) {
          throw e;
        }
      }
    }
  }

  Map<String, Call> all() {
    ParleySet set = parley.set(SET);
    Map<String, Call> calls = new LinkedHashMap<>();
    calls.put("add", name -> parley.counter(name).add(3));
    calls.put("value", name -> parley.counter(name).value());
    calls.put("put", name -> register(name).put(value(name)));
    calls.put("get", name -> require(register(name).get()));
    calls.put("set add", set::add);
    calls.put("set get", name -> require(set.get(name)));
    calls.put("map put", name -> map().put(name, value(name)));
    calls.put("map get", name -> require(map().get(name)));
    calls.put("claim", name -> require(parley.map("logins", Codec.text()).claim(fresh(), name)));
    calls.put("batch", this::batch);
    calls.put("append", name -> parley.stream("clicks").append(value(name), Codec.text()));
    calls.put("checkpoint", this::checkpoint);
    calls.put("prefix listing", name -> parley.registers(name, Codec.text()).list());
    calls.put("size", _ -> map().size());
    // A node's first count reads every key, and may use up the time for the call above.
    calls.put("size again", _ -> map().size());
    calls.put("whole listing", _ -> map().entries());
    calls.put("live map", _ -> openLiveMap());
    return calls;
  }

  private static void require(Optional<?> result) {
    if (result.isEmpty()) {
      throw new AssertionError("A read has found nothing, or a claim has lost");
    }
  }

  private static String fresh() {
    return UUID.randomUUID().toString();
  }

  private void batch(String name) {
    AtomicBatch batch = parley.batch();
    for (int line = 0; line < BATCH_LINES; line++) {
      batch.add(parley.counter(name), 1);
    }
    batch.commit();
  }

  private void checkpoint(String name) {
    Checkpoints series = parley.checkpoints("job");
    String id = fresh();
    series.open(id, Set.of("worker"));
    series.submit(id, "worker", 1, Codec.text().encode(value(name)));
    series.state(id, "worker");
    series.end(id);
  }

  private void openLiveMap() throws InterruptedException {
    try (LiveMap<?> live = map().live()) {
      if (!live.awaitCurrent(PATIENCE)) {
        throw new AssertionError("The live map has not loaded within " + PATIENCE);
      }
    }
  }
}
