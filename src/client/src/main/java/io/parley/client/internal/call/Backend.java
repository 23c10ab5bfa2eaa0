package io.parley.client.internal.call;

import io.parley.client.internal.http.Versions;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.write.Write;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Carries a client's writes, and its reads of counters, maxima, registers, sets and maps: over
 * HTTP, or by calling a node in this JVM. Each call names the view on which the application has
 * made it, which has its timeout, its level and its cursor. Thread-safe.
 */
public interface Backend {
  /** Starts a write, which holds a part of the room until it has ended. */
  CompletableFuture<Result> write(Nodes view, Write write, WriteRoom room);

  /**
   * Reads one item, which is empty if it has no value.
   *
   * @param key the member or key of an element; otherwise empty
   */
  CompletableFuture<Optional<Item>> read(Nodes view, ItemType type, String name, String key);

  /**
   * Reads a page of a list. Only a later page of the same list may continue it.
   *
   * @param scope the name of a set or map; otherwise the prefix of the names
   * @param after the position that the previous page has named
   */
  CompletableFuture<ItemPage> page(Nodes view, ItemType type, String scope, Optional<String> after);

  /** What the client has seen besides the versions in its session. */
  Versions seen();
}
