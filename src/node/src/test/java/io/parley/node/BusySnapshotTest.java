package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoint;
import io.parley.it.Tier;
import io.parley.node.checkpoint.CheckpointService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a million names completes a checkpoint while they keep changing. */
@Tag(Tier.FULL)
class BusySnapshotTest {
  private static final int NAMES = 1_000_000;

  private static void write(EmbeddedNode at, IntStream numbers) {
    int[] all = numbers.toArray();
    at.node
        .writer
        .submit(
            batch -> {
              for (int number : all) {
                if (number % 2 == 0) {
                  batch.increment("n" + number, 1);
                } else {
                  batch.put("n" + number, "text/plain", new byte[200]);
                }
              }
              return true;
            },
            all.length * 300)
        .join();
  }

  @Test
  void theCheckpointCompletesUnderWrites(@TempDir Path folder) throws IOException {
    try (EmbeddedNode at = new EmbeddedNode(folder)) {
      for (int from = 0; from < NAMES; from += 5_000) {
        write(at, IntStream.range(from, from + 5_000));
      }
      CheckpointService checkpoints = at.node.checkpoints.service();

      long begin = System.nanoTime();
      checkpoints
          .open(new CheckpointService.OpeningRequest("c", null, null, null))
          .toCompletableFuture()
          .join();
      Random random = new Random(1);
      int writes = 0;
      Checkpoint checkpoint;
      do {
        write(at, random.ints(20, 0, NAMES));
        writes += 20;
        checkpoint = checkpoints.find("c").checkpoint();
      } while (checkpoint.status(at.node.clock.time()) == Checkpoint.Status.COLLECTING);
      System.out.printf("%d writes in %d ms%n", writes, (System.nanoTime() - begin) / 1_000_000);
      assertTrue(checkpoint.complete());
      assertTrue(at.node.checkpoints.verify("c").toCompletableFuture().join().valid());
    }
  }
}
