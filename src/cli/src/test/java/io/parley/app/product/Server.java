package io.parley.app.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.Applications;
import io.parley.app.sink.http.WebhookBodies;
import io.parley.app.sink.service.Sinks;
import io.parley.app.sink.service.Targets;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.service.LinkPorts;
import io.parley.app.site.service.Transfers;
import io.parley.app.site.service.hub.Hub;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.service.Views;
import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.export.ExportHost;
import io.parley.export.MemoryBackup;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Heads;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.head.SignedLog;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.config.Settings;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.error.ParleyException;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.Staging;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.persistence.wipe.Marks;
import io.parley.replica.Changes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.identity.IdentityPolicy;
import io.parley.retention.Cleaner;
import io.parley.segment.Segments;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One run of a node, from its start to its crash. It is wired as a server is, without threads. */
final class Server implements Writes, Transport {
  /** Deriving them takes longer than all the rest of a start. */
  private static final Map<String, NodeKeys> KEYS = new ConcurrentHashMap<>();

  final String id;
  final Disk disk;
  final Gossip gossip;
  final DataServices data;
  final Applications apps;
  final NodeErasures erasures;
  final Views views;
  final Statements statements;
  final Sinks sinks;
  final Transfers transfers;
  private final Cluster cluster;
  private final Replica replica;
  private final Committer committer;
  private final Heads heads;
  private final Queue<Consumer<Heads>> headTasks = new ArrayDeque<>();
  private final Cleaner cleaner;
  private final Archiver archiver;

  /** How many commits are left before the crash; negative if none is planned. */
  private int commitsLeft = -1;

  private boolean losesLastCommit;
  private boolean crashed;

  Server(String id, Disk disk, Cluster cluster) {
    this.id = id;
    this.disk = disk;
    this.cluster = cluster;
    MemoryStore store = disk.store();
    LogIndex index = store.index();
    LogTiles tiles = new MemoryTiles(store);
    Random random = new Random(cluster.random.nextLong());
    LongSupplier time = cluster.clock::now;
    IntSupplier size = () -> cluster.size;
    store.beforeCommit(changes -> {});

    replica = Replica.open(id, store, random.nextLong(), Duration.ofMinutes(1), random);
    gossip = new Gossip(replica, this, random, GossipSettings.DEFAULT);
    committer = new Committer(replica, gossip);
    NodeKeys keys =
        KEYS.computeIfAbsent(
            cluster.name + id, name -> new NodeKeys(id, Hash.sha256(name.getBytes(UTF_8)).bytes()));
    heads = new Heads(keys, disk.heads(), tiles, this::state, this::status, time, this, random);
    gossip.onHeads(heads::state, tiles, headTasks::add);
    index
        .identities()
        .policy()
        .retain(
            Model.ID_RETENTION,
            state().version(),
            disk.record(IdentityPolicy.UNSETTLED).isPresent()
                ? VersionVector.EMPTY
                : state().cuts());

    ArchiveReader archive =
        new ArchiveReader(
            cluster.archive, replica, index, tiles, this::state, this::lostWrites, Runnable::run);
    archiver =
        new Archiver(cluster.archive, archive, heads::state, disk::record, Runnable::run, () -> {});
    Cleaner.Options usual = Cleaner.Options.DEFAULT;
    cleaner =
        new Cleaner(
            replica,
            gossip,
            index,
            disk::record,
            new Cleaner.Options(usual.tombstones(), usual.identities(), size));
    cleaner.archiveWith(archiver);

    Settings settings = Settings.read(key -> Optional.ofNullable(cluster.settings.get(key)), id);
    data = DataServices.of(settings, this, store, index, Staging.NO_KEYS, time, archive);
    var storage =
        new Platform.Storage(
            store,
            tiles,
            new Segments(disk.views()),
            () -> 0,
            disk::record,
            disk.restored(),
            Platform.Storage.scanning(store));
    Platform platform = Platform.withoutThreads(data, this, storage, size, time);
    var targets =
        new Targets(settings, new WebhookBodies(), () -> null, name -> cluster.warehouse, time);
    var links = new LinkPorts(heads::state, random, Runnable::run, link(random), () -> {});
    apps = new Applications(platform, () -> targets, links);
    cleaner.holdFor(apps.components().holds());
    erasures = platform.erasures(apps.components().erasureSteps(), Marks.in(disk.marks()));
    views = apps.views();
    statements = apps.statements();
    sinks = apps.sinks();
    transfers = apps.transfers();
  }

  private Link.Parts link(Random random) {
    return cluster.line == null
        ? null
        : new Link.Parts(
            URI.create("https://hq.test/parley"),
            cluster.line,
            () -> cluster.token,
            this::countAfter,
            () -> erasures.status().finished(),
            random,
            Runnable::run);
  }

  private long countAfter(VersionVector cursor, EntryFilter filter) {
    return Feed.read(disk.store(), state(), cursor, 100_000, Long.MAX_VALUE).entries().stream()
        .filter(filter::matches)
        .count();
  }

  /** Adds to its continuous backup, and returns false while the node waits for bodies. */
  boolean backUp(MemoryBackup backup) {
    InvocationHandler host =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "replica" -> replica;
              case "heads" -> heads.state();
              case "tiles" -> new MemoryTiles(disk.store());
              case "read" -> ((Supplier<?>) arguments[0]).get();
              case "states" -> proxy;
              case "pin" -> (Runnable) () -> {};
              default -> throw new UnsupportedOperationException(method.getName());
            };
    committer.refresh();
    if (replica.state().unverified().size() > 0) {
      return false;
    }
    Class<?>[] ports = {ExportHost.class, ExportHost.States.class};
    backup.add((ExportHost) Proxy.newProxyInstance(getClass().getClassLoader(), ports, host));
    return true;
  }

  /** What a restore makes of the backup that this node has just added to. */
  Disk restored(MemoryBackup backup) {
    Disk fresh = Disk.empty();
    HeadsState signed = backup.restore(fresh.store(), cluster.random);
    fresh.heads().saveKeys(signed.keys());
    for (Origin one : state().origins().keySet()) {
      boolean writing = one.equals(state().current()) || heads.state().log(one).writing();
      fresh
          .heads()
          .save(List.of(new SignedLog(one, signed.log(one).heads(), writing, List.of())), true);
    }
    return fresh;
  }

  /** Lets so many commits succeed. The next one is the last, and may not reach the disk. */
  void crashAfter(int commits, boolean losesLast) {
    commitsLeft = commits;
    losesLastCommit = losesLast;
  }

  /** Whether it takes writes, and no crash is planned. */
  boolean works() {
    return gossip.writable() && commitsLeft < 0 && !crashed;
  }

  /** Runs background work, of which a crash leaves the rest undone. */
  void attempt(Runnable work) {
    try {
      if (!crashed) {
        work.run();
      }
    } catch (RuntimeException e) {
      if (!crashed && !(e instanceof ReplicationException)) {
        throw e;
      }
    }
  }

  void sign() {
    runHeadTasks();
    heads.tick();
  }

  private void runHeadTasks() {
    while (!headTasks.isEmpty()) {
      headTasks.remove().accept(heads);
    }
  }

  void receive(Message message) {
    turn(
        batch -> {
          gossip.receive(message, batch);
          return true;
        });
    runHeadTasks();
  }

  /** Does what a server's components do once a second. */
  void work() {
    if (!gossip.writable()) {
      return;
    }
    Map<String, BooleanSupplier> work = apps.components().work();
    // The links go first, so that the others see in the same second what has arrived.
    BooleanSupplier links = work.remove("links");
    attempt(() -> repeat(links));
    work.values().forEach(step -> attempt(() -> repeat(step)));
    attempt(erasures::advance);
    attempt(() -> repeat(() -> turn(batch -> cleaner.step(batch, batch.now()))));
    attempt(archiver::run);
  }

  private static void repeat(BooleanSupplier step) {
    for (int steps = 0; step.getAsBoolean(); steps++) {
      if (steps == 1000) {
        throw new Disagreement("background work ends", "it is still due");
      }
    }
  }

  /** Responds to a site as the API does, but lets no poll wait. */
  byte[] serve(String route, Secret secret, byte[] body) {
    Hub hub = transfers.hub();
    try {
      requireWritable();
      hub.authenticate(secret, route.equals("enrol"));
      return Host.await(
          switch (route) {
            case "enrol" -> hub.enrol(secret, body);
            case "up" -> hub.up(secret, body);
            default ->
                hub.down(
                    secret,
                    Wire.decode(DownRequest.parser(), body, Wire.MAX_BYTES).toBuilder()
                        .setWait(false)
                        .build()
                        .toByteArray());
          });
    } catch (StoreException | ParleyException e) {
      throw new LinkException(LinkException.BUSY, e.getMessage(), e);
    }
  }

  private void requireWritable() {
    if (crashed || !gossip.writable()) {
      throw new ReplicationException("The node takes no writes now");
    }
  }

  private <T> T turn(Operation<T> operation) {
    WriteBatch batch = committer.begin(cluster.clock.reading());
    T result;
    try {
      result = operation.stage(batch);
    } catch (RuntimeException e) {
      committer.abandon();
      throw e;
    }
    if (batch.isEmpty()) {
      committer.commit(batch);
      return result;
    }
    Changes changes = batch.changes();
    crashed |= commitsLeft-- == 0;
    if (!crashed || !losesLastCommit) {
      committer.commit(batch);
      cluster.observer.accept(changes);
    }
    if (crashed) {
      losesLastCommit = true;
      committer.abandon();
      throw new StoreException("The node has crashed", null);
    }
    apps.committed(changes);
    erasures.committed(changes);
    return result;
  }

  /** Waits for the commit. */
  <T> T commit(Write<T> write) {
    return Host.await(submit(write.operation(), write.bytes()));
  }

  void change(Consumer<WriteBatch> change) {
    commit(
        new Write<>(
            batch -> {
              change.accept(batch);
              return true;
            },
            0));
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    cluster.clock.pass(Duration.ofMillis(1));
    try {
      requireWritable();
      return CompletableFuture.completedFuture(turn(operation));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    return submit(operation, bytes);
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
  public LostWrites lostWrites() {
    return gossip.lostWrites();
  }

  @Override
  public void send(String node, Message message) {
    if (!crashed) {
      cluster.send(id, node, message);
    }
  }

  @Override
  public void broadcast(PushMessage message) {
    cluster.nodes().stream().filter(to -> !to.id.equals(id)).forEach(to -> send(to.id, message));
  }
}
