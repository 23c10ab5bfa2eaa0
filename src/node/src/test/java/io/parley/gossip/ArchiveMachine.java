package io.parley.gossip;

import io.parley.archive.ArchiveReader;
import io.parley.archive.Archiver;
import io.parley.archive.MemoryObjects;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.replica.Changes;
import io.parley.replica.Deduplicator;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A machine of an {@link ArchiveWorld}. Its archiver works on the caller's thread. */
final class ArchiveMachine {
  private static final Cleaner.Options AT_ONCE =
      new Cleaner.Options(Duration.ZERO, Duration.ZERO, () -> 1);

  final String id;
  int protocol = Protocol.VERSION;
  ForkDisk disk = new ForkDisk(new MemoryStore(), Map.of());
  ForkDisk backup = disk.copy();
  Server server;
  Heads heads;
  ArchiveReader reader;
  Archiver archiver;
  Deduplicator deduplicator;

  /** Null: identities end with the cut, as for a program that runs the core. */
  Duration idRetention;

  /** Counts down before and after each commit, and fails the one at which it reaches 0. */
  int failsIn;

  Consumer<Changes> committing = changes -> {};
  Runnable failed = () -> {};

  private final MemoryObjects objects;

  private MemoryHeadStore signed = new MemoryHeadStore();
  private Cleaner cleaner;

  ArchiveMachine(String id, MemoryObjects objects) {
    this.id = id;
    this.objects = objects;
  }

  void start(long seed, long elapsed) {
    failsIn = 0;
    MemoryStore store = disk.store;
    disk.open(this::mayFail);
    store.beforeCommit(
        changes -> {
          mayFail();
          committing.accept(changes);
        });
    server = new Server(id, store, seed);
    server.protocol = protocol;
    server.elapsed = elapsed;
    deduplicator = new Deduplicator(store.index());
    if (idRetention != null) {
      store.index().identities().policy().retain(idRetention, state().version(), state().cuts());
    }
    heads = new SigningServer(server, signed, 0, seed).heads;
    reader =
        new ArchiveReader(
            objects,
            server.replica,
            store.index(),
            new MemoryTiles(store),
            server.replica::state,
            server.gossip::lostWrites,
            Runnable::run);
    archiver = new Archiver(objects, reader, heads::state, disk, Runnable::run, () -> {});
    cleaner = new Cleaner(server.replica, server.gossip, store.index(), disk, AT_ONCE);
    cleaner.archiveWith(archiver);
  }

  private void mayFail() {
    if (failsIn > 0 && --failsIn == 0) {
      throw new StoreException("the commit failed", null);
    }
  }

  /** Takes effect with the next start. */
  void replaceDisk(ForkDisk by) {
    disk = by;
    signed = new MemoryHeadStore();
  }

  boolean isOlder() {
    return protocol < Protocol.VERSION;
  }

  ReplicaState state() {
    return server.replica.state();
  }

  void turn(Consumer<WriteBatch> work) {
    try {
      server.turn(work);
    } catch (StoreException e) {
      failed.run();
      server.committer.refresh();
    }
  }

  /** The cleaner shares its batch with the messages, as in the writer. */
  void work(List<Message> messages) {
    turn(
        batch -> {
          messages.forEach(message -> server.gossip.receive(message, batch));
          cleaner.step(batch, batch.now());
        });
  }
}
