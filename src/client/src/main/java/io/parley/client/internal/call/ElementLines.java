package io.parley.client.internal.call;

import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.SetMember;
import io.parley.client.Written;
import io.parley.client.internal.Arguments;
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
import io.parley.text.internal.ClaimNames;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Builds and sends the operations on the <b>elements</b> of one {@link ParleySet} or {@link
 * ParleyMap}, which are its members or keys.
 */
public record ElementLines(Nodes nodes, CollectionType type, String name, Expiry expires) {
  /** How many calls of one operation on many elements are under way at once. */
  private static final int CALLS_AT_ONCE = 1000;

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
    return send(removing(key, condition)).thenApply(result -> ((Result.ElementFound) result).any());
  }

  /** The result says whether there was a value. */
  public CompletableFuture<Boolean> renew(String key, Duration time) {
    return send(new Operation.RenewElement(
            type, name, Arguments.element(type.term(), key), new Expiry.After(time)))
        .thenApply(result -> ((Result.ElementFound) result).any());
  }

  /** Makes each write on its own. */
  public CompletableFuture<Void> sendAll(List<Operation> operations) {
    return finishing(open -> inRounds(operations, open::send));
  }

  /** Those of the members or keys that have a value, in the given order. */
  public <T> CompletableFuture<Map<String, T>> readAll(
      Collection<String> keys, BiFunction<String, Item, T> convert) {
    List<String> wanted =
        keys.stream().map(key -> Arguments.element(type.term(), key)).distinct().toList();
    Map<String, Item> found = new ConcurrentHashMap<>();
    Function<String, CompletableFuture<?>> read =
        key -> items().readAsync(name, key, item -> found.putIfAbsent(key, item) == null);
    return Pending.read(nodes, inRounds(wanted, read))
        .thenApply(
            _ -> {
              Map<String, T> all = new LinkedHashMap<>();
              for (String key : wanted) {
                Optional.ofNullable(found.get(key))
                    .ifPresent(item -> all.put(key, convert.apply(key, item)));
              }
              return Collections.unmodifiableMap(all);
            });
  }

  public CompletableFuture<Long> size() {
    String path = (type == CollectionType.SET ? "sets/" : "maps/") + Nodes.segment(name) + "/size";
    return nodes.read(path).thenApply(response -> Calls.object(response).number("size"));
  }

  /** Reads the collection by member or key, and each page only when the iterator reaches it. */
  public <T> Iterator<T> iterator(BiFunction<String, Item, T> convert) {
    return items().iterator(name, key -> !ClaimNames.includes(key), convert);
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
            versions ->
                inRounds(
                    versions.keySet(),
                    key ->
                        remove(
                            key,
                            new Condition.Replacing(Objects.requireNonNull(versions.get(key))))));
  }

  /** Makes a call for each input, and many at once. After a failure, no further round begins. */
  private static <T> CompletableFuture<Void> inRounds(
      Collection<T> inputs, Function<T, CompletableFuture<?>> call) {
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (List<T> round : inputs.stream().gather(Gatherers.<T>windowFixed(CALLS_AT_ONCE)).toList()) {
      done =
          done.thenCompose(
              _ ->
                  CompletableFuture.allOf(
                      round.stream().map(call).toArray(CompletableFuture<?>[]::new)));
    }
    return done;
  }
}
