package io.parley.client.internal.call;

import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.Written;
import io.parley.client.internal.Arguments;
import io.parley.client.internal.ClaimNames;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Value;
import io.parley.client.internal.write.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Builds and sends the operations on the <b>elements</b> of one {@link ParleySet} or {@link
 * ParleyMap}, which are its members or keys.
 */
public record ElementLines(Nodes nodes, CollectionType type, String name, Expiry expires) {
  /** How many removals of one {@link #clear} are under way at once. */
  private static final int REMOVALS_AT_ONCE = 1000;

  private static final int PRECONDITION_FAILED = 412;

  public static boolean hasFailedCondition(Throwable failure) {
    return Calls.cause(failure) instanceof RefusedException refusal
        && refusal.status() == PRECONDITION_FAILED;
  }

  public ElementLines withLevel(ReplicationLevel level) {
    return new ElementLines(nodes.withLevel(level), type, name, expires);
  }

  /** As {@link Nodes#finishing}, for a call that changes this collection. */
  public <T> CompletableFuture<T> finishing(Function<ElementLines, CompletableFuture<T>> call) {
    return nodes.finishing(open -> call.apply(new ElementLines(open, type, name, expires)));
  }

  public ElementLines withTimeout(Duration max) {
    return new ElementLines(nodes.withTimeout(max), type, name, expires);
  }

  public ElementLines expiring(Expiry expiry) {
    return new ElementLines(nodes, type, name, expiry);
  }

  /**
   * The operation that writes an element.
   *
   * @param value empty for a member
   */
  public Operation writing(String key, Optional<Value> value, Condition condition) {
    return new Operation.PutElement(
        type, name, Arguments.element(type.term(), key), value, condition, expires);
  }

  public Operation removing(String key, Condition condition) {
    return new Operation.RemoveElement(type, name, Arguments.element(type.term(), key), condition);
  }

  public CompletableFuture<String> send(Operation operation) {
    return nodes.write(Write.of(operation));
  }

  public CompletableFuture<Written> write(String key, Optional<Value> value, Condition condition) {
    return send(writing(key, value, condition)).thenApply(ElementLines::written);
  }

  /** The result says whether a value was removed. */
  public CompletableFuture<Boolean> remove(String key, Condition condition) {
    return send(removing(key, condition))
        .thenApply(response -> Json.members(response).findNumber("removed").orElse(0) > 0);
  }

  /** Reads all pages of the collection, by member or key. */
  public <T> CompletableFuture<Map<String, T>> list(Function<JsonObject, T> item) {
    boolean set = type == CollectionType.SET;
    return new Listing(nodes, (set ? "sets/" : "maps/") + Nodes.segment(name))
        .readBy(
            set ? "member" : "key",
            key -> !ClaimNames.includes(key),
            json -> item.apply(Json.members(json)));
  }

  /** Removes the values that a listing finds. */
  public CompletableFuture<Void> clear() {
    return finishing(ElementLines::removeListed);
  }

  private CompletableFuture<Void> removeListed() {
    return list(item -> item.text("version"))
        .thenCompose(
            versions -> {
              List<Map.Entry<String, String>> all = List.copyOf(versions.entrySet());
              CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
              for (int i = 0; i < all.size(); i += REMOVALS_AT_ONCE) {
                var some = all.subList(i, Math.min(all.size(), i + REMOVALS_AT_ONCE));
                done = done.thenCompose(_ -> removeAll(some));
              }
              return done;
            });
  }

  private CompletableFuture<Void> removeAll(List<Map.Entry<String, String>> versions) {
    return CompletableFuture.allOf(
        versions.stream()
            .map(one -> remove(one.getKey(), new Condition.Replacing(one.getValue())))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Reads a node's response to the write of an element. */
  public static Written written(String json) {
    return written(Json.members(json));
  }

  public static Written written(JsonObject response) {
    return new Written(
        response.text("stamp"),
        (int) response.findNumber("values").orElse(0),
        response.isTrue("alone"));
  }
}
