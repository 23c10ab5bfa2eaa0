package io.parley.bench;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.archive.ObjectStore;
import io.parley.concurrent.SerialTask;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Heads;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.local.MemoryHeadStore;
import io.parley.node.config.WriterSettings;
import io.parley.node.retention.CleanerTask;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Operation;
import io.parley.node.writer.WriteFailure;
import io.parley.node.writer.Writer;
import io.parley.node.writer.WriterObserver;
import io.parley.persistence.Address;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.persistence.h2.EmbeddedDatabase;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.schema.Migration;
import io.parley.persistence.transaction.PostgresDatabase;
import io.parley.persistence.transaction.Statements;
import io.parley.postgres.PostgresServer;
import io.parley.replica.Changes;
import io.parley.replica.LogIndex;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.retention.Cleaner;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node without peers: its database, writer and cleaner, ticked once a second. */
final class CleanedNode implements AutoCloseable {
  private static final int CALLERS = 256;

  private final HikariDataSource pool = new HikariDataSource();
  final ExecutorService executor = Executors.newCachedThreadPool();
  private final ScheduledExecutorService ticks = Executors.newScheduledThreadPool(2);
  private final List<Future<?>> tasks = new ArrayList<>();
  private final SerialTask archiving = new SerialTask(executor, this::archive);
  private @Nullable Archiver archiver;
  private final Path folder;
  private final @Nullable PostgresServer server;
  private final EntityManagerFactory factory;
  final JpaStore store;
  final Writer writer;
  final CleanerTask cleaner;
  volatile Consumer<Changes> onCommit = changes -> {};

  /** Reads through to the archive, if there is one. */
  final LogIndex index;

  CleanedNode(Path folder, boolean postgres) throws Exception {
    this(folder, postgres, null);
  }

  CleanedNode(Path folder, boolean postgres, @Nullable ObjectStore archive) throws Exception {
    this.folder = Files.createTempDirectory(folder, "node");
    server = postgres ? PostgresServer.create() : null;
    Address address = server == null ? Address.h2(this.folder) : configured(server);
    pool.setJdbcUrl(address.url());
    pool.setUsername(address.user());
    pool.setPassword(address.password());
    Migration.run(pool);
    factory = LocalUnit.open(pool);
    LocalTransactions local = new LocalTransactions(factory);
    if (postgres) {
      store = new JpaStore(factory, local);
      PostgresDatabase.tune(local, store.health());
    } else {
      store =
          new JpaStore(
              factory, new H2Transactions(local, EmbeddedDatabase.of(pool).orElseThrow(), false));
    }
    Replica replica = Replica.open("n1", store, 1, Duration.ofSeconds(60), new Random(1));
    Gossip gossip =
        new Gossip(replica, new DurableAppend.Alone(), new Random(1), GossipSettings.DEFAULT);
    NodeClock clock = NodeClock.system();
    writer =
        new Writer(
            gossip,
            new Committer(replica, gossip),
            (max, bytes) -> List.of(),
            new WriterSettings(10_000, 64L << 20, 1000, 4L << 20),
            clock,
            executor,
            executor,
            new WriteFailure(),
            new Observer());
    while (!writer.control(Gossip::writable).join()) {
      writer.roundDue();
    }
    // Tombstones stay for a second instead of a minute, which would only be spent waiting.
    var options =
        new Cleaner.Options(Duration.ofSeconds(1), Cleaner.Options.DEFAULT.identities(), () -> 1);
    Cleaner steps = new Cleaner(replica, gossip, store.index(), new LocalRecords(store), options);
    cleaner = new CleanerTask(steps, writer, () -> System.currentTimeMillis() * 1000);
    index = archive == null ? store.index() : archiveTo(archive, replica, steps);
    Stream.<Runnable>of(store::relieve, writer::roundDue, cleaner::tick).forEach(this::everySecond);
  }

  void everySecond(Runnable task) {
    tasks.add(ticks.scheduleAtFixedRate(task, 1, 1, TimeUnit.SECONDS));
  }

  private LogIndex archiveTo(ObjectStore objects, Replica replica, Cleaner steps) {
    LogTiles tiles = new JpaLogTiles(store.reads(), store.origins());
    Heads heads =
        new Heads(
            new NodeKeys("n1", new byte[NodeKeys.SEED_BYTES]),
            new MemoryHeadStore(),
            tiles,
            writer::state,
            writer::status,
            NodeClock.system()::time,
            new DurableAppend.Alone(),
            new Random(1));
    AtomicReference<HeadsState> signed = new AtomicReference<>(HeadsState.EMPTY);
    everySecond(
        () -> {
          heads.tick();
          signed.set(heads.state());
        });
    ArchiveReader reader =
        new ArchiveReader(
            objects, replica, store.index(), tiles, writer::state, writer::lostWrites, executor);
    archiver =
        new Archiver(
            objects, reader, signed::get, new LocalRecords(store), executor, archiving::ask);
    steps.archiveWith(archiver);
    return reader.index();
  }

  private void archive() {
    if (archiver != null && archiver.run()) {
      cleaner.tick();
    }
  }

  /** Why archiving fails, if it does. */
  String archiveProblem() {
    return archiver == null ? "" : Objects.toString(archiver.status().problem(), "");
  }

  /** Applies the settings that Parley ships. */
  private static Address configured(PostgresServer server) throws IOException, SQLException {
    Files.write(
        server.data().resolve("postgresql.conf"),
        Files.readAllBytes(Path.of("server-config/postgresql/parley.conf")),
        StandardOpenOption.APPEND);
    server.execute("select pg_reload_conf()");
    return new Address(server.url(server.createDatabase()), server.user(), server.password());
  }

  /** Runs numbered writes, as {@link #CALLERS} callers would. */
  void write(long count, int bytes, LongFunction<Operation<?>> write) throws Exception {
    Deque<Future<?>> running = new ArrayDeque<>();
    for (long i = 0; i < count || !running.isEmpty(); ) {
      if (i < count && running.size() < CALLERS) {
        running.add(writer.submit(write.apply(i++), bytes));
      } else {
        running.remove().get(1, TimeUnit.MINUTES);
      }
    }
    for (Future<?> task : tasks) {
      if (task.isDone()) {
        task.get();
      }
    }
  }

  /**
   * H2's file, or PostgreSQL's database. Neither includes the redo log, which has its own limit.
   */
  long bytes() throws IOException {
    return server == null
        ? Files.size(folder.resolve("parley.mv.db"))
        : number("select pg_database_size(current_database())");
  }

  long number(String query) {
    return store
        .reads()
        .read("a number", em -> Statements.query(em, query, row -> row.getLong(1)).get(0));
  }

  @Override
  public void close() throws IOException {
    ticks.shutdown();
    archiving.stop(Duration.ofSeconds(20));
    writer.stop(Duration.ofSeconds(20));
    store.end();
    executor.shutdown();
    factory.close();
    pool.close();
    if (server != null) {
      server.close();
    }
  }

  private final class Observer implements WriterObserver {
    @Override
    public void committed(Changes changes, ReplicaState state, int writes, long commitNanos) {
      onCommit.accept(changes);
    }

    @Override
    public void answered(long nanos) {}
  }
}
