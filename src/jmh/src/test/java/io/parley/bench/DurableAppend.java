package io.parley.bench;

import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.node.config.WriterSettings;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.WriteFailure;
import io.parley.node.writer.Writer;
import io.parley.node.writer.WriterObserver;
import io.parley.persistence.JpaStore;
import io.parley.replica.Changes;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Measures appends through the single writer into H2. The baseline writes the same rows in the same
 * batches to a second H2 database with plain JDBC. Also measures the thread hand-over, the hashes
 * and the store separately.
 */
final class DurableAppend implements Measurement {
  private static final int ROUNDS = 15;

  /** The optimising compiler is busy for about this many rounds, and takes one processor. */
  private static final int WARM_UP_ROUNDS = 25;

  private static final Duration ROUND = Duration.ofMillis(500);

  @Override
  public List<Row> run(Path folder) throws Exception {
    List<Row> rows = new ArrayList<>();
    for (int callers : new int[] {1, 16, 256}) {
      rows.addAll(measure(folder.resolve("callers-" + callers), callers));
    }
    return rows;
  }

  private static List<Row> measure(Path folder, int callers) throws Exception {
    ExecutorService executor = Executors.newCachedThreadPool();
    Recorder recorder = new Recorder();
    try (Database database = Database.ours(Files.createDirectories(folder.resolve("ours")));
        Database plain = Database.plain(Files.createDirectories(folder.resolve("jdbc")));
        Database handedOver =
            Database.plain(Files.createDirectories(folder.resolve("handed-over")));
        Database hashing = Database.plain(Files.createDirectories(folder.resolve("hashing")));
        Database provided = Database.ours(Files.createDirectories(folder.resolve("store")))) {
      Writer writer = writer(database, executor, recorder);
      OriginState origin = OriginState.empty(writer.state().current());
      JpaStore store = provided.store();
      try (JdbcAppend jdbc = new JdbcAppend(plain.connection(), origin);
          JdbcAppend handed = new JdbcAppend(handedOver.connection(), origin);
          JdbcAppend hashed = new JdbcAppend(hashing.connection(), origin)) {
        AppendRates rates = new AppendRates();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
          long before = System.nanoTime();
          long appended = Callers.run(writer, callers, ROUND);
          double ours = appended * 1e9 / (System.nanoTime() - before);
          List<Changes> written = recorder.take();
          double byJdbc = rate(appended, written, jdbc::write);
          double overThreads = rate(appended, written, c -> handOver(executor, handed::write, c));
          double withHashes =
              rate(appended, written, c -> handOver(executor, hashed::hashAndWrite, c));
          double byStore = rate(appended, written, store::write);
          if (round >= 0) {
            rates.add(
                ours, byJdbc, overThreads, withHashes, byStore, appended / (double) written.size());
          }
        }
        for (Database other : List.of(plain, handedOver, hashing, provided)) {
          if (database.entries() != other.entries()) {
            throw new AssertionError(
                "rows: got " + database.entries() + " beside " + other.entries());
          }
        }
        return rates.rows(callers);
      } finally {
        writer.stop(Duration.ofSeconds(10));
      }
    } finally {
      executor.shutdown();
    }
  }

  private interface Write {
    void write(Changes changes) throws Exception;
  }

  /** Rows per second when each commit waits for the one before it. */
  private static double rate(long appended, List<Changes> written, Write write) throws Exception {
    long before = System.nanoTime();
    for (Changes changes : written) {
      write.write(changes);
    }
    return appended * 1e9 / (System.nanoTime() - before);
  }

  /** Commits in one thread and answers in another, as for asynchronous callers. */
  private static void handOver(ExecutorService executor, Write jdbc, Changes changes)
      throws Exception {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    executor.execute(
        () -> {
          try {
            jdbc.write(changes);
            executor.execute(() -> answered.complete(null));
          } catch (Exception e) {
            answered.completeExceptionally(e);
          }
        });
    answered.get(60, TimeUnit.SECONDS);
  }

  private static Writer writer(Database database, ExecutorService executor, Recorder recorder) {
    Replica replica =
        Replica.open("n1", database.store(), 1, Duration.ofSeconds(60), new SplittableRandom(1));
    Gossip gossip = new Gossip(replica, new Alone(), new Random(1), GossipSettings.DEFAULT);
    Writer writer =
        new Writer(
            gossip,
            new Committer(replica, gossip),
            (max, bytes) -> List.of(),
            new WriterSettings(10_000, 64L << 20, 1000, 4L << 20),
            NodeClock.system(),
            executor,
            executor,
            new WriteFailure(),
            recorder);
    while (!writer.control(Gossip::writable).join()) {
      writer.roundDue();
    }
    return writer;
  }

  record Alone() implements Transport {
    @Override
    public void send(String node, Message message) {}

    @Override
    public void broadcast(PushMessage message) {}
  }

  /** Keeps what was committed. */
  private static final class Recorder implements WriterObserver {
    private List<Changes> written = new ArrayList<>();

    @Override
    public synchronized void committed(
        Changes changes, ReplicaState state, int writes, long commitNanos) {
      written.add(changes);
    }

    @Override
    public void answered(long nanos) {}

    synchronized List<Changes> take() {
      List<Changes> taken = written;
      written = new ArrayList<>();
      return taken;
    }
  }
}
