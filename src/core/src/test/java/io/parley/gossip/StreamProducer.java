package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Cell;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Appends to streams, and retries recent appends at any node, sometimes with other content. */
final class StreamProducer {
  private static final List<String> STREAMS = List.of("default", "orders.a", "orders.b", "audit");
  private static final int RETRIED = 12;

  private final SimulatedWorld world;
  private final Random random;
  private final List<NewEntry> sent = new ArrayList<>();

  /** The identities that no node has expired. Only these may be retried. */
  private final Set<Hash> retained = new HashSet<>();

  StreamProducer(SimulatedWorld world) {
    this.world = world;
    this.random = world.random();
  }

  Request request(SimulatedNode node) {
    return (batch, history, staged) -> {
      for (int i = random.nextInt(3); i >= 0; i--) {
        append(node, batch, next(), staged);
      }
      if (random.nextInt(20) == 0) {
        Cell user =
            batch.write(stamp -> new UserCell(stamp, "name0", "hash", List.of(), "readNames=a"));
        staged.add(new History.Write(user, batch.seen()));
      }
    };
  }

  private NewEntry next() {
    if (!sent.isEmpty() && random.nextBoolean()) {
      NewEntry again = sent.get(sent.size() - 1 - random.nextInt(Math.min(RETRIED, sent.size())));
      if (retained.contains(again.identity())) {
        byte[] payload = random.nextInt(8) == 0 ? new byte[2] : again.payload();
        return new NewEntry(
            again.stream(), again.mediaType(), payload, again.attributes().withWriter("retrier"));
      }
    }
    Identity identity =
        switch (random.nextInt(4)) {
          case 0 -> null;
          case 1 -> Identity.of("source", sent.size() + 1L);
          default -> Identity.of("id" + sent.size());
        };
    String key = random.nextInt(3) == 0 ? null : "key" + random.nextInt(2);
    NewEntry next =
        new NewEntry(
            STREAMS.get(random.nextInt(STREAMS.size())),
            "text/plain",
            new byte[1],
            new EntryAttributes(key, identity, "writer"));
    if (identity != null) {
      sent.add(next);
      retained.add(next.identity());
    }
    return next;
  }

  private void append(
      SimulatedNode node, WriteBatch batch, NewEntry next, List<History.Write> staged) {
    List<Entry> copies =
        new ArrayList<>(
            world.history().copies(next.attributes().identity(), batch.result().version()));
    for (History.Write write : staged) {
      if (write.cell() instanceof Entry entry
          && next.identity() != null
          && next.identity().equals(entry.header().identity())) {
        copies.add(entry);
      }
    }
    Deduplicator.Status want =
        copies.isEmpty()
            ? Deduplicator.Status.NEW
            : copies.stream().anyMatch(copy -> Arrays.equals(copy.payload(), next.payload()))
                ? Deduplicator.Status.DUPLICATE
                : Deduplicator.Status.CONFLICT;
    Deduplicator.Result got = new Deduplicator(node.store().index()).append(batch, next);
    Violation.unless(
        got.status() == want && (copies.isEmpty() || copies.contains(got.entry())),
        "I15 append at %s gives %s, want %s of %s",
        node.id(),
        got,
        want,
        copies);
    world.count("append " + want);
    if (want == Deduplicator.Status.NEW) {

      staged.add(new History.Write(got.entry(), batch.seen()));
    }
  }

  void expire(LogIndex index, VersionVector stable) {
    Set<Hash> expired = new HashSet<>(index.locate(retained).keySet());
    index.expire(stable, Long.MAX_VALUE, Integer.MAX_VALUE);
    expired.removeAll(index.locate(expired).keySet());
    if (retained.removeAll(expired)) {
      world.count("id expired");
    }
  }
}
