package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.node.error.LimitReachedException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Reads and writes named cells of any kind. A <b>cell</b> is one replicated write of a name, such
 * as a register's value or one node's share of a counter. A kind without special rules for callers
 * needs no other service. Thread-safe; a write may hold its thread for one commit.
 */
public final class CellService {
  /** The weight of a small cell in the writer's queue. */
  private static final int WEIGHT = 400;

  private static final int PAGE = 256;

  private final Writes writer;
  private final Store store;
  private final StorageLimits limits;

  /** Writes through the one writer, whose store is {@code store}, while there is room. */
  public CellService(Writes writer, Store store, StorageLimits limits) {
    this.writer = writer;
    this.store = store;
    this.limits = limits;
  }

  /**
   * A page of the cells that an origin wrote after a version, in order; empty if there are no more.
   * Omits cells that have since been replaced.
   */
  public List<NamedCell> writtenBy(Origin origin, long after, long upTo) {
    return store.named(origin, after, upTo, PAGE, EventLog.PAGE_BYTES);
  }

  /** The writer's state, with versions that cover every cell read so far. May read the store. */
  public ReplicaState visibleState() {
    return store.visible(writer.state());
  }

  /** This node's cells of the given kind and name. */
  public <C extends NamedCell> List<C> read(CellKind<C> kind, String name) {
    return store.named(kind, name);
  }

  /** As {@link Store#prefetch}. */
  public void prefetch(List<CellKey> names) {
    store.prefetch(names);
  }

  /** The single cell of the given kind and name. */
  public <C extends NamedCell> Optional<C> only(CellKind<C> kind, String name) {
    return store.only(kind, name);
  }

  /**
   * Changes the cells under a name. Fails with {@link LimitReachedException} if the name would
   * exceed a limit.
   */
  public <T> Write<T> writing(CellKind<?> kind, String name, Operation<T> change) {
    return new Write<>(
        batch -> {
          limits.requireForName(batch, kind, name);
          return change.stage(batch);
        },
        WEIGHT);
  }

  /** As {@link #writing}, for a change that frees a name and so works at the limits. */
  public <T> Write<T> removing(Operation<T> change) {
    return new Write<>(change, WEIGHT);
  }

  /** As {@link #writing}, but blocks until the change is committed. */
  void writeAndWait(CellKind<?> kind, String name, Operation<?> change) {
    Write<?> write = writing(kind, name, change);
    try {
      writer.submit(write.operation(), write.bytes()).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
