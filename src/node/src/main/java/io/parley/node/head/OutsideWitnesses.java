package io.parley.node.head;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.KeyNames;
import io.parley.head.LogTiles;
import io.parley.head.SignedLog;
import io.parley.merkle.Hash;
import io.parley.node.config.WitnessSettings.Witness;
import io.parley.tlog.Tile;
import io.parley.tlog.VerifierKey;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects cosignatures for the heads of this node's logs from witnesses outside the cluster. Each
 * witness has threads of its own, so one that hangs takes none from the node. Thread-safe.
 */
public final class OutsideWitnesses implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(OutsideWitnesses.class.getName());
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BACKOFF = Duration.ofSeconds(1);

  /** Receives verified cosignatures, on any thread. */
  @FunctionalInterface
  public interface Listener {
    /** As {@link io.parley.gossip.Heads#cosigned}. */
    void cosigned(Head head, VerifierKey witness, byte[] signature);
  }

  private final List<Witness> witnesses;
  private final String node;
  private final LogTiles tiles;
  private final Listener listener;
  private final ExecutorService threads;
  private final WitnessHttp http;
  private final WitnessRounds rounds;

  /** Keeps {@link #close} from interrupting a database read, which would close H2's file. */
  private final Object reading = new Object();

  /**
   * The heads of the previous {@link #update}; null until that has started the witnesses' threads.
   */
  private @Nullable HeadsState last;

  /** Starts no thread before the first {@link #update}. */
  public OutsideWitnesses(
      List<Witness> witnesses,
      String node,
      LogTiles tiles,
      Listener listener,
      ThreadFactory factory) {
    this(witnesses, node, tiles, listener, factory, TIMEOUT, BACKOFF);
  }

  OutsideWitnesses(
      List<Witness> witnesses,
      String node,
      LogTiles tiles,
      Listener listener,
      ThreadFactory factory,
      Duration timeout,
      Duration backoff) {
    this.witnesses = witnesses;
    this.node = node;
    this.tiles = tiles;
    this.listener = listener;
    this.threads =
        Executors.newCachedThreadPool(
            work -> {
              Thread thread = factory.newThread(work);
              thread.setName("parley-witness");
              return thread;
            });
    this.http = new WitnessHttp(threads, timeout);
    this.rounds = new WitnessRounds(witnesses, backoff);
  }

  /** Takes the node's heads at its start and after each change. Never waits for a witness. */
  public synchronized void update(HeadsState state) {
    if (witnesses.isEmpty() || threads.isShutdown() || state.equals(last)) {
      return;
    }
    Map<Origin, SignedLog> own = new HashMap<>();
    state
        .logs()
        .forEach(
            (origin, log) -> {
              if (origin.node().equals(node) && log.size() > 0) {
                own.put(origin, log);
              }
            });
    rounds.update(own);
    if (last == null) {
      witnesses.forEach(witness -> threads.execute(() -> serve(witness)));
    }
    last = state;
  }

  /** In the order of the setting. */
  public List<WitnessStatus> statuses() {
    return rounds.statuses();
  }

  private void serve(Witness witness) {
    WitnessClient client = new WitnessClient(witness, http, this::read);
    try {
      while (!threads.isShutdown()) {
        Head head = rounds.take(witness);
        try {
          byte[] signature = client.submit(head);
          listener.cosigned(rounds.succeeded(witness, head), witness.key(), signature);
        } catch (IOException | WitnessClient.RefusedException e) {
          failed(witness, head, String.valueOf(e.getMessage()), e instanceof IOException);
        } catch (RuntimeException e) {
          failed(witness, head, "This node cannot submit the head: " + e, false);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private List<Hash> read(Origin origin, Tile tile) {
    synchronized (reading) {
      if (threads.isShutdown()) {
        throw new IllegalStateException("The node is stopping");
      }
      return tiles.read(origin, tile);
    }
  }

  private void failed(Witness witness, Head head, String error, boolean outage) {
    if (rounds.failed(witness, head, error, outage) && !threads.isShutdown()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "%s has not cosigned %s. %s"
              .formatted(witness.url(), KeyNames.log(head.origin()), error));
    }
  }

  /** Aborts open requests, and waits for the threads to end. */
  @Override
  public void close() {
    // The first lock keeps update() from starting threads in a pool that is shut down. The
    // second waits for a database read to end, and read() refuses new ones, so the
    // interrupts hit none.
    synchronized (this) {
      threads.shutdown();
    }
    synchronized (reading) {
      threads.shutdownNow();
    }
    try {
      threads.awaitTermination(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
