package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.head.HeadStore;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.head.SignedLog;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Replicas;
import io.parley.replica.RetentionLimits;
import io.parley.retention.Cleaner;
import io.parley.retention.StreamPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A {@link Server} that signs heads. Their tasks run at once, unless the test takes them. */
final class SigningServer {
  final Server server;
  final NodeKeys keys;
  final Heads heads;
  private final Cleaner cleaner;
  Consumer<Runnable> executor = Runnable::run;

  SigningServer(Server server, HeadStore store, int key, long seed) {
    this.server = server;
    keys = keys(server.id, key);
    LogTiles tiles = new MemoryTiles(server.store);
    heads =
        new Heads(
            keys,
            store,
            tiles,
            server.replica::state,
            server.gossip::status,
            () -> Replicas.NOW + server.elapsed,
            server,
            new Random(seed));
    cleaner =
        new Cleaner(
            server.replica,
            server.gossip,
            server.store.index(),
            name -> Optional.empty(),
            Cleaner.Options.DEFAULT);
    server.gossip.onHeads(heads::state, tiles, task -> executor.accept(() -> task.accept(heads)));
  }

  SigningServer(String id, MemoryStore store, long seed) {
    this(new Server(id, store, seed), new MemoryHeadStore(), 0, seed);
  }

  static NodeKeys keys(String node, int key) {
    return new NodeKeys(node, Hash.sha256(new byte[] {(byte) key}).bytes());
  }

  /** Runs lossless rounds and ticks. Messages to others are lost. */
  static void run(int ticks, SigningServer... nodes) {
    List<Server> servers = Stream.of(nodes).map(node -> node.server).toList();
    for (int i = 0; i < ticks; i++) {
      Server.round(servers);
      Stream.of(nodes).forEach(node -> node.heads.tick());
      Server.settle(servers);
    }
  }

  static void connect(SigningServer... nodes) {
    Server.connect(Stream.of(nodes).map(node -> node.server).toList());
  }

  void append(int entries, String text) {
    server.turn(
        batch ->
            IntStream.range(0, entries)
                .forEach(i -> batch.append("text/plain", text.getBytes(StandardCharsets.UTF_8))));
  }

  /** Sets a hard limit, which waits for no peer. */
  void keep(int entries) {
    server.turn(
        new StreamPolicy(
                Entry.DEFAULT_STREAM,
                RetentionLimits.NONE,
                new RetentionLimits(0, entries, 0),
                true)
            ::write);
  }

  void clean() {
    server.turn(batch -> cleaner.step(batch, batch.now()));
  }

  long first(Origin origin) {
    return server.replica.state().of(origin).pruning().firstSequence();
  }

  Origin origin() {
    return server.replica.state().current();
  }

  long size(Origin origin) {
    return server.replica.state().of(origin).log().size();
  }

  SignedLog log(Origin origin) {
    return heads.state().log(origin);
  }
}
