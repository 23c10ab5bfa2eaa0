package io.parley.node.checkpoint;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHasher;
import io.parley.checkpoint.StateHead;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.hazelcast.ReceivedTransfer;
import io.parley.merkle.Hash;
import io.parley.node.CellFeed;
import io.parley.node.ReportedTransactions;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.config.WriterSettings;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Write;
import io.parley.node.writer.WriteFailure;
import io.parley.node.writer.Writer;
import io.parley.node.writer.WriterObserver;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.chunk.JpaChunkStore;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Changes;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import jakarta.persistence.EntityManager;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Nodes with full checkpoint support, each with its own database. They share one thread, so all
 * effects of a call finish before it returns.
 */
public final class CheckpointNodes implements AutoCloseable {
  private final Path folder;
  private final Map<String, Member> members = new TreeMap<>();
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private boolean running;
  private Runnable idle = () -> {};
  private long micros = Replicas.NOW;
  private long joining;
  private final NodeClock clock =
      new NodeClock(() -> micros, () -> micros - Replicas.NOW + joining);

  public CheckpointNodes(Path folder, String... names) {
    this.folder = folder;
    for (String name : names) {
      members.put(name, new Member(name, 1));
    }
    settle();
    members.values().forEach(m -> assertTrue(m.writer.status().writable(), "joined"));
  }

  public Member node(String name) {
    return members.get(name);
  }

  /** Runs tasks in order, including those that other tasks submit. */
  private void execute(Runnable task) {
    tasks.add(task);
    drain();
  }

  private void drain() {
    if (!running) {
      running = true;
      try {
        for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
          next.run();
        }
      } finally {
        running = false;
      }
      idle.run();
    }
  }

  /** No task runs before {@code action} has ended. */
  void together(Runnable action) {
    boolean before = running;
    running = true;
    try {
      action.run();
    } finally {
      running = before;
    }
    drain();
  }

  /** Runs tasks immediately, even while another action is unfinished. */
  void meanwhile(Runnable action) {
    boolean before = running;
    running = false;
    try {
      action.run();
    } finally {
      running = before;
    }
  }

  /** Sets the action to run whenever no task is left. */
  void whenIdle(Runnable action) {
    idle = action;
  }

  public void pass(Duration time) {
    micros += time.toNanos() / 1000;
  }

  /** Enough rounds for a node to join, and for all nodes to hear of all. */
  public void settle() {
    for (int i = 0; i < 6; i++) {
      if (!members.values().stream().allMatch(m -> m.writer.status().writable())) {
        joining += 250_000;
      }
      for (Member member : List.copyOf(members.values())) {
        member.connect();
        member.writer.roundDue();
        member.writer.retryDue();
        member.checkpoints.beat();
      }
    }
  }

  /** Kills a node's process without warning and starts it again. */
  public void restart(String name) {
    Member old = members.remove(name);
    old.database.close();
    members.put(name, new Member(name, old.incarnation + 1));
    settle();
  }

  /** Restarts a node with an empty database. The node receives nothing yet. */
  public Member wipe(String name) throws IOException {
    Member old = members.remove(name);
    old.database.close();
    try (var files = Files.list(folder.resolve(name))) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Member empty = new Member(name, old.incarnation + 1);
    members.put(name, empty);
    return empty;
  }

  @Override
  public void close() {
    members.values().forEach(member -> member.database.close());
  }

  /** Pseudo-random bytes. */
  static byte[] bytes(int seed, int size) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  static StateHead head(byte[] state) {
    StateHasher hasher = new StateHasher(chunk -> {});
    hasher.update(state);
    return hasher.head();
  }

  /** Transactions that a test can make fail. */
  static final class Watched implements Transactions {
    private final Transactions transactions;
    private Runnable before = () -> {};
    private Runnable after = () -> {};

    private Watched(Transactions transactions) {
      this.transactions = transactions;
    }

    /**
     * Runs the action before each transaction. If it throws, the caller gets the exception and
     * nothing changes.
     */
    void before(Runnable action) {
      before = action;
    }

    /** Runs the action after each commit. */
    void after(Runnable action) {
      after = action;
    }

    @Override
    public void run(Consumer<EntityManager> work) {
      before.run();
      transactions.run(work);
      after.run();
    }
  }

  /** One node. */
  public final class Member {
    public final String name;
    public final Database database;
    final Watched cells;
    final Watched chunks;
    public final JpaStore store;
    public final CellFeed feed;
    public final Writer writer;
    public final NodeCheckpoints checkpoints;
    public Consumer<Changes> onCommit = changes -> {};
    private final long incarnation;
    private final List<Message> mail = new ArrayList<>();
    private final List<ReceivedTransfer> transfers = new ArrayList<>();
    private boolean away;

    private Member(String name, long incarnation) {
      this.name = name;
      this.incarnation = incarnation;
      try {
        database = Database.h2(Files.createDirectories(folder.resolve(name)));
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
      LocalTransactions local = new LocalTransactions(database.factory());
      cells = new Watched(local);
      chunks = new Watched(local);
      store = new JpaStore(database.factory(), cells);
      feed = new CellFeed(store, CellFeed.MAX_BYTES);
      Replica replica =
          Replica.open(name, store, incarnation, Replicas.MAX_AHEAD, new SplittableRandom(1));
      Gossip gossip =
          new Gossip(replica, new Queues(), new Random(incarnation), GossipSettings.DEFAULT);
      WriteFailure failure = new WriteFailure();
      writer =
          new Writer(
              gossip,
              new Committer(replica, gossip),
              (max, bytes) -> drained(mail),
              new WriterSettings(64, 1 << 20, 16, 1 << 20),
              clock,
              CheckpointNodes.this::together,
              Runnable::run,
              failure,
              new Observer());
      checkpoints =
          new NodeCheckpoints(
              Settings.read(
                  setting ->
                      Optional.of("1")
                          .filter(x -> setting.equals(LimitSettings.MAX_UPLOADS.name())),
                  name),
              writer,
              store,
              new JpaChunkStore(
                  database.factory(), new ReportedTransactions(chunks, failure::failedBeside)),
              database.checkpoints(),
              (to, message) -> {
                if (reaches(to)) {
                  members.get(to).transfers.add(new ReceivedTransfer(name, message));
                  members.get(to).checkpoints.mail();
                }
              },
              (max, bytes) -> drained(transfers),
              new Random(incarnation),
              clock,
              CheckpointNodes.this::execute);
    }

    private <T> List<T> drained(List<T> from) {
      List<T> all = List.copyOf(from);
      from.clear();
      return all;
    }

    private boolean reaches(String to) {
      return !away && members.containsKey(to) && !members.get(to).away;
    }

    private void connect() {
      for (String other : members.keySet()) {
        writer.tell(
            gossip -> {
              if (reaches(other)) {
                gossip.peerUp(other, "memory");
              } else {
                gossip.peerDown(other);
              }
            });
      }
    }

    /** Disconnects the node in the middle of the current action. */
    void cut() {
      away = true;
    }

    /** Disconnects or reconnects the node. */
    public void away(boolean cut) {
      away = cut;
      settle();
    }

    private final class Queues implements Transport {
      @Override
      public void send(String to, Message message) {
        if (reaches(to)) {
          members.get(to).mail.add(message);
          execute(() -> members.get(to).writer.mail());
        }
      }

      @Override
      public void broadcast(PushMessage message) {
        members.keySet().stream().filter(to -> !to.equals(name)).forEach(to -> send(to, message));
      }
    }

    private final class Observer implements WriterObserver {
      @Override
      public void committed(Changes changes, ReplicaState state, int writes, long commitNanos) {
        feed.committed(changes, state);
        checkpoints.committed(changes);
        onCommit.accept(changes);
      }

      @Override
      public void refreshed(ReplicaState state) {
        feed.refreshed(state);
      }

      @Override
      public void answered(long nanos) {}
    }

    // ---- test actions ----

    /** Runs an action after each transaction of the store, before the writer learns its outcome. */
    public void afterTransaction(Runnable action) {
      cells.after(action);
    }

    public CheckpointView open(String id, boolean automatic, String... expected) {
      return checkpoints
          .service()
          .open(
              new CheckpointService.OpeningRequest(
                  id, new TreeSet<>(List.of(expected)), Duration.ofMinutes(1), automatic))
          .toCompletableFuture()
          .join();
    }

    Checkpoints.Submitted submit(String id, String node, long time, byte[] state) {
      return submit(id, node, time, Optional.empty(), new ByteArrayInputStream(state));
    }

    /** Rethrows the exception of a failed submission. */
    Checkpoints.Submitted submit(
        String id, String node, long time, Optional<Hash> stated, InputStream state) {
      try {
        return checkpoints
            .uploads()
            .submit("ann", (checkpoint, head) -> {}, id, node, time, stated, state)
            .toCompletableFuture()
            .join();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }

    /** Reads a whole state. */
    byte[] read(String id, String node) {
      try (StoredState state = checkpoints.states().open(id, node)) {
        return read(state);
      }
    }

    byte[] read(StoredState state) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try {
        state.copy(0, state.header().size(), out);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return out.toByteArray();
    }

    public CheckpointReport verify(String id) {
      return checkpoints.verify(id).toCompletableFuture().join();
    }

    public void end(String id) {
      commit(checkpoints.service().ending(id));
    }

    void commit(Write<?> write) {
      writer.submit(write.operation(), write.bytes()).join();
    }

    /** Ticks until the keeper has swept twice for unused data. */
    public void sweep() {
      for (int i = 0; i < 130; i++) {
        checkpoints.beat();
      }
    }

    /** Runs a query that returns one number, such as a row count. */
    public long number(String sql) {
      try (var connection = database.connection();
          var statement = connection.createStatement();
          var result = statement.executeQuery(sql)) {
        result.next();
        return result.getLong(1);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    /** Rows about states and chunks, of any kind. */
    public long stateRows() {
      return number("select count(*) from parley_state")
          + number("select count(*) from parley_state_chunk")
          + number("select count(*) from parley_missing_chunk")
          + number("select count(*) from parley_chunk");
    }
  }
}
