package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.StateHead;
import io.parley.checkpoint.Transfer;
import io.parley.checkpoint.TransferStatistics;
import io.parley.concurrent.SerialTask;
import io.parley.hazelcast.ReceivedTransfer;
import io.parley.merkle.Hash;
import io.parley.replica.CheckpointCells;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Transfer} protocol, which copies the chunks of states between nodes. It has a
 * task of its own, so bulk data neither waits in the writer's queue nor delays writes. Other
 * threads leave their requests in queues, which each run of that task empties. Thread-safe.
 *
 * <p>The transfer fetches only the states that it has been told to want, and remembers which are
 * whole. For example, a member at n1 stores a partition's state, and n2 fetches it in the
 * background. If n2 takes the partition over before it has the bytes, its request waits as a {@link
 * Demand}, which puts that state first.
 */
final class Transfers {
  private static final System.Logger LOG = System.getLogger(Transfers.class.getName());

  /** The limit on messages per run, because a task that never ends would look hung. */
  private static final int RUN_MESSAGES = 64;

  private static final long RUN_BYTES = 8L << 20;

  private final Transfer transfer;
  private final ChunkStore store;
  private final Pins pins;
  private final StateHost host;
  private final Supplier<List<ReceivedTransfer>> inbox;
  private final SerialTask task;
  final TrackedStates tracked = new TrackedStates(this::look);
  private final AtomicBoolean tickDue = new AtomicBoolean();

  /** The names of chunks and the roots of manifests that were found damaged or missing. */
  private final Queue<Hash> toHeal = new ConcurrentLinkedQueue<>();

  private final Map<Hash, CompletableFuture<Boolean>> awaitedChunks = new ConcurrentHashMap<>();
  private final Queue<StateHead> storedDirectly = new ConcurrentLinkedQueue<>();
  private final Queue<Demand> demands = new ConcurrentLinkedQueue<>();
  private volatile TransferStatistics statistics;

  /** The checkpoints that the transfer was last told of. */
  private @Nullable CheckpointCells known;

  /** The {@link KeptStates.View#number} that the transfer was last told of. */
  private long knownView;

  /** The {@link StateHost#losses} at the previous run. */
  private long knownLosses;

  /** The demands of the previous run. */
  private List<Demand> previousDemands = List.of();

  /**
   * Keeps the states for as long as the transfer wants them. A partition or a checkpoint may drop a
   * state, and another may name the same bytes again between two runs. If a sweep removed them in
   * between, the transfer would still count the state as whole, and not fetch it.
   */
  private Pins.Pin wantedPin = () -> {};

  /** How a wait for states ended. */
  enum Fetched {
    WHOLE,
    /** The time is up, but peers are sending data. */
    ARRIVING,
    /** A state was complete here earlier, and no peer sent it again. */
    LOST,
    /** A state has never been here, and no peer sent it. */
    ABSENT
  }

  /** States that a caller waits for. */
  private static final class Demand {
    final List<StateHead> states;
    final CountDownLatch done = new CountDownLatch(1);
    volatile Fetched result = Fetched.ARRIVING;

    Demand(List<StateHead> states) {
      this.states = states;
    }
  }

  Transfers(
      Transfer transfer,
      ChunkStore store,
      Pins pins,
      StateHost host,
      StateStorage.Mail mail,
      Executor executor) {
    this.transfer = transfer;
    this.store = store;
    this.pins = pins;
    this.host = host;
    this.inbox = () -> mail.drain(RUN_MESSAGES, RUN_BYTES);
    this.statistics = transfer.statistics();
    this.task = new SerialTask(executor, this::run);
  }

  /** The timer's beat. */
  void tick() {
    tickDue.set(true);
    task.ask();
  }

  /** Something has arrived, or checkpoints have changed. */
  void look() {
    task.ask();
  }

  /** Marks a damaged or lost chunk as missing and requests it from peers. */
  void lostChunk(Hash name) {
    store.forget(name);
    toHeal.add(name);
    task.ask();
  }

  /** Marks a damaged or lost manifest as missing and requests it from peers. */
  void lostList(Hash root) {
    store.unlist(root);
    toHeal.add(root);
    task.ask();
  }

  /** Requests a missing chunk, and blocks until it arrives or the deadline passes. */
  void fetch(Hash name, Duration deadline) {
    CompletableFuture<Boolean> answer =
        awaitedChunks.computeIfAbsent(name, n -> new CompletableFuture<>());
    try {
      if (store.chunk(name).isPresent()) {
        return;
      }
      toHeal.add(name);
      task.ask();
      var _ = answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.log(System.Logger.Level.DEBUG, "Not fetched in time: {0}", name);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      awaitedChunks.remove(name, answer);
    }
  }

  /** Fetches these states before others. Blocks until peers have sent all that they have. */
  Fetched fetch(List<StateHead> states, Duration timeout) {
    Demand demand = new Demand(states);
    long before = statistics.bytesReceived();
    demands.add(demand);
    try {
      task.ask();
      boolean done = demand.done.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
      // After a timeout, a state counts as still arriving if any bytes came during the wait.
      return done || statistics.bytesReceived() == before ? demand.result : Fetched.ARRIVING;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Fetched.ARRIVING;
    } finally {
      demands.remove(demand);
    }
  }

  /**
   * Reports a state that an upload has stored. The transfer may have given up on fetching the same
   * state, so the next run makes it check the store again.
   */
  void stored(StateHead state) {
    storedDirectly.add(state);
  }

  void stop(Duration deadline) {
    demands.forEach(demand -> demand.done.countDown());
    awaitedChunks.values().forEach(answer -> answer.complete(false));
    task.stop(deadline);
  }

  /** The transfer statistics so far. */
  TransferStatistics statistics() {
    return statistics;
  }

  /**
   * Tells the transfer which states this node should hold, if that has changed. Those that a caller
   * waits for come first. Next are the latest states of groups, which a partition's next owner
   * needs, then those of checkpoints, and last the older states of groups.
   */
  private void updateWanted(List<Demand> urgent) {
    CheckpointCells present = host.checkpoints();
    KeptStates.View view = host.kept().view();
    if (present.equals(known) && view.number() == knownView && urgent.equals(previousDemands)) {
      return;
    }
    List<StateHead> order = new ArrayList<>();
    urgent.forEach(demand -> order.addAll(demand.states));
    // The node that wrote a cell had the bytes of its latest states, so it is asked first.
    Map<StateHead, String> sources = new HashMap<>();
    for (KeptStates.Kept cell : view.cells()) {
      order.addAll(cell.latest());
      cell.latest().forEach(state -> sources.putIfAbsent(state, cell.stamp().origin().node()));
    }
    order.addAll(Checkpoints.states(present));
    order.addAll(view.states());
    Pins.Pin before = wantedPin;
    // Pinning also waits for a running sweep. That may have begun before the new states were
    // named, and would delete what the transfer stores for them. The former pin is released
    // only once the transfer has stopped wanting its states.
    wantedPin = pins.pin(order);
    try (before) {
      transfer.want(order, sources);
    }
    known = present;
    knownView = view.number();
  }

  /** Asks peers again for the states of new demands, on which the transfer may have given up. */
  private void retryNewDemands(List<Demand> urgent) {
    List<StateHead> states = new ArrayList<>();
    urgent.stream()
        .filter(demand -> !previousDemands.contains(demand))
        .forEach(demand -> states.addAll(demand.states));
    // Set only here, because updateWanted has compared with the previous run too.
    previousDemands = urgent;
    transfer.retry(states);
  }

  /** Updates a demand's result, and wakes its caller once nothing more is being fetched for it. */
  private void respond(Demand demand) {
    List<StateHead> missing =
        demand.states.stream().filter(state -> !transfer.whole(state)).toList();
    if (missing.isEmpty()) {
      demand.result = Fetched.WHOLE;
    } else {
      demand.result = missing.stream().anyMatch(transfer::wasWhole) ? Fetched.LOST : Fetched.ABSENT;
    }
    if (missing.stream().noneMatch(transfer::fetching)) {
      demand.done.countDown();
    }
  }

  private void run() {
    List<Demand> urgent = List.copyOf(demands);
    transfer.peers(host.peers().get());
    for (StateHead state = storedDirectly.poll(); state != null; state = storedDirectly.poll()) {
      if (!transfer.whole(state)) {
        transfer.retry(List.of(state));
      }
    }
    // This comes before the healing and the retries, which apply only to wanted states.
    updateWanted(urgent);
    long losses = host.losses().getAsLong();
    if (losses != knownLosses) {
      // The lost commits may have stored states that count as whole.
      knownLosses = losses;
      transfer.retry(transfer.held());
    }
    for (Hash name = toHeal.poll(); name != null; name = toHeal.poll()) {
      transfer.heal(name);
    }
    retryNewDemands(urgent);
    List<ReceivedTransfer> messages = inbox.get();
    messages.forEach(message -> transfer.receive(message.from(), message.message()));
    if (tickDue.getAndSet(false)) {
      transfer.tick();
      tracked.tick();
    }
    tracked.update(transfer);
    statistics = transfer.statistics();
    urgent.forEach(this::respond);
    // Messages may have brought an awaited chunk. More of them may wait, as a run takes only some.
    if (!messages.isEmpty()) {
      awaitedChunks.forEach(
          (name, answer) -> {
            if (store.chunk(name).isPresent()) {
              answer.complete(true);
            }
          });
      task.ask();
    }
  }
}
