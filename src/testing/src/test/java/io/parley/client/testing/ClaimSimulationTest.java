package io.parley.client.testing;

import static io.parley.client.testing.FaultyCluster.NODES;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.client.Codec;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.SetMember;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.Versioned;
import io.parley.client.Written;
import io.parley.client.testing.FaultyCluster.Sent;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Three clients claim the same seats, while nodes are killed and split off, requests arrive late,
 * leases end and callers crash. The seed chooses the faults, but not the order of the threads. To
 * repeat one, set {@code parley.sim.seed}.
 */
@NullMarked
class ClaimSimulationTest {
  private static final int SEATS = 12;

  /** Longer than any reservation. */
  private static final Duration LEASE = Duration.ofSeconds(20);

  @Test
  void eachSeatEndsWithItsOnlyWinnerOrFree() throws Exception {
    Long only = Long.getLong("parley.sim.seed");
    for (long seed = 0; seed < Trials.of(30); seed++) {
      try (Run run = new Run(only == null ? seed : only)) {
        run.claimAll();
        run.check();
      }
    }
  }

  /** What a caller was told about a seat. */
  private sealed interface Told {
    record Won(String version) implements Told {}

    enum Lost implements Told {
      TAKEN,
      UNAVAILABLE,
      UNCONFIRMED
    }
  }

  private record Result(int seat, Told told) {}

  private static final class Run implements AutoCloseable {
    private final long seed;
    private final Random random;
    private final FaultyCluster cluster = new FaultyCluster();
    private final List<Parley> clients = new CopyOnWriteArrayList<>();
    private final List<Result> results = new CopyOnWriteArrayList<>();
    private final List<Sent> late = new ArrayList<>();
    private final List<Caller> callers = new CopyOnWriteArrayList<>();
    private String dead = "";
    private String cutOff = "";
    private boolean calm;

    Run(long seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    /** One life of a process that claims seats. */
    private final class Caller {
      final Parley parley;

      /** The seats for which it has sent a value. */
      final Set<Integer> written = new HashSet<>();

      volatile boolean crashed;

      Caller(String node) {
        parley = cluster.connection(node, this::before).timeout(Duration.ofSeconds(1)).connect();
        clients.add(parley);
        callers.add(this);
      }

      private void before(Sent request) throws IOException, InterruptedException {
        synchronized (Run.this) {
          crashed |= !calm && request.isWrite() && random.nextInt(150) == 0;
          if (crashed) {
            throw new ConnectException("The caller has crashed");
          }
          if (!calm) {
            changeNetwork();
          }
          if (request.node().equals(dead)) {
            throw new ConnectException("The node is dead");
          }
          IntStream.range(0, SEATS).filter(seat -> request.writes(key(seat))).forEach(written::add);
          if (!calm) {
            disturb(request, IntStream.range(0, SEATS).anyMatch(seat -> request.writes(key(seat))));
          }
        }
      }
    }

    private void changeNetwork() throws IOException, InterruptedException {
      // In every other run, faults outlast the claims that meet them.
      switch (random.nextInt(seed % 2 == 0 ? 50 : 500)) {
        case 0, 1 -> reconnect(dead, NODES.get(random.nextInt(NODES.size())));
        case 2, 3, 4 -> reconnect(dead, "");
        case 5, 6, 7 -> reconnect("", cutOff);
        case 8 -> cluster.advance(LEASE);
        case 9, 10 -> {
          if (!late.isEmpty()) {
            late.remove(random.nextInt(late.size())).deliver();
          }
        }
        default -> {}
      }
    }

    private void disturb(Sent request, boolean hasValue) throws IOException, InterruptedException {
      // Most can go wrong with the value, so it gets more faults.
      switch (request.isWrite() ? random.nextInt(hasValue ? 10 : 60) : -1) {
        case 0 -> {
          reconnect(request.node(), "");
          request.deliver();
          throw new IOException("Killed before it has replicated the write");
        }
        case 1 -> {
          request.deliver();
          reconnect(request.node(), cutOff);
          throw new IOException("Killed before it has responded");
        }
        case 2 -> {
          late.add(request);
          throw new IOException("The request is held up");
        }
        case 3 -> reconnect("", request.node());
        default -> {}
      }
    }

    private void reconnect(String deadNode, String cutOffNode) {
      dead = deadNode;
      cutOff = cutOffNode;
      cluster.isolate(Stream.of(dead, cutOff).filter(NODES::contains).toArray(String[]::new));
    }

    private static String key(int seat) {
      return "seat-" + seat;
    }

    private static boolean isMember(int seat) {
      return seat % 3 == 0;
    }

    /** Whether a client of 1.2.0 claims it too, which writes its value without a reservation. */
    private static boolean isShared(int seat) {
      return seat % 3 == 1;
    }

    private static ParleyMap<String> map(Parley parley) {
      return parley.map("seats", Codec.text());
    }

    /** All callers write the same value, so that nothing but its stamp tells whose it is. */
    private static Optional<Written> claim(Parley parley, int seat) {
      return isMember(seat)
          ? parley.set("seats").claim(key(seat))
          : map(parley).claim(key(seat), "sold");
    }

    private static List<String> stamps(Parley parley, int seat) {
      Optional<String> version =
          isMember(seat)
              ? parley.set("seats").get(key(seat)).map(SetMember::version)
              : map(parley).get(key(seat)).map(Versioned::version);
      return version.map(text -> List.of(text.split("\\+"))).orElse(List.of());
    }

    void claimAll() throws Exception {
      List<Callable<Boolean>> work = new ArrayList<>();
      NODES.forEach(node -> work.add(() -> claimAllFrom(node)));
      try (ExecutorService threads = Executors.newFixedThreadPool(NODES.size())) {
        for (Future<Boolean> done : threads.invokeAll(work)) {
          done.get();
        }
      }
      synchronized (this) {
        calm = true;
        reconnect("", "");
        for (Sent request : late) {
          request.deliver();
        }
      }
    }

    private boolean claimAllFrom(String node) {
      Caller caller = new Caller(node);
      for (int seat = 0; seat < SEATS; seat++) {
        if (isShared(seat) && node.equals(NODES.getLast())) {
          claimAsIn120(node, seat);
          continue;
        }
        Told told;
        try {
          told =
              claim(caller.parley, seat)
                  .<Told>map(won -> new Told.Won(won.version()))
                  .orElse(Told.Lost.TAKEN);
        } catch (UnavailableException e) {
          told = Told.Lost.UNAVAILABLE;
        } catch (UnconfirmedException e) {
          told = Told.Lost.UNCONFIRMED;
        }
        results.add(new Result(seat, told));
        if (caller.crashed) {
          caller = new Caller(node);
        }
      }
      return true;
    }

    private void claimAsIn120(String node, int seat) {
      try (Parley parley = cluster.direct(node)) {
        ParleyMap<String> seats = map(parley);
        try {
          Written written = seats.withLevel(ReplicationLevel.MAJORITY).create(key(seat), "old");
          if (written.alone()) {
            results.add(new Result(seat, new Told.Won(written.version())));
            return;
          }
        } catch (RefusedException e) {
          assertEquals(412, e.status());
          return;
        } catch (NotReplicatedException e) {
          // It withdraws, as it does if there is a rival.
        }
        seats.get(key(seat)).stream()
            .flatMap(all -> all.values().stream())
            .filter(value -> value.value().equals("old"))
            .forEach(own -> seats.remove(key(seat), own.stamp()));
      }
    }

    private synchronized boolean hasCrashedWithValue(int seat) {
      return callers.stream().anyMatch(one -> one.crashed && one.written.contains(seat));
    }

    void check() {
      for (int seat = 0; seat < SEATS; seat++) {
        check(seat);
      }
    }

    private void check(int seat) {
      List<Told> told =
          results.stream().filter(one -> one.seat() == seat).map(Result::told).toList();
      String what = "seed %d, seat %d: %s".formatted(seed, seat, told);
      List<String> winners =
          told.stream()
              .flatMap(one -> one instanceof Told.Won(String won) ? Stream.of(won) : Stream.empty())
              .toList();
      assertTrue(winners.size() <= 1, what);
      // A caller that crashes after it has sent its value may have won, or have left a rival.
      boolean crashed = hasCrashedWithValue(seat);
      if (told.contains(Told.Lost.TAKEN) && !isShared(seat)) {
        assertTrue(!winners.isEmpty() || crashed || told.contains(Told.Lost.UNCONFIRMED), what);
      }
      try (Parley reader = cluster.direct(NODES.get(seat % NODES.size()))) {
        eventually(
            what,
            () -> stamps(reader, seat),
            stamps -> crashed ? stamps.containsAll(winners) : stamps.equals(winners));
        cluster.advance(LEASE);
        if (!crashed || !winners.isEmpty()) {
          assertEquals(winners.isEmpty(), claim(reader, seat).isPresent(), what);
        }
      }
    }

    @Override
    public void close() {
      clients.forEach(Parley::close);
      cluster.close();
    }
  }
}
