package io.parley.client.internal.direct;

import io.parley.client.ReplicationLevel;
import io.parley.client.internal.http.Failures;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;

/**
 * A node in this JVM. No method blocks or touches a file on the caller's thread, so an interrupt
 * cannot harm the node. The futures complete on the node's threads, and fail with a {@link
 * DirectRefusal} or with a {@link io.parley.client.NotReplicatedException}. Thread-safe.
 */
public interface DirectNode {
  /** Stands for the node's address. No resolver knows this name (RFC 2606). */
  URI ADDRESS = URI.create("http://embedded.invalid");

  /** An {@link java.net.http.HttpClient} that passes its requests to such a node. */
  interface Source {
    /**
     * The node, for one client.
     *
     * @param failures lets the node make the client's exceptions
     */
    DirectNode node(Failures failures);
  }

  /** A write that is checked and has its own copy of the bytes. */
  interface Prepared {
    /** The memory that it holds. */
    int bytes();

    /**
     * Queues it behind the earlier writes. Repeat this only after a refusal.
     *
     * @param end when to stop waiting for the peers, by {@link System#nanoTime}
     * @param begin is asked before each staging, which it can prevent
     */
    CompletableFuture<Result> submit(ReplicationLevel level, long end, BooleanSupplier begin);
  }

  String id();

  /** Creates the client's threads, so that the node can wait for their end. */
  ThreadFactory clientThreads();

  /** The writes that the node shows, with the most recently written origin first. */
  Versions versions();

  /** Whether the node shows all these writes. */
  boolean has(Versions versions);

  /**
   * Checks a write, and copies its bytes.
   *
   * @param atomic whether the result is that of a batch; if not, there is one operation
   * @throws DirectRefusal if an operation is invalid
   */
  Prepared prepare(List<Operation> operations, boolean atomic);

  /** As {@link io.parley.client.internal.call.Backend#read}. */
  CompletableFuture<Optional<Item>> read(ItemType type, String name, String key);

  /** As {@link io.parley.client.internal.call.Backend#page}. */
  CompletableFuture<ItemPage> page(ItemType type, String scope, Optional<String> after);
}
