package io.parley.node;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.TestFiles;
import io.parley.it.server.Ports;
import io.parley.it.support.Eventually;
import io.parley.node.config.Settings;
import io.parley.node.state.Appended;
import io.parley.node.writer.NodeClock;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.LocalUnit;
import io.parley.persistence.admin.StoredSettings;
import io.parley.replica.NewEntry;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Runs three nodes on a {@link CuttableDisk}, and cuts their power at a random moment while all of
 * them write. It starts them again from what the disk has, looks for every write that was ever
 * acknowledged, and repeats that.
 */
final class PowerCuts {
  static final String WHOLE = "Every acknowledged write was found";
  static final String LOST = "Acknowledged writes are lost";

  /** A write that a node has acknowledged, and how to find it in that node. */
  private record Acknowledged(int node, String what, Predicate<RunningNode> found) {}

  private final CuttableDisk disk = (CuttableDisk) FileSystems.getDefault().provider();
  private final List<Member> members = new ArrayList<>();
  private final Path folder;
  private final Random random;
  private final List<Integer> ports = List.of(Ports.reserved(), Ports.reserved(), Ports.reserved());

  private PowerCuts(Path folder, long seed) {
    this.folder = folder;
    this.random = new Random(seed);
  }

  /** Takes a folder, the number of cuts and a seed. */
  public static void main(String[] arguments) {
    int status = 1;
    try {
      System.out.println("Seed " + arguments[2]);
      PowerCuts cuts = new PowerCuts(Path.of(arguments[0]), Long.parseLong(arguments[2]));
      System.out.println(cuts.run(Integer.parseInt(arguments[1])));
      status = 0;
    } catch (IOException | RuntimeException | AssertionError e) {
      System.getLogger(PowerCuts.class.getName()).log(System.Logger.Level.ERROR, "Failed", e);
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }

  private String run(int cuts) throws IOException {
    List<Acknowledged> all = new ArrayList<>();
    start(Files.createDirectory(folder.resolve("disk0")));
    connect();
    for (int cut = 1; cut <= cuts; cut++) {
      Path left = folder.resolve("disk" + cut);
      all.addAll(writeUntilCut(left));
      members.forEach(Member::close);
      start(left);
      // Each node must have its own writes, whatever its peers had received.
      List<String> lost =
          all.stream()
              .filter(write -> !write.found().test(members.get(write.node()).node))
              .map(Acknowledged::what)
              .toList();
      if (!lost.isEmpty()) {
        return LOST + " after cut " + cut + ": " + lost;
      }
      members.forEach(member -> assertEquals(List.of(), member.node.database.warnings()));
      connect();
    }
    await(
        "the nodes agree",
        () ->
            members.stream().map(one -> one.node.writer.state().version()).distinct().count() == 1);
    return WHOLE + ", of " + all.size();
  }

  private void start(Path root) throws IOException {
    disk.mount(root);
    members.clear();
    for (int i = 0; i < ports.size(); i++) {
      members.add(new Member(root, i));
    }
  }

  private void connect() {
    members.forEach(member -> member.node.listen());
    await("all are ready", () -> members.stream().allMatch(one -> one.node.monitor.ready()));
  }

  /** Beats far more often than a server, so that a cut is likely to meet the upkeep too. */
  private void await(String what, BooleanSupplier condition) {
    Eventually.eventually(
        what,
        () -> {
          for (Member member : members) {
            member.node.writer.roundDue();
            member.node.beat();
          }
          return condition.getAsBoolean();
        },
        done -> done);
  }

  private List<Acknowledged> writeUntilCut(Path left) throws IOException {
    Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    AtomicBoolean cut = new AtomicBoolean();
    List<CompletableFuture<Void>> writers = new ArrayList<>();
    for (int i = 0; i < 2 * members.size(); i++) {
      int node = i % members.size();
      Random own = new Random(random.nextLong());
      Runnable writer =
          () -> {
            while (!cut.get()) {
              acknowledged.add(write(node, own));
            }
          };
      writers.add(CompletableFuture.runAsync(writer, work -> new Thread(work).start()));
    }
    int enough = 20 + random.nextInt(600);
    await(
        "enough is written",
        () ->
            acknowledged.size() >= enough || writers.stream().anyMatch(CompletableFuture::isDone));
    List<Acknowledged> before;
    synchronized (disk) {
      before = List.copyOf(acknowledged);
      disk.cut(left);
    }
    cut.set(true);
    writers.forEach(CompletableFuture::join);
    return before;
  }

  /** An entry or a counter, which go to the redo log, or seldom a row that bypasses it. */
  private Acknowledged write(int index, Random own) {
    RunningNode node = members.get(index).node;
    String name = "w" + own.nextLong();
    int kind = own.nextInt(200);
    if (kind == 0) {
      settings(node).put(Map.of(name, "set"));
      return new Acknowledged(
          index, "setting " + name, one -> settings(one).all().containsKey(name));
    }
    if (kind < 100) {
      node.data.log().submit(node.data.counters().incrementing(name, 1)).join();
      return new Acknowledged(
          index,
          "counter " + name,
          one -> one.data.counters().value(name).equals(Optional.of(BigInteger.ONE)));
    }
    byte[] payload = new byte[1 + own.nextInt(20_000)];
    own.nextBytes(payload);
    List<NewEntry> entries = List.of(new NewEntry("application/octet-stream", payload));
    Appended at = node.data.log().append(entries, name).toCompletableFuture().join().get(0);
    return new Acknowledged(
        index,
        "entry " + at.origin() + "/" + at.sequence(),
        one ->
            one.logReader
                .entry(one.writer.state(), at.origin(), at.sequence())
                .filter(entry -> Arrays.equals(entry.payload(), payload))
                .isPresent());
  }

  private static StoredSettings settings(RunningNode node) {
    return new StoredSettings(node.database.factory(), node.database.beside());
  }

  /** A node with default settings, except for its addresses and files. */
  private final class Member implements Plugin {
    final RunningNode node;
    private final Workers workers = new Workers(Thread::new);
    private final HikariDataSource pool;
    private final EntityManagerFactory factory;

    Member(Path root, int index) throws IOException {
      String id = "n" + (index + 1);
      Path data = Files.createDirectories(root.resolve(id).resolve("data"));
      Map<String, String> given =
          Map.of(
              "parley.hazelcast.bind", "127.0.0.1",
              "parley.hazelcast.port", ports.get(index).toString(),
              "parley.hazelcast.members",
                  ports.stream().map(port -> "127.0.0.1:" + port).collect(joining(",")),
              "parley.cluster.secret-file", TestFiles.secret(folder.resolve("secret")).toString(),
              "parley.admin-password-file", TestFiles.secret(folder.resolve("password")).toString(),
              "parley.tlog.key-file", data.resolveSibling("key").toString());
      Settings settings =
          Settings.read(name -> Optional.ofNullable(System.getProperty(name, given.get(name))), id);
      pool = Database.pool(Address.h2(data));
      factory = LocalUnit.open(pool);
      NodeDatabase database =
          NodeDatabase.open(
              pool, factory, new LocalTransactions(factory), settings.get(Settings.DB_SYNC));
      node = new RunningNode(settings, NodeClock.system(), database, workers, this);
    }

    @Override
    public Components install(Platform platform, Plugin.Server server) {
      return new Components();
    }

    @Override
    public void isolateCopy(WriteBatch batch, Store store) {
      throw new UnsupportedOperationException();
    }

    void close() {
      node.close();
      workers.shutdown();
      factory.close();
      pool.close();
    }
  }
}
