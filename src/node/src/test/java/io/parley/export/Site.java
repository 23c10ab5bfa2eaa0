package io.parley.export;

import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.archive.MemoryObjects;
import io.parley.checkpoint.StateHasher;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.ForkDisk;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Heads;
import io.parley.gossip.Imports;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Repairs;
import io.parley.gossip.Transport;
import io.parley.head.Head;
import io.parley.head.HeadStore;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.head.PublicKeys;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Hash;
import io.parley.persistence.JpaRepairStore;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.replica.Absence;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginPages;
import io.parley.replica.RegisterCell;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A node of the real core on any store, which the test drives in one thread. */
final class Site implements ExportHost, ExportHost.States, Transport {
  /** The sites' common clock, and the messages between those that are connected. */
  static final class World {
    final Random random;
    final List<Site> sites = new ArrayList<>();
    final MemoryObjects archive = new MemoryObjects();
    final Queue<Runnable> messages = new ArrayDeque<>();
    long elapsed;

    World(long seed) {
      random = new Random(seed);
    }

    Site site(String id) {
      return site(id, new MemoryStore());
    }

    Site site(String id, Store store) {
      Site site = new Site(this, id, store);
      sites.add(site);
      site.restart();
      return site;
    }

    void connect(Site one, Site other) {
      one.peers.put(other.id, other);
      other.peers.put(one.id, one);
      one.gossip.peerUp(other.id, "");
      other.gossip.peerUp(one.id, "");
      run(4);
    }

    void run(int seconds) {
      for (int i = 0; i < seconds; i++) {
        elapsed += 1_000_000;
        sites.forEach(Site::tick);
        while (!messages.isEmpty()) {
          messages.remove().run();
        }
      }
    }

    long now() {
      return Replicas.NOW + elapsed;
    }
  }

  final String id;
  final Store store;
  final Map<StateHead, List<byte[]>> stored = new HashMap<>();
  Gossip gossip;
  ArchiveReader reader;

  /** Runs before each step of an export or import. */
  Runnable beforeStep = () -> {};

  /** The logs from which a link has brought copies, with the name of its other end. */
  final Map<Origin, String> linked = new HashMap<>();

  private final World world;
  private final Map<String, Site> peers = new TreeMap<>();
  private final Map<String, String> records = new HashMap<>();
  private final HeadStore headStore = new MemoryHeadStore();
  private final byte[] seed = new byte[NodeKeys.SEED_BYTES];
  private Replica replica;
  private Committer committer;
  private Imports imports;
  private Heads heads;
  private Cleaner cleaner;
  private Repairs repairs;
  private Archiver archiver;
  private LogTiles tiles;

  private Site(World world, String id, Store store) {
    this.world = world;
    this.id = id;
    this.store = store;
    world.random.nextBytes(seed);
  }

  void restart() {
    Random random = world.random;
    replica = Replica.open(id, store, random.nextLong(), Replicas.MAX_AHEAD, random);
    gossip = new Gossip(replica, this, random, GossipSettings.DEFAULT);
    committer = new Committer(replica, gossip);
    LocalRecord.Source source = key -> Optional.ofNullable(records.get(key));
    LogIndex index;
    RepairStore rows;
    if (store instanceof JpaStore jpa) {
      source = new LocalRecords(jpa);
      index = jpa.index();
      tiles = new JpaLogTiles(jpa.reads(), jpa.origins());
      rows = new JpaRepairStore(jpa);
    } else {
      index = ((MemoryStore) store).index();
      tiles = new MemoryTiles(store);
      rows = new ForkDisk((MemoryStore) store, Map.of());
    }
    repairs = new Repairs(replica, rows, gossip, committer, this, random);
    gossip.onRepair(repairs::receive);
    imports = new Imports(gossip, source);
    heads =
        new Heads(
            new NodeKeys(id, seed),
            headStore,
            tiles,
            replica::state,
            gossip::status,
            world::now,
            this,
            random);
    gossip.onHeads(heads::state, tiles, task -> task.accept(heads));
    cleaner =
        new Cleaner(
            replica,
            gossip,
            index,
            source,
            new Cleaner.Options(Duration.ZERO, Duration.ZERO, () -> 1));
    reader =
        new ArchiveReader(
            world.archive,
            replica,
            index,
            tiles,
            replica::state,
            () -> LostWrites.NONE,
            Runnable::run);
    archiver = new Archiver(world.archive, reader, heads::state, source, Runnable::run, () -> {});
    cleaner.archiveWith(archiver);
    peers
        .values()
        .forEach(
            peer -> {
              gossip.peerUp(peer.id, "");
              peer.gossip.peerUp(id, "");
            });
    world.run(3);
  }

  private ClockReading clock() {
    return new ClockReading(world.now(), world.elapsed);
  }

  private void tick() {
    gossip.round(clock());
    heads.tick();
    repairs.tick();
    turn(batch -> cleaner.step(batch, batch.now()));
    archiver.run();
  }

  void turn(Consumer<WriteBatch> work) {
    WriteBatch batch = committer.begin(clock());
    work.accept(batch);
    committer.commit(batch);
    batch.attached(LocalRecord.class).forEach((key, record) -> records.put(key, record.text()));
  }

  /** Appends in commits of ten. The key is the payload too. */
  void append(int count, String key) {
    for (int done = 0; done < count; done += 10) {
      int size = Math.min(10, count - done);
      turn(
          batch ->
              IntStream.range(0, size)
                  .forEach(
                      i ->
                          batch.append(
                              new NewEntry(
                                  Entry.DEFAULT_STREAM,
                                  "a/b",
                                  key.getBytes(StandardCharsets.UTF_8),
                                  new EntryAttributes(key, null, null)))));
    }
  }

  void put(String name, String value) {
    turn(batch -> batch.put(name, "a/b", value.getBytes(StandardCharsets.UTF_8)));
  }

  /** Writes a member, a key with two values, and a key that is then removed. */
  void fillCollections() {
    String key = ElementCell.nameOf("map", "key");
    String gone = ElementCell.nameOf("map", "gone");
    turn(batch -> Elements.add(batch, ElementCell.nameOf("set", "<member>"), 0, one -> true));
    turn(batch -> addValue(batch, key, "<first>"));
    turn(batch -> addValue(batch, key, "<rival>"));
    turn(batch -> addValue(batch, gone, "<removed>"));
    turn(batch -> Elements.remove(batch, ElementCell.MAP, gone, one -> true));
  }

  private static void addValue(WriteBatch batch, String name, String value) {
    Elements.put(batch, name, "a/b", value.getBytes(StandardCharsets.UTF_8), 0, one -> false);
  }

  /** The members of all sets and the values of all maps, sorted. */
  List<String> collections() {
    return Stream.concat(
            store.all(ElementCell.SET).stream()
                .filter(ElementCell::live)
                .map(one -> ElementCell.keyOf(one.name())),
            store.all(ElementCell.MAP).stream()
                .filter(ElementCell::live)
                .map(one -> new String(one.value(), StandardCharsets.UTF_8)))
        .sorted()
        .toList();
  }

  boolean has(String name) {
    return store.only(RegisterCell.KIND, name).filter(RegisterCell::live).isPresent();
  }

  void erase(String key) {
    turn(batch -> Erasures.key(batch, store, key, null, "asked", null));
  }

  void keep(long total, long local) {
    turn(
        new StreamPolicy(
                Entry.DEFAULT_STREAM,
                new RetentionLimits(0, total, 0),
                RetentionLimits.NONE,
                true,
                new RetentionLimits(0, local, 0))
            ::write);
  }

  /** Writes a little of everything. */
  void fill() {
    append(20, "<kept>");
    append(3, "<erased>");
    erase("<erased>");
    put("kept", "1");
    put("gone", "<deleted>");
    StateHead state = state(100);
    turn(
        batch -> {
          batch.delete("gone");
          batch.increment("sales", 7);
          batch.write(stamp -> new UserCell(stamp, "ann", "<password>", List.of()));
          batch.submit(
              batch.open("c", new TreeSet<>(Set.of(id)), Duration.ofHours(1), false),
              id,
              1,
              state.size(),
              state.root());
        });
    world.run(4);
  }

  StateHead state(int size) {
    byte[] bytes = new byte[size];
    world.random.nextBytes(bytes);
    List<byte[]> chunks = new ArrayList<>();
    StateHasher hasher = new StateHasher(chunk -> chunks.add(chunk.bytes()));
    hasher.update(bytes);
    StateHead head = hasher.head();
    stored.put(head, chunks);
    return head;
  }

  List<Entry> entries() {
    List<Entry> all = new ArrayList<>();
    replica
        .state()
        .origins()
        .values()
        .forEach(one -> OriginPages.<Entry>of(store::entries, one).forEach(all::addAll));
    return all;
  }

  long absent(Absence.Cause cause) {
    return entries().stream()
        .filter(entry -> entry.absence() != null && entry.absence().cause() == cause)
        .count();
  }

  Origin origin() {
    return replica.state().current();
  }

  VersionVector version() {
    return replica.state().version();
  }

  Hash digest() {
    return replica.digest().stateDigest();
  }

  byte[] export() {
    return export(VersionVector.EMPTY, 8000);
  }

  byte[] export(VersionVector after, long pageBytes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      new Exporter(this, after, pageBytes).writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  @Override
  public Optional<String> linkedSender(Origin origin, long size) {
    return Optional.ofNullable(linked.get(origin));
  }

  @Override
  public Optional<String> rewritingSender(Origin origin, List<PublicKeys> keys) {
    return linked.entrySet().stream()
        .filter(one -> one.getKey().node().equals(origin.node()) && !one.getKey().equals(origin))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  ImportResult merge(byte[] file) {
    return merge(file, false);
  }

  ImportResult merge(byte[] file, boolean foreign) {
    try {
      return Importer.run(this, new ByteArrayInputStream(file), foreign);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Replica replica() {
    return replica;
  }

  @Override
  public Imports imports() {
    return imports;
  }

  @Override
  public boolean isArchived(LogStart cut) {
    return reader.reaches(cut);
  }

  @Override
  public LogTiles tiles() {
    return tiles;
  }

  @Override
  public HeadsState heads() {
    return heads.state();
  }

  @Override
  public ExportHost.States states() {
    return this;
  }

  @Override
  public <T> T read(Supplier<T> action) {
    beforeStep.run();
    return action.get();
  }

  @Override
  public IntFunction<byte[]> read(StateHead state) {
    return stored.get(state)::get;
  }

  @Override
  public <T> T write(Function<WriteBatch, T> action) {
    beforeStep.run();
    List<T> result = new ArrayList<>();
    turn(batch -> result.add(action.apply(batch)));
    return result.get(0);
  }

  @Override
  public void adopt(String from, List<PublicKeys> keys, List<Head> offered) {
    heads.adopt(from, keys, offered);
  }

  @Override
  public void pause() {
    world.run(1);
  }

  @Override
  public Runnable pin(List<StateHead> states) {
    return () -> {};
  }

  @Override
  public boolean holds(StateHead state) {
    return stored.containsKey(state);
  }

  @Override
  public void store(StateHead state, Supplier<byte[]> chunks) {
    stored.put(state, Stream.generate(chunks).limit(state.chunks()).toList());
  }

  @Override
  public void send(String node, Message message) {
    Site to = peers.get(node);
    if (to != null) {
      world.messages.add(() -> to.turn(batch -> to.gossip.receive(message, batch)));
    }
  }

  @Override
  public void broadcast(PushMessage message) {
    peers.keySet().forEach(node -> send(node, message));
  }
}
