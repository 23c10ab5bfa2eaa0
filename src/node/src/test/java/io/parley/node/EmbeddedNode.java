package io.parley.node;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.TestFiles;
import io.parley.it.server.Ports;
import io.parley.it.support.Eventually;
import io.parley.node.config.Settings;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A server's node in the test's JVM, on H2 and with an archive folder. Its time can be moved, and
 * its timers beat only while a test waits.
 */
final class EmbeddedNode implements AutoCloseable, Plugin {

  final RunningNode node;
  private final Function<Platform, Components> applications;
  private final AtomicLong skipped = new AtomicLong();
  private final Workers workers = new Workers(Thread::new);
  private final HikariDataSource pool;
  private final EntityManagerFactory factory;

  EmbeddedNode(Path folder) throws IOException {
    this(folder, Map.of());
  }

  EmbeddedNode(Path folder, Map<String, String> settings) throws IOException {
    this(folder, settings, Duration.ZERO);
  }

  /** Starts with its clock ahead of that of the other constructors. */
  EmbeddedNode(Path folder, Map<String, String> settings, Duration ahead) throws IOException {
    this(folder, settings, ahead, _ -> new Components());
  }

  /** Starts with applications. The other constructors install none. */
  EmbeddedNode(Path folder, Function<Platform, Components> applications) throws IOException {
    this(folder, Map.of(), Duration.ZERO, applications);
  }

  private EmbeddedNode(
      Path folder,
      Map<String, String> settings,
      Duration ahead,
      Function<Platform, Components> applications)
      throws IOException {
    this.applications = applications;
    Map<String, String> given =
        Map.of(
            "parley.hazelcast.bind", "127.0.0.1",
            "parley.hazelcast.port", Integer.toString(Ports.reserved()),
            "parley.hazelcast.members", "",
            "parley.admin-password-file", TestFiles.secret(folder.resolve("password")).toString(),
            "parley.tlog.key-file", folder.resolve("key").toString(),
            "parley.archive.url", Files.createDirectories(folder.resolve("archive")).toString());
    pool = Database.pool(Address.h2(folder));
    factory = LocalUnit.open(pool);
    long began = System.nanoTime();
    LongSupplier elapsed = () -> (System.nanoTime() - began) / 1000 + skipped.get();
    long start =
        ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse("2027-01-01T06:00:00Z").plus(ahead));
    node =
        new RunningNode(
            Settings.read(
                name -> Optional.ofNullable(settings.getOrDefault(name, given.get(name))), "n1"),
            new NodeClock(() -> start + elapsed.getAsLong(), elapsed),
            NodeDatabase.open(pool, factory, new LocalTransactions(factory), false),
            workers,
            this);
    node.listen();
    await("it is ready", node.monitor::ready);
  }

  @Override
  public Components install(Platform platform, Plugin.Server server) {
    return applications.apply(platform);
  }

  @Override
  public void isolateCopy(WriteBatch batch, Store store) {
    throw new UnsupportedOperationException();
  }

  void skip(Duration time) {
    skipped.addAndGet(TimeUnit.MICROSECONDS.convert(time));
  }

  void await(String what, BooleanSupplier condition) {
    Eventually.eventually(
        what,
        () -> {
          beat();
          return condition.getAsBoolean();
        },
        done -> done);
  }

  /** Lets a second pass, and waits for the work that this starts. */
  void beat() {
    skip(Duration.ofSeconds(1));
    node.writer.roundDue();
    // Otherwise many seconds could pass before the writer has had a turn.
    node.writer.submit(Operation.local(batch -> true), 0).join();
    node.beat();
    Eventually.eventually(
        "it is idle",
        () -> workers.getQueue().size() + workers.getActiveCount(),
        busy -> busy == 0);
  }

  void commit(Write<?> write) {
    node.data.log().submit(write).join();
  }

  @Override
  public void close() {
    node.close();
    workers.shutdown();
    factory.close();
    pool.close();
  }
}
