package io.parley.it.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.Register;
import io.parley.client.Stored;
import io.parley.client.UnconfirmedException;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * 64 threads add to counters, and put registers and keys of a map, while the nodes are frozen and
 * killed in turn. Each node is the first choice of one client, so that every fault meets open
 * requests. {@code -Dit.kills=} sets the number of kills, each of which follows a freeze.
 */
@NullMarked
public final class FailoverLoad {
  private static final int KILLS = Integer.getInteger("it.kills", 3);
  private static final int THREADS = 64;
  private static final int COUNTERS = 8;

  /** How many rounds each thread makes in each phase. */
  private static final int ROUNDS = 10;

  /** Under thousands of writes a second, a node takes a minute to start. */
  private static final long SLOW_PAUSE_NANOS = 500_000_000;

  private final Cluster cluster;
  private final String prefix = "failover" + System.nanoTime() + ".";
  private final List<Writer> writers = new ArrayList<>();
  private final List<Future<?>> running = new ArrayList<>();
  private final Queue<UnconfirmedException> unconfirmed = new ConcurrentLinkedQueue<>();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong longestWait = new AtomicLong();
  private volatile boolean slowly;
  private volatile boolean over;

  /** The names of one thread. It shares only its counter with others. */
  private final class Writer implements Runnable {
    private final Parley parley;
    private final String name;
    private final Counter counter;
    private final AtomicInteger rounds = new AtomicInteger();

    Writer(Parley parley, int number) {
      this.parley = parley;
      this.name = prefix + number;
      this.counter = parley.counter(prefix + number % COUNTERS);
    }

    /** Each round adds 3, and puts the round's number. */
    @Override
    public void run() {
      Register<String> register = parley.register(name, Codec.text());
      ParleyMap<String> map = map(parley);
      while (!over) {
        String value = Integer.toString(rounds.get() + 1);
        timed(() -> counter.add(1));
        timed(() -> register.put(value));
        timed(() -> map.put(name, value));
        timed(() -> parley.batch().add(counter, 2).put(map, name + ".batch", value).commit());
        rounds.incrementAndGet();
        if (slowly) {
          LockSupport.parkNanos(SLOW_PAUSE_NANOS);
        }
      }
    }

    void check(Parley reader) {
      String last = rounds.toString();
      assertEquals(last, reader.register(name, Codec.text()).get().orElseThrow().value(), name);
      for (String key : List.of(name, name + ".batch")) {
        List<Stored<String>> values = map(reader).get(key).orElseThrow().values();
        assertEquals(List.of(last), values.stream().map(Stored::value).toList(), key);
      }
    }
  }

  private FailoverLoad(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Runs the load, and checks that every write has taken effect once, and in its order. */
  public static void run(Cluster cluster) throws Exception {
    new FailoverLoad(cluster).writeAndCheck();
  }

  private void writeAndCheck() throws Exception {
    try (Parley first = connect(0);
        Parley second = connect(1);
        Parley third = connect(2);
        ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Parley> clients = List.of(first, second, third);
      for (int i = 0; i < THREADS; i++) {
        writers.add(new Writer(clients.get(i % clients.size()), i));
        running.add(threads.submit(writers.getLast()));
      }
      try {
        failNodesInTurn();
      } finally {
        over = true;
      }
    }
    for (Future<?> thread : running) {
      thread.get();
    }
    System.out.printf(
        "Failover: %d kills and freezes, %d calls, %d unconfirmed, longest wait %d ms%n",
        KILLS, calls.get(), unconfirmed.size(), TimeUnit.NANOSECONDS.toMillis(longestWait.get()));
    assertEquals(List.of(), unconfirmed.stream().limit(3).toList(), "unconfirmed calls");
    cluster.awaitEqual();
    for (int node = 0; node < cluster.servers().size(); node++) {
      try (Parley reader = connect(node)) {
        // A node takes a surplus copy back only after it has received the first attempt.
        eventually("all writes count once", () -> check(reader));
      }
    }
  }

  private void failNodesInTurn() throws Exception {
    awaitRounds();
    // The first calls also wait for the servers to load their classes.
    longestWait.set(0);
    for (int turn = 0; turn < KILLS; turn++) {
      Server frozen = cluster.server((turn + 1) % 3);
      frozen.process().freeze();
      try {
        awaitRounds();
      } finally {
        frozen.process().thaw();
      }
      report(frozen + " was frozen");
      awaitRounds();
      Server killed = cluster.server(turn % 3);
      killed.kill();
      awaitRounds();
      report(killed + " was killed");
      slowly = true;
      killed.start();
      slowly = false;
      awaitRounds();
      report(killed + " has started");
    }
  }

  private void report(String event) {
    System.out.printf(
        "%s; longest wait so far %d ms%n", event, TimeUnit.NANOSECONDS.toMillis(longestWait.get()));
  }

  /** Waits until every thread has gone on, so that none can be waiting for a failed node. */
  private void awaitRounds() throws Exception {
    List<Integer> before = writers.stream().map(writer -> writer.rounds.get()).toList();
    eventually(
        "all threads go on",
        () ->
            running.stream().anyMatch(Future::isDone)
                || IntStream.range(0, THREADS)
                    .allMatch(i -> writers.get(i).rounds.get() >= before.get(i) + ROUNDS),
        Boolean.TRUE::equals);
    for (Future<?> thread : running) {
      if (thread.isDone()) {
        thread.get();
      }
    }
  }

  private void timed(Runnable call) {
    long start = System.nanoTime();
    try {
      call.run();
    } catch (UnconfirmedException e) {
      unconfirmed.add(e);
    }
    calls.incrementAndGet();
    longestWait.accumulateAndGet(System.nanoTime() - start, Math::max);
  }

  private void check(Parley reader) {
    for (int counter = 0; counter < COUNTERS; counter++) {
      String name = prefix + counter;
      long rounds =
          writers.stream()
              .filter(writer -> writer.counter.name().equals(name))
              .mapToLong(writer -> writer.rounds.get())
              .sum();
      assertEquals(3 * rounds, reader.counter(name).value().longValueExact(), name);
    }
    writers.forEach(writer -> writer.check(reader));
  }

  private ParleyMap<String> map(Parley parley) {
    return parley.map(prefix + "map", Codec.text());
  }

  /** A client of all three nodes, beginning with this one. */
  private Parley connect(int first) throws IOException {
    List<URI> nodes =
        IntStream.range(first, first + 3)
            .mapToObj(i -> URI.create(cluster.server(i % 3).url()))
            .toList();
    return Parley.at(nodes.get(0), nodes.get(1), nodes.get(2))
        .login(Admin.NAME, Admin.password())
        .timeout(Eventually.DEADLINE)
        .connect();
  }
}
