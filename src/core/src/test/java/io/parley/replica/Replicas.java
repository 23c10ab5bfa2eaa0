package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Helpers for in-memory replicas that bypass the protocol. */
public final class Replicas {
  public static final Duration MAX_AHEAD = Duration.ofSeconds(60);

  /** The time on all clocks, unless a test sets another. */
  public static final long NOW = 1_700_000_000_000_000L;

  /** Nobody guesses payloads here. */
  private static final RandomGenerator SALTS = () -> 0;

  private Replicas() {}

  public static Replica open(String node) {
    return Replica.open(node, new MemoryStore(), 1, MAX_AHEAD, SALTS);
  }

  /** Copies a replica to a separate disk. */
  public static Replica copy(Replica replica) {
    String node = replica.state().current().node();
    return Replica.open(
        node,
        ((MemoryStore) replica.store()).copy(),
        replica.state().current().incarnation(),
        MAX_AHEAD,
        SALTS);
  }

  /** One committed batch. */
  public static WriteBatch write(Replica replica, Consumer<WriteBatch> writes) {
    return write(replica, NOW, writes);
  }

  public static WriteBatch write(Replica replica, long now, Consumer<WriteBatch> writes) {
    WriteBatch batch = replica.begin(now);
    writes.accept(batch);
    commit(replica, batch);
    return batch;
  }

  public static void commit(Replica replica, WriteBatch batch) {
    replica.store().write(batch.changes());
    replica.install(batch);
  }

  /** Returns one page with everything that {@code lacking} needs from {@code of}. */
  public static Page page(Replica of, Replica lacking) {
    return page(of, lacking.state().version(), 1 << 20);
  }

  public static Page page(Replica of, VersionVector have, long bytes) {
    return Page.read(of.store(), of.state(), have, Set.of(), bytes);
  }

  /** Merges all of {@code from} into {@code into}, page by page. */
  public static void merge(Replica into, Replica from, long bytes) {
    for (boolean more = true; more; ) {
      Page page = page(from, into.state().version(), bytes);
      WriteBatch batch = into.begin(NOW);
      try {
        batch.apply(page.deltas(), Set.of(), origin -> Long.MAX_VALUE);
      } catch (RefusedException e) {
        throw new AssertionError(e);
      }
      commit(into, batch);
      more = page.more();
    }
  }

  /** Merges what {@code from} has more, without its secrets, as an import does. */
  public static void applyRedacted(WriteBatch batch, Store from, ReplicaState state) {
    List<Delta> deltas = new ArrayList<>();
    for (Delta delta :
        Page.read(from, state, batch.result().version(), Set.of(), 1 << 20).deltas()) {
      List<Cell> cells =
          delta.cells().stream()
              .map(cell -> cell instanceof NamedCell named ? named.redacted() : cell)
              .toList();
      deltas.add(new Delta(delta.origin(), delta.from(), delta.to(), cells, delta.head()));
    }
    try {
      batch.apply(deltas, Set.of(), origin -> Long.MAX_VALUE);
    } catch (RefusedException e) {
      throw new AssertionError(e);
    }
  }
}
