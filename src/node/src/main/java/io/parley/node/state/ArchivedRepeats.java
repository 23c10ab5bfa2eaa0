package io.parley.node.state;

import io.parley.archive.ArchiveException;
import io.parley.archive.ArchiveReader;
import io.parley.gossip.GossipStatus;
import io.parley.merkle.Hash;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.identity.ArchivedContents;
import io.parley.replica.internal.identity.IdentityIndex;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Checks repeated ids against archived entries, without blocking the writer. To tell a duplicate
 * from a conflict, an append needs the earlier entry's body. If that is only in the archive, the
 * write stages nothing, another thread reads the body, and the write runs again.
 */
@NullMarked
public final class ArchivedRepeats implements Writes {
  private final Writes writer;
  private final ArchiveReader archive;
  private final Deduplicator deduplicator;

  /** The index is the local one. */
  public ArchivedRepeats(Writes writer, LogIndex index, ArchiveReader archive) {
    this.writer = writer;
    this.archive = archive;
    this.deduplicator = new Deduplicator(index);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    return operation.identities().isEmpty()
        ? writer.write(operation, bytes)
        : comparing(operation, bytes, first -> writer.write(first, bytes));
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return operation.identities().isEmpty()
        ? writer.submit(operation, bytes)
        : comparing(operation, bytes, first -> writer.submit(first, bytes));
  }

  /**
   * Runs the operation at once if it needs no archived body. Otherwise the first attempt only lists
   * those bodies, and a second one stages the operation after they are read.
   */
  private <T> CompletableFuture<T> comparing(
      Operation<T> operation,
      int bytes,
      Function<Operation<Optional<T>>, CompletableFuture<Optional<T>>> run) {
    ArchivedContents bodies = new ArchivedContents();
    Operation<Optional<T>> first =
        batch -> {
          deduplicator.findArchived(batch, operation.identities(), bodies);
          return bodies.wanted().isEmpty() ? Optional.of(operation.stage(batch)) : Optional.empty();
        };
    Operation<T> second =
        batch -> {
          Deduplicator.compareWith(batch, bodies);
          return operation.stage(batch);
        };
    return run.apply(Operation.appending(operation.identities(), first))
        .thenCompose(
            result ->
                result.isPresent()
                    ? CompletableFuture.completedFuture(result.get())
                    : reading(bodies)
                        .thenCompose(
                            read ->
                                writer.submit(
                                    Operation.appending(operation.identities(), second), bytes)));
  }

  private CompletableFuture<Void> reading(ArchivedContents bodies) {
    try {
      return CompletableFuture.runAsync(() -> read(bodies), archive.executor());
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(null);
    }
  }

  private void read(ArchivedContents bodies) {
    try {
      for (IdentityIndex.Place at : bodies.wanted()) {
        archive
            .index()
            .find(new LogIndex.Location(at.origin(), at.sequence(), at.version()))
            .filter(entry -> entry.hasBody() && entry.timestamp() == at.timestamp())
            .ifPresent(entry -> bodies.contents().put(at, hash(entry)));
      }
    } catch (ArchiveException e) {
      // Appends go on without the archive, and compare the headers.
    }
  }

  private static Hash hash(Entry entry) {
    return ArchivedContents.hash(
        entry.attributes().key(), entry.attributes().fingerprint(), entry.payload());
  }

  @Override
  public ReplicaState state() {
    return writer.state();
  }

  @Override
  public GossipStatus status() {
    return writer.status();
  }

  @Override
  public LostWrites lostWrites() {
    return writer.lostWrites();
  }
}
