package io.parley.bench;

import io.parley.crdt.VersionVector;
import io.parley.replica.Delta;
import io.parley.replica.Page;
import io.parley.replica.RefusedException;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What a replica in H2 costs when it has almost as many origins as it may. */
final class ManyOrigins implements Measurement {
  private static final int STEP = 1000;
  private static final int ORIGINS = 65 * STEP;
  private static final int ROUNDS = 5;

  @Override
  public List<Row> run(Path folder) throws RefusedException {
    List<Row> rows = new ArrayList<>(times(folder));
    rows.add(heap(folder.resolve("full")));
    return rows;
  }

  /** Includes the store's caches and those of H2. */
  private static Row heap(Path folder) {
    try (Database database = Database.ours(folder)) {
      Store store = database.store();
      long before = ReplicaHeap.used();
      Replica replica = open("n1", store);
      replica.digest().root();
      double each = (ReplicaHeap.used() - before) / 1024.0 / replica.state().states().size();
      return Row.toCompare(
          "Heap of an origin with an entry and a counter", Row.number(each) + " KiB", "", "");
    }
  }

  private static List<Row> times(Path folder) throws RefusedException {
    try (Database full = Database.ours(folder.resolve("full"));
        Database fresh = Database.ours(folder.resolve("fresh"))) {
      Replica many = open("n1", full.store());
      Replica few = open("n1", fresh.store());
      for (int first = 0; first < ORIGINS; first += STEP) {
        WriteBatch batch = many.begin(Replicas.NOW);
        batch.apply(
            IntStream.range(first, first + STEP).mapToObj(ManyOrigins::firstWrite).toList(),
            Set.of(),
            origin -> Long.MAX_VALUE);
        Replicas.commit(many, batch);
      }
      return List.of(
          row(
              "A thousand commits of one append, each with a new digest",
              many,
              few,
              ManyOrigins::append),
          row("Reading the state at a start", many, few, Replica::reload),
          row(
              "The first page for a new node",
              many,
              few,
              one ->
                  Page.read(one.store(), one.state(), VersionVector.EMPTY, Set.of(), 512 << 10)));
    }
  }

  private static Replica open(String node, Store store) {
    return Replica.open(node, store, 1, Replicas.MAX_AHEAD, new Random(1));
  }

  private static Delta firstWrite(int number) {
    WriteBatch batch = open("earlier-" + number, new Forgetful()).begin(number + 1L);
    batch.append("text/plain", new byte[200]);
    batch.increment("visits-" + number, 1);
    return batch.written().orElseThrow();
  }

  private static void append(Replica replica) {
    for (int i = 0; i < STEP; i++) {
      Replicas.write(replica, batch -> batch.append("text/plain", new byte[200]));
      replica.digest().root();
    }
  }

  /** The best of a few alternating rounds. */
  private static Row row(String what, Replica many, Replica few, Consumer<Replica> work) {
    double ours = Double.MAX_VALUE;
    double baseline = Double.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      ours = Math.min(ours, millis(many, work));
      baseline = Math.min(baseline, millis(few, work));
    }
    return Row.toCompare(
        what + ", with 65,000 origins / with one",
        Row.number(ours) + " ms",
        Row.number(baseline) + " ms",
        Row.number(ours / baseline));
  }

  private static double millis(Replica replica, Consumer<Replica> work) {
    long before = System.nanoTime();
    work.accept(replica);
    return (System.nanoTime() - before) / 1e6;
  }
}
