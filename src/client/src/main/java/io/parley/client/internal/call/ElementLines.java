package io.parley.client.internal.call;

import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.SetMember;
import io.parley.client.Written;
import io.parley.client.internal.Arguments;
import io.parley.client.internal.ClaimNames;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.operation.Value;
import io.parley.client.internal.write.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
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

  public CompletableFuture<Result> send(Operation operation) {
    return nodes.write(Write.of(operation));
  }

  public CompletableFuture<Written> write(String key, Optional<Value> value, Condition condition) {
    return send(writing(key, value, condition))
        .thenApply(result -> ((Result.ElementWritten) result).written());
  }

  /** The result says whether a value was removed. */
  public CompletableFuture<Boolean> remove(String key, Condition condition) {
    return send(removing(key, condition))
        .thenApply(result -> ((Result.ElementRemoved) result).any());
  }

  /** Reads all pages of the collection, by member or key. */
  public <T> CompletableFuture<Map<String, T>> list(BiFunction<String, Item, T> item) {
    return items().list(name, key -> !ClaimNames.includes(key), item);
  }

  /** Reads single members or keys. */
  public Items items() {
    return nodes.items(type == CollectionType.SET ? ItemType.SET : ItemType.MAP);
  }

  /** Removes the values that a listing finds. */
  public CompletableFuture<Void> clear() {
    return finishing(ElementLines::removeListed);
  }

  private CompletableFuture<Void> removeListed() {
    return list((_, item) ->
            item instanceof Item.Member(SetMember member)
                ? member.version()
                : ((Item.Values) item).version())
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
}
