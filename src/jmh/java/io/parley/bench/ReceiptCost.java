package io.parley.bench;

import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.merkle.InclusionProof;
import io.parley.persistence.JpaStore;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Entry;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/**
 * Builds receipts for random entries from H2, alternating between a log and one ten times as long.
 */
final class ReceiptCost implements Measurement {
  private static final int SMALL = Integer.getInteger("parley.bench.entries", 100_000);
  private static final int ROUNDS = Integer.getInteger("parley.bench.pairs", 20);
  private static final int RECEIPTS = 1000;
  private static final int BATCH = 1000;

  @Override
  public List<Row> run(Path folder) {
    try (Database first = Database.ours(folder.resolve("small"));
        Database second = Database.ours(folder.resolve("large"))) {
      Log small = new Log(first.store(), SMALL);
      Log large = new Log(second.store(), 10 * SMALL);
      double[] inSmall = new double[ROUNDS];
      double[] inLarge = new double[ROUNDS];
      double[] ratios = new double[ROUNDS];
      // The second pass overwrites the warm-up.
      for (int round = 0; round < 2 * ROUNDS; round++) {
        int at = round % ROUNDS;
        inSmall[at] = small.microsPerReceipt();
        inLarge[at] = large.microsPerReceipt();
        ratios[at] = inLarge[at] / inSmall[at];
      }
      return List.of(
          Row.atMost(
              "A receipt in a log of " + Row.number(10.0 * SMALL) + " / of " + Row.number(SMALL),
              Row.number(Rounds.median(inLarge)) + " µs",
              Row.number(Rounds.median(inSmall)) + " µs",
              Rounds.median(ratios),
              1.5));
    }
  }

  private static final class Log {
    private final Random random = new Random(1);
    private final ReplicaState state;
    private final LogReader reader;
    private final LogTiles tiles;
    private final Head head;

    Log(JpaStore store, int size) {
      Replica replica = GrownLog.open("n1", store);
      for (int done = 0; done < size; done += BATCH) {
        WriteBatch batch = replica.begin(GrownLog.LATER);
        for (int i = 0; i < Math.min(BATCH, size - done); i++) {
          byte[] payload = new byte[200];
          random.nextBytes(payload);
          batch.append("application/octet-stream", payload);
        }
        store.write(batch.changes());
        replica.install(batch);
      }
      state = replica.state();
      reader = new LogReader(store);
      tiles = new JpaLogTiles(store.reads(), store.origins());
      Head unsigned =
          new Head(state.current(), size, state.of(state.current()).log().root(), List.of());
      head =
          new NodeKeys("n1", new byte[NodeKeys.SEED_BYTES])
              .sign(unsigned, HeadSignature.Role.WRITER, 0);
    }

    double microsPerReceipt() {
      String receipt = "";
      long before = System.nanoTime();
      for (int i = 0; i < RECEIPTS; i++) {
        Entry entry =
            reader.entry(state, head.origin(), random.nextLong(head.size())).orElseThrow();
        InclusionProof proof = tiles.tree(head.origin(), head.size()).inclusion(entry.sequence());
        receipt =
            Receipt.of(entry.canonical(), entry.salt(), entry.payload(), proof, head.note())
                .toString();
      }
      double micros = (System.nanoTime() - before) / 1e3 / RECEIPTS;
      Receipt.parse(receipt).verify(Policy.of(head.signature().key()));
      return micros;
    }
  }
}
