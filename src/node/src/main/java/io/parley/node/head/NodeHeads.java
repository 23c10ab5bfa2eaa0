package io.parley.node.head;

import io.parley.concurrent.BoundedQueue;
import io.parley.concurrent.QueueBounds;
import io.parley.concurrent.SerialTask;
import io.parley.crdt.Origin;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Heads;
import io.parley.gossip.Peer;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.Settings;
import io.parley.node.config.SigningSettings;
import io.parley.node.config.WitnessSettings;
import io.parley.node.error.ReplicationException;
import io.parley.persistence.admin.ClusterEvent;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Heads}, which signs the size and Merkle root of this node's logs and cosigns those of
 * its peers. It has a task of its own, so that no write waits for a signature. Thread-safe.
 */
public final class NodeHeads implements HeadService {
  private static final System.Logger LOG = System.getLogger(NodeHeads.class.getName());

  /** The limit on waiting tasks. Messages beyond it are dropped, and peers send them again. */
  static final int MAX_TASKS = 512;

  /** Lets ticks through while messages keep coming. */
  private static final int TASKS_PER_RUN = 32;

  private final Heads heads;
  private final LogTiles tiles;
  private final Supplier<GossipStatus> status;
  private final Executor executor;
  private final OutsideWitnesses outside;
  private final EvidenceWatch evidence;
  private final long intervalSeconds;
  private final SerialTask running;
  private final BoundedQueue<Consumer<Heads>> inbox =
      new BoundedQueue<>(new QueueBounds(MAX_TASKS, MAX_TASKS));
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private final AtomicLong seconds = new AtomicLong();
  private final AtomicBoolean tickDue = new AtomicBoolean();
  private volatile HeadsState state;
  private volatile @Nullable String failure;

  /**
   * @param heads must not be used elsewhere
   * @param events is told of new evidence
   * @param threads for the calls to outside witnesses
   */
  public NodeHeads(
      Settings settings,
      Heads heads,
      LogTiles tiles,
      Supplier<GossipStatus> status,
      Consumer<ClusterEvent> events,
      Executor executor,
      ThreadFactory threads) {
    this.heads = heads;
    this.tiles = tiles;
    this.status = status;
    this.executor = executor;
    this.state = heads.state();
    this.evidence = new EvidenceWatch(state.evidence(), events);
    this.intervalSeconds = settings.get(SigningSettings.INTERVAL).toSeconds();
    this.running = new SerialTask(executor, this::run);
    this.outside =
        new OutsideWitnesses(
            settings.get(WitnessSettings.WITNESSES),
            settings.get(MemberSettings.NODE_ID),
            tiles,
            (head, key, signature) -> submit(same -> same.cosigned(head, key, signature)),
            threads);
  }

  /** Call it before the writer's first turn. */
  public void connect(Gossip gossip) {
    gossip.onHeads(this::state, tiles, this::submit);
  }

  /** Runs a task, and completes once its result is published. */
  public CompletableFuture<HeadsState> call(Consumer<Heads> task) {
    CompletableFuture<HeadsState> done = new CompletableFuture<>();
    Consumer<Heads> reporting =
        same -> {
          try {
            task.accept(same);
            publish();
            done.complete(state);
          } catch (RuntimeException e) {
            done.completeExceptionally(e);
          }
        };
    if (!inbox.offer(reporting, 1)) {
      throw new ReplicationException("The queue of signed heads is full. Try again later.");
    }
    running.ask();
    return done;
  }

  void submit(Consumer<Heads> task) {
    if (inbox.offer(task, 1)) {
      running.ask();
    }
  }

  /** Call it once a second; never waits. */
  public void tick() {
    if (seconds.getAndIncrement() % intervalSeconds == 0) {
      tickDue.set(true);
      running.ask();
    }
  }

  private void run() {
    for (Consumer<Heads> task : inbox.drain(TASKS_PER_RUN, Long.MAX_VALUE)) {
      attempt(task);
    }
    if (tickDue.getAndSet(false)) {
      if (attempt(Heads::tick) && failure != null) {
        failure = null;
        LOG.log(System.Logger.Level.INFO, "Signing works again");
      }
      evidence.update(state.evidence());
    }
    // No thread may start before the deployment has ended, which the first tick shows.
    if (seconds.get() > 0) {
      outside.update(state);
    }
    if (inbox.size() > 0) {
      running.ask();
    }
  }

  private boolean attempt(Consumer<Heads> task) {
    try {
      task.accept(heads);
      return true;
    } catch (RuntimeException e) {
      if (failure == null) {
        LOG.log(System.Logger.Level.WARNING, "Signing has failed and will be retried", e);
      }
      failure =
          "signing: receipts may be delayed. " + (e instanceof StoreException ? e.getMessage() : e);
      return false;
    } finally {
      publish();
    }
  }

  @SuppressWarnings("ReferenceEquality") // An unchanged state is the same object.
  private void publish() {
    if (heads.state() != state) {
      state = heads.state();
      listeners.forEach(executor::execute);
    }
  }

  @Override
  public HeadsState state() {
    return state;
  }

  @Override
  public LogTiles tiles() {
    return tiles;
  }

  @Override
  public AutoCloseable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public List<WitnessStatus> witnesses() {
    return outside.statuses();
  }

  @Override
  public List<Peer> peers() {
    return status.get().peers();
  }

  /** How many of the replica's entries no head covers. */
  public long unsigned(ReplicaState replica) {
    HeadsState signed = state;
    return replica.origins().values().stream()
        .mapToLong(one -> Math.max(0, one.log().size() - signed.log(one.origin()).size()))
        .sum();
  }

  /** How much evidence there is of forks and refused entries. */
  public long contradictions() {
    return evidence.contradictions();
  }

  /** Whether anything has failed since the last successful tick. */
  public boolean isFailing() {
    return failure != null;
  }

  /**
   * For the node's status.
   *
   * @param now microseconds since 1970
   */
  public List<String> warnings(long now) {
    return Stream.concat(Stream.ofNullable(failure), evidence.warning(now, this::isForked).stream())
        .toList();
  }

  private boolean isForked(Origin origin) {
    return status.get().forks().values().stream()
        .flatMap(List::stream)
        .anyMatch(fork -> fork.origin().equals(origin));
  }

  /** Call it before the store closes. What is unsigned then is signed after the next start. */
  public void stop(Duration deadline) {
    inbox.close();
    running.stop(deadline);
    outside.close();
  }
}
