package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.WriteBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** A node of a {@link DelayedWorld}. It has a bounded inbox and one writer, as a server does. */
final class DelayedNode {
  private static final int TURN_MESSAGES = 256;
  private static final long TURN_BYTES = 8L << 20;
  private static final long INBOX_BYTES = 64L << 20;

  private record Write(Consumer<WriteBatch> work, long since) {}

  final String id;
  Server server;

  /** The microseconds that a turn takes, and that a full page takes to build or to store. */
  long turnMicros = 200;

  long pageMicros = 5_000;
  int inboxMessages = 4096;

  /** Whether the process is stopped, at a time since n2 returned. */
  LongPredicate frozen = time -> false;

  /** The weight of the pages that it has sent to n2. */
  long pageBytes;

  long longestWrite;

  /** The largest clock offset that it has reported, of itself or of a peer. */
  long largestOffset;

  boolean blamedAClock;

  private final DelayedWorld world;

  private final ArrayDeque<Message> inbox = new ArrayDeque<>();
  private final List<Write> writes = new ArrayList<>();
  private long inboxBytes;
  private boolean roundDue;
  private boolean busy;

  DelayedNode(DelayedWorld world, String id) {
    this.world = world;
    this.id = id;
  }

  void start(MemoryStore store, long seed) {
    if (server == null) {
      world.after(seed * 70_001 % DelayedWorld.ROUND, this::beat);
    }
    server = new Server(id, store, seed);

    inbox.clear();
    inboxBytes = 0;
  }

  void meets(DelayedNode other) {
    server.meets(other.server);
  }

  boolean isUp() {
    return server != null;
  }

  VersionVector versions() {
    return server.replica.state().version();
  }

  void arrived(Message message) {
    if (isUp() && inbox.size() < inboxMessages && inboxBytes + message.weight() <= INBOX_BYTES) {
      inbox.add(message);
      inboxBytes += message.weight();
      work();
    }
  }

  void write(Consumer<WriteBatch> work) {
    writes.add(new Write(work, world.now()));
    work();
  }

  private void beat() {
    roundDue = true;
    work();
    world.after(DelayedWorld.ROUND, this::beat);
  }

  private void work() {
    if (busy || frozen.test(world.sinceReturn())) {
      return;
    }
    server.elapsed = world.now();
    if (roundDue) {
      roundDue = false;
      server.round();
      server.take().forEach(this::send);
      watchClocks();
    }
    if (!inbox.isEmpty() || (!writes.isEmpty() && server.gossip.writable())) {
      turn();
    }
  }

  private void turn() {
    List<Message> messages = new ArrayList<>();
    long before = inboxBytes;
    while (!inbox.isEmpty()
        && messages.size() < TURN_MESSAGES
        && before - inboxBytes < TURN_BYTES) {
      inboxBytes -= inbox.element().weight();
      messages.add(inbox.remove());
    }
    List<Write> taken = server.gossip.writable() ? List.copyOf(writes) : List.of();
    writes.subList(0, taken.size()).clear();
    server.turn(
        batch -> {
          messages.forEach(message -> server.gossip.receive(message, batch));
          taken.forEach(write -> write.work().accept(batch));
        });
    List<Server.Sent> sent = server.take();
    long bytes =
        messages.stream().mapToLong(DelayedNode::pageBytes).sum()
            + sent.stream().mapToLong(one -> pageBytes(one.message())).sum();
    busy = true;
    world.after(
        turnMicros + pageMicros * bytes / DelayedWorld.PAGE_BYTES,
        () -> {
          sent.forEach(this::send);
          taken.forEach(
              write -> longestWrite = Math.max(longestWrite, world.now() - write.since()));
          busy = false;
          work();
        });
  }

  private static long pageBytes(Message message) {
    return message instanceof PageMessage ? message.weight() : 0;
  }

  private void send(Server.Sent sent) {
    if (sent.to().equals(world.late().id)) {
      pageBytes += pageBytes(sent.message());
      Violation.unless(
          pageBytes <= 8 * (world.writtenBytes() + DelayedWorld.PAGE_BYTES),
          "I23 %s has sent %d bytes of pages for %d written",
          id,
          pageBytes,
          world.writtenBytes());
    }
    world.send(id, sent.to(), sent.message());
  }

  private void watchClocks() {
    blamedAClock |= server.gossip.clock().outlier();
    largestOffset = Math.max(largestOffset, Math.abs(server.gossip.clock().offset()));
    for (Peer peer : server.gossip.peers()) {
      blamedAClock |= !peer.clock().agrees();
      largestOffset = Math.max(largestOffset, Math.abs(peer.clock().offset().orElse(0)));
    }
  }
}
