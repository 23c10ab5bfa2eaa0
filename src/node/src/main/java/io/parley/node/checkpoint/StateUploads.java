package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.node.config.Limit;
import io.parley.node.error.CheckpointVerificationFailedException;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Bulkhead;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Takes in the states that applications submit. Thread-safe. */
public final class StateUploads {
  private static final int BUFFER = 64 * 1024;

  private final CheckpointService checkpoints;
  private final ChunkStore store;
  private final Pins pins;
  private final CheckpointCounts counts;
  private final Limit bytes;
  private final Bulkhead places;

  StateUploads(
      CheckpointService checkpoints,
      ChunkStore store,
      Pins pins,
      CheckpointCounts counts,
      Limit bytes,
      int max) {
    this.checkpoints = checkpoints;
    this.store = store;
    this.pins = pins;
    this.counts = counts;
    this.bytes = bytes;
    this.places = new Bulkhead("states being submitted", max);
  }

  /**
   * Reads the body to its end, storing it as it comes, and submits it. Blocks while it reads.
   *
   * @param user who submits it
   * @param guard throws if the user may not submit this state to the checkpoint
   * @param stated the root that the body must have
   * @param body the state; its exceptions propagate, and the partial upload is discarded
   * @return fails as {@link CheckpointService} says
   * @throws CheckpointVerificationFailedException if the root is not the stated one
   * @throws ReplicationException if too many are being submitted now
   */
  public CompletionStage<Checkpoints.Submitted> submit(
      String user,
      BiConsumer<Checkpoint, StateHead> guard,
      String id,
      String node,
      long logicalTime,
      Optional<Hash> stated,
      InputStream body)
      throws IOException {
    checkpoints.checkSubmission(id, node, logicalTime);
    Bulkhead.Permit place = places.take(user);
    try (StateWriter writer = new StateWriter(store, pins)) {
      byte[] buffer = new byte[BUFFER];
      for (int n = body.read(buffer); n >= 0; n = body.read(buffer)) {
        writer.write(buffer, 0, n);
      }
      StateHead head = writer.head();
      if (stated.isPresent() && !stated.get().equals(head.root())) {
        counts.failedVerification();
        throw new CheckpointVerificationFailedException(
            "root of %s in \"%s\": got %s stated for %d bytes, whose root is %s"
                .formatted(node, id, stated.get().hex(), head.size(), head.root().hex()));
      }
      StateWriter.Stored stored = writer.finish();
      return checkpoints
          .submitWithin(
              bytes, checkpoint -> guard.accept(checkpoint, head), id, node, logicalTime, head)
          .whenComplete((submitted, failure) -> stored.pin().close());
    } finally {
      place.close();
    }
  }
}
