package io.parley.embedded.internal;

import io.parley.client.NotReplicatedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.internal.direct.DirectNode;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.crdt.Origin;
import io.parley.node.writer.ReplicationWaits;
import io.parley.replica.ReplicaState;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * Serves a client's writes, and its reads of items, by calling the node's services. Thread-safe.
 */
final class DirectCalls implements DirectNode {
  /** The part of a call's time that is kept for reporting that its level was missed. */
  private static final int REPORTING_SHARE = 10;

  private static final Duration MAX_REPORTING = Duration.ofMillis(100);

  private final NodeServices node;
  private final Refusals refusals;
  private final ItemReads reads;
  private final WriteWindow window;

  DirectCalls(NodeServices node, Refusals refusals) {
    this.node = node;
    this.refusals = refusals;
    this.reads = new ItemReads(node);
    this.window = new WriteWindow(node.threads().workers);
  }

  @Override
  public String id() {
    return node.state().current().node();
  }

  @Override
  public ThreadFactory clientThreads() {
    return node.threads()::clientThread;
  }

  @Override
  public Versions versions() {
    SequencedMap<String, Long> versions = new LinkedHashMap<>();
    node.node()
        .shownWithoutReading()
        .orElseGet(this::shownByDatabase)
        .latestWritten()
        .forEach(one -> versions.put(one.origin().toString(), one.version()));
    return new Versions(versions);
  }

  /** The caller's thread must not read a file, because an interrupt would close it. */
  private ReplicaState shownByDatabase() {
    try {
      return CompletableFuture.supplyAsync(node::shown, node.threads().reads).join();
    } catch (RejectedExecutionException closed) {
      return node.state();
    }
  }

  @Override
  public boolean has(Versions versions) {
    return versions.isEmpty()
        || versions.byOrigin().entrySet().stream()
            .allMatch(one -> node.state().version(Origin.parse(one.getKey())) >= one.getValue());
  }

  @Override
  public Prepared prepare(List<Operation> operations, boolean atomic) {
    try {
      Lines writes = new Lines(node.data());
      return new PreparedWrite(
          atomic ? writes.batch(operations) : writes.one(operations.getFirst()));
    } catch (RuntimeException e) {
      throw refusals.of(e);
    }
  }

  private final class PreparedWrite implements Prepared {
    private final Lines.Line line;

    PreparedWrite(Lines.Line line) {
      this.line = line;
    }

    @Override
    public int bytes() {
      return line.write().bytes();
    }

    @Override
    public CompletableFuture<Result> submit(
        ReplicationLevel level, long end, BooleanSupplier begin) {
      // The client runs none of the application's callbacks on the node's threads.
      CompletableFuture<Lines.Outcome> committed =
          window.submit(() -> node.node().writer.submitQuick(line.onlyIf(begin), line.name()));
      return refusals.in(
          Levels.needsPeers(level)
              ? committed.thenCompose(outcome -> replicated(outcome, level, end))
              : committed.thenApply(Lines.Outcome::atCommit));
    }

    private CompletableFuture<Result> replicated(
        Lines.Outcome outcome, ReplicationLevel level, long end) {
      long left = Math.max(0, end - System.nanoTime());
      long patience = left - Math.min(left / REPORTING_SHARE, MAX_REPORTING.toNanos());
      IntUnaryOperator count =
          io.parley.api.session.ReplicationLevel.of(level.nodes(), null).orElseThrow().count();
      CompletableFuture<ReplicationWaits.Result> holders =
          node.holders(
              count,
              Duration.ofNanos(Math.min(patience, level.timeout().toNanos())),
              line.hasElements(),
              List.of());
      return holders.thenCompose(
          held -> {
            if (!held.enough()) {
              throw new NotReplicatedException(held.nodes());
            }
            return line.hasElements()
                ? withRivals(outcome, held.majority())
                : CompletableFuture.completedFuture(outcome.atCommit());
          });
    }

    private CompletableFuture<Result> withRivals(Lines.Outcome outcome, boolean majority) {
      // The wait may have ended on the writer, which must not read for a caller.
      return CompletableFuture.completedFuture(majority)
          .thenApplyAsync(outcome::withRivals, node.threads().reads)
          .exceptionally(
              failure -> {
                throw new io.parley.node.error.UnconfirmedException(
                    "The write is stored, but its rivals could not be read. Do not repeat it; read the member or key to see its values",
                    failure);
              });
    }
  }

  @Override
  public CompletableFuture<Optional<Item>> read(ItemType type, String name, String key) {
    try {
      node.requireOpen();
      return reads
          .cached(type, name, key)
          .orElseGet(() -> onDisk(() -> reads.stored(type, name, key)));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(refusals.of(e));
    }
  }

  @Override
  public CompletableFuture<ItemPage> page(ItemType type, String scope, Optional<String> after) {
    return onDisk(() -> reads.page(type, scope, after));
  }

  private <T> CompletableFuture<T> onDisk(Supplier<T> read) {
    return refusals.in(
        CompletableFuture.completedFuture(read)
            .thenApplyAsync(
                same -> {
                  node.requireOpen();
                  return same.get();
                },
                node.threads().reads));
  }
}
