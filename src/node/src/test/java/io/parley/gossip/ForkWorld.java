package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.gossip.ForkResolver.Next;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.state.FeedService;
import io.parley.node.state.Staging;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.Entry;
import io.parley.replica.ForkComparison;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Nodes that can be restored from backups, on a network that loses, doubles and delays. */
final class ForkWorld {
  private static final int MAX_TICKS = 3000;

  private static final Settings SETTINGS = Settings.read(name -> Optional.empty(), "n");

  private record Sent(long due, Node from, Node to, Message message) {}

  final Random random;
  final List<Node> nodes = new ArrayList<>();
  private final List<Sent> sent = new ArrayList<>();
  private long elapsed;
  boolean faulty;

  /** Whether the cleaners run. */
  boolean cleaning;

  private final boolean guarded;

  /** A world whose nodes take every database for current, so that a restored one forks. */
  ForkWorld(long seed, int size) {
    this(seed, size, false);
  }

  /** A world whose nodes want evidence for their databases, as servers do. */
  static ForkWorld guarded(long seed, int size) {
    return new ForkWorld(seed, size, true);
  }

  private ForkWorld(long seed, int size, boolean guarded) {
    this.guarded = guarded;
    random = new Random(new SplittableRandom(seed).nextLong());
    for (int i = 0; i < size; i++) {
      nodes.add(new Node("n" + i));
    }
    nodes.forEach(Node::open);
    isolate();
    awaitEqual(nodes);
  }

  final class Node implements Transport, Writes {
    final String id;
    ForkDisk disk = new ForkDisk(new MemoryStore(), Map.of());
    Gossip gossip;
    ForkResolver resolver;
    Repairs repairs;

    /** Whether its disk lists the other nodes as peers. It takes effect at the next start. */
    boolean knowsPeers = true;

    /** As for {@link Gossip#guardOrigin}. */
    boolean standsAlone = true;

    private boolean up;
    private Committer committer;
    private Cleaner cleaner;
    private boolean isolated;

    Node(String id) {
      this.id = id;
    }

    private void open() {
      disk.open(
          () -> {
            if (faulty && random.nextInt(8) == 0) {

              throw new StoreException("injected", null);
            }
          });
      Replica replica = Replica.open(id, disk.store, random.nextLong(), Replicas.MAX_AHEAD, random);
      gossip = new Gossip(replica, this, random, GossipSettings.DEFAULT);
      if (guarded) {
        gossip.guardOrigin(() -> standsAlone);
        gossip.report(
            new NodeReport("", 0, "", 0, 0, Hash.sha256(new byte[0]), 0, others().size()));
      } else {
        gossip.guard().accept();
      }
      up = true;
      committer = new Committer(replica, gossip);
      resolver =
          new ForkResolver(
              replica, disk, disk, gossip, committer, ForkWorld.this::clock, origin -> true);
      cleaner =
          new Cleaner(
              replica,
              gossip,
              disk.store.index(),
              disk,
              new Cleaner.Options(Duration.ofSeconds(20), Duration.ZERO, () -> 1));
      repairs = new Repairs(replica, disk, gossip, committer, this, random);
      gossip.onRepair(
          message -> {
            repairs.receive(message);
            resolver.receive(message);
          });
      if (knowsPeers) {
        for (Node other : others()) {
          gossip.register(other.id);
        }
      }
    }

    private List<Node> others() {
      return nodes.stream().filter(other -> other != this).toList();
    }

    void crash() {
      open();
      others()
          .forEach(
              other -> {
                link(other);
                other.link(this);
              });
    }

    /** Stops the process until the next {@link #crash}. */
    void stop() {
      up = false;
      others().forEach(other -> other.link(this));
    }

    boolean isUp() {
      return up;
    }

    private void link(Node other) {
      if (other.up && isolated == other.isolated) {
        gossip.peerUp(other.id, "");
      } else {
        gossip.peerDown(other.id);
      }
    }

    void restart(ForkDisk from) {
      disk = from;
      crash();
      await("joining", () -> gossip.writable());
    }

    void write(Consumer<WriteBatch> writes) {
      WriteBatch batch = committer.begin(clock());
      writes.accept(batch);
      committer.commit(batch);
    }

    /** After a failed commit, the process either dies or goes on. */
    void survive(Runnable work) {
      try {
        work.run();
      } catch (StoreException e) {
        if (random.nextBoolean()) {
          crash();
        }
      }
    }

    ForkComparison compare(Origin origin) {
      call(() -> resolver.compare(origin, null), null);
      return resolver.comparison();
    }

    ForkResolution resolve(ForkResolver.Request request) {
      call(() -> resolver.resolve(request), request);
      return resolver.resolution(request.origin());
    }

    private void call(Supplier<Next> step, ForkResolver.Request request) {
      resolver.begin(true);
      Next[] next = new Next[1];
      await(
          "the call at " + id,
          () -> {
            try {
              survive(
                  () -> {
                    next[0] = step.get();
                    if (next[0] == Next.WRITE) {
                      write(batch -> resolver.write(request, batch));
                    }
                  });
            } catch (ForkRefusedException e) {
              // After a restart, the node must join and find the fork again.
              if (!faulty || e.reason() == ForkRefusedException.Reason.UNSAFE) {
                throw e;
              }
              resolver.begin(true);
            }
            return next[0] == Next.DONE;
          });
    }

    DataServices data() {
      return DataServices.of(
          SETTINGS, this, disk.store, disk.store.index(), Staging.NO_KEYS, gossip::time);
    }

    FeedService feed() {
      return data().feed();
    }

    @Override
    public ReplicaState state() {
      return gossip.state();
    }

    @Override
    public GossipStatus status() {
      return gossip.status();
    }

    @Override
    public Optional<GossipStatus> forked() {
      return Optional.of(status()).filter(now -> !now.forks().isEmpty());
    }

    @Override
    public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
      WriteBatch batch = committer.begin(clock());
      T result = operation.stage(batch);
      committer.commit(batch);
      return CompletableFuture.completedFuture(result);
    }

    @Override
    public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
      return submit(operation, bytes);
    }

    List<Entry> entries() {
      return gossip.state().origins().keySet().stream()
          .flatMap(origin -> disk.log(origin).stream())
          .toList();
    }

    long counter(String name) {
      return Counters.of(name, disk.store.named(CounterCell.KIND, name), gossip.state())
          .value()
          .longValueExact();
    }

    @Override
    public void send(String node, Message message) {
      Node to = nodes.get(Integer.parseInt(node.substring(1)));
      int copies = faulty && random.nextInt(4) == 0 ? random.nextInt(3) : 1;
      for (int i = 0; i < copies; i++) {
        long delay = faulty && random.nextInt(8) == 0 ? random.nextInt(8_000_000) : 0;
        sent.add(new Sent(elapsed + delay, this, to, message));
      }
    }

    @Override
    public void broadcast(PushMessage message) {
      others().forEach(other -> send(other.id, message));
    }
  }

  private ClockReading clock() {
    elapsed += 10;
    return new ClockReading(Replicas.NOW + elapsed, elapsed);
  }

  /** Lets these nodes reach only each other; without any, connects all. */
  void isolate(Node... some) {
    sent.clear();
    nodes.forEach(node -> node.isolated = List.of(some).contains(node));
    nodes.forEach(node -> node.others().forEach(node::link));
  }

  void skip(Duration time) {
    elapsed += time.toNanos() / 1000;
  }

  void tick() {
    elapsed += 500_000;
    for (Node node : nodes) {
      if (!node.up) {
        continue;
      }
      node.gossip.round(clock());
      node.resolver.tick();
      if (cleaning) {
        node.survive(() -> node.write(batch -> node.cleaner.step(batch, batch.now())));
      }
    }
    for (int i = 0; i < sent.size(); ) {
      if (sent.get(i).due() > elapsed) {
        i++;
        continue;
      }
      Sent next = sent.remove(i);
      Node to = next.to();
      if (to.up && to.isolated == next.from().isolated) {
        to.survive(() -> to.write(batch -> to.gossip.receive(next.message(), batch)));
      }
    }
  }

  void await(String what, BooleanSupplier condition) {
    for (int i = 0; !condition.getAsBoolean(); i++) {
      assertTrue(
          i < MAX_TICKS,
          () ->
              what
                  + " does not end: "
                  + nodes.stream()
                      .map(
                          node ->
                              "\n"
                                  + node.gossip.state().version()
                                  + " "
                                  + node.gossip.forks().keySet()
                                  + " "
                                  + ForkResolution.unfinished(node.disk))
                      .toList());
      tick();
    }
  }

  void awaitFork(Node node) {
    await("finding the fork", () -> !node.resolver.origins().isEmpty());
  }

  void awaitEqual(List<Node> some) {
    await(
        "converging",
        () ->
            some.stream().map(node -> node.gossip.state().digest().stateDigest()).distinct().count()
                    == 1
                && some.stream()
                    .allMatch(node -> node.gossip.writable() && node.gossip.forks().isEmpty()));
  }
}
