package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.api.http.JsonFields;
import io.parley.api.response.DataWrite;
import io.parley.app.Applications;
import io.parley.app.MemoryApplications;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.archive.MemoryObjects;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Heads;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.node.DataServices;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.config.Settings;
import io.parley.node.state.Staging;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.LocalRecord;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import io.parley.retention.CleanerStatus;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A node with an archive in memory. It fails if a write touches the archive. */
final class ArchivingNode implements Writes, Transport {
  static final Duration ID_RETENTION = Duration.ofDays(7);
  private static final long START = 1_800_000_000_000_000L;

  final MemoryStore store = new MemoryStore();
  final MemoryObjects objects;
  final DataServices data;
  final Applications apps;

  private final String id;
  private final Gossip gossip;
  private final Committer committer;
  private final Heads heads;
  private final Archiver archiver;
  private final Cleaner cleaner;
  private final Map<String, String> records = new HashMap<>();
  private final Queue<Message> outbox = new ArrayDeque<>();
  private long elapsed;

  ArchivingNode(String id, MemoryObjects objects) {
    this.id = id;
    this.objects = objects;
    Random random = new Random(id.hashCode());
    Replica replica = Replica.open(id, store, random.nextLong(), Duration.ofMinutes(1), random);
    gossip = new Gossip(replica, this, random, GossipSettings.DEFAULT);
    committer = new Committer(replica, gossip);
    store
        .index()
        .identities()
        .policy()
        .retain(ID_RETENTION, VersionVector.EMPTY, VersionVector.EMPTY);
    LogTiles tiles = new MemoryTiles(store);
    heads =
        new Heads(
            new NodeKeys(id, new byte[NodeKeys.SEED_BYTES]),
            new MemoryHeadStore(),
            tiles,
            this::state,
            this::status,
            this::time,
            this,
            random);
    LocalRecord.Source source = key -> Optional.ofNullable(records.get(key));
    Supplier<ArchiveReader> readers =
        () ->
            new ArchiveReader(
                objects,
                replica,
                store.index(),
                tiles,
                this::state,
                this::lostWrites,
                Runnable::run,
                source);

    archiver = new Archiver(objects, readers.get(), heads::state, source, Runnable::run, () -> {});
    cleaner = new Cleaner(replica, gossip, store.index(), source, Cleaner.Options.DEFAULT);
    cleaner.archiveWith(archiver);
    Settings settings =
        Settings.read(
            name ->
                Optional.of("s3://memory").filter(url -> name.equals(ArchiveSettings.URL.name())),
            id);
    // A reader of its own, so that its cache starts empty.
    data =
        DataServices.of(
            settings, this, store, store.index(), Staging.NO_KEYS, this::time, readers.get());
    apps = MemoryApplications.on(data, this, store, this::time);
    run(5);
  }

  long time() {
    return START + elapsed;
  }

  private ClockReading clock() {
    return new ClockReading(time(), elapsed);
  }

  /** Gossips, signs, cleans and archives once a second. */
  void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      elapsed += 1_000_000;
      gossip.round(clock());
      heads.tick();
      turn(
          batch -> {
            cleaner.step(batch, batch.now());
            batch
                .attached(LocalRecord.class)
                .forEach((key, record) -> records.put(key, record.text()));
            return true;
          });
      archiver.run();
    }
    outbox.clear();
  }

  void skip(Duration time) {
    elapsed += time.toNanos() / 1000;
    run(10);
  }

  /** A new node that has caught up with this one, and not yet run its cleaner. */
  ArchivingNode join() {
    ArchivingNode peer = new ArchivingNode("b", objects);
    peer.elapsed = elapsed;
    gossip.peerUp(peer.id, "");
    peer.gossip.peerUp(id, "");
    for (int round = 0; round < 20; round++) {
      for (ArchivingNode one : List.of(this, peer)) {
        one.elapsed += 1_000_000;
        one.gossip.round(one.clock());
      }
      while (!outbox.isEmpty() || !peer.outbox.isEmpty()) {
        deliverTo(peer);
        peer.deliverTo(this);
      }
    }
    return peer;
  }

  private void deliverTo(ArchivingNode peer) {
    while (!outbox.isEmpty()) {
      peer.turn(
          batch -> {
            peer.gossip.receive(outbox.remove(), batch);
            return true;
          });
    }
  }

  /** Each entry has two bytes, and its position as the key. */
  List<Entry> append(String stream, int count) {
    return turn(
        batch ->
            IntStream.range(0, count)
                .mapToObj(
                    i ->
                        batch.append(
                            new NewEntry(
                                stream,
                                "text/plain",
                                bytes("hi"),
                                new EntryAttributes("k" + i, null, null))))
                .toList());
  }

  JsonObject patch(String json, String confirm) {
    return commit(
        RetentionWrites.policy(
            data,
            CleanerStatus.IDLE,
            "s",
            JsonFields.parse(bytes(json), RetentionWrites.POLICY_FIELDS),
            confirm));
  }

  ErasureWrites erasures() {
    return RetainingNode.erasures(data, this, store);
  }

  JsonObject commit(DataWrite<?> write) {
    return write.commit(null, data).toCompletableFuture().join().get().build();
  }

  <T> T turn(Operation<T> operation) {
    long reads = objects.calls(MemoryObjects.Call.GET);
    WriteBatch batch = committer.begin(clock());
    try {
      T result = operation.stage(batch);
      committer.commit(batch);
      return result;
    } catch (RuntimeException e) {
      committer.abandon();
      throw e;
    } finally {
      assertEquals(reads, objects.calls(MemoryObjects.Call.GET), "reads of the archive");
    }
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
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    return CompletableFuture.completedFuture(turn(operation));
  }

  @Override
  public void send(String node, Message message) {
    outbox.add(message);
  }

  @Override
  public void broadcast(PushMessage message) {
    outbox.add(message);
  }
}
