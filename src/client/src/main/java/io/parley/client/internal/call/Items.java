package io.parley.client.internal.call;

import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the items of one type for a view of the client. The conversions may run an application's
 * codec, so they run on the caller's thread or on one of their own.
 */
public record Items(Nodes view, Backend backend, ItemType type) {
  /**
   * The item; empty if it has no value.
   *
   * @param key the member or key of an element; otherwise empty
   */
  public <T> Optional<T> read(String name, String key, Function<Item, T> convert) {
    return Outcome.of(start(name, key)).map(convert);
  }

  /**
   * As {@link #read}. A result that comes later gets its own thread, because a callback may block.
   */
  public <T> CompletableFuture<Optional<T>> readAsync(
      String name, String key, Function<Item, T> convert) {
    CompletableFuture<Optional<Item>> found = start(name, key);
    return found.isDone()
        ? found.thenApply(item -> item.map(convert))
        : found.thenApplyAsync(item -> item.map(convert), view.calls().threads());
  }

  private CompletableFuture<Optional<Item>> start(String name, String key) {
    return backend.read(view, type, Objects.requireNonNull(name, "name"), key);
  }

  /**
   * All pages of a list, by name, member or key.
   *
   * @param scope as for {@link Backend#page}
   */
  public <T> CompletableFuture<Map<String, T>> list(
      String scope, Predicate<String> wanted, BiFunction<String, Item, T> convert) {
    return Pending.read(
        view, listFrom(scope, Optional.empty(), wanted, convert, new LinkedHashMap<>()));
  }

  /** As {@link #list}, but reads each page only when the iterator reaches it. */
  public <T> Iterator<T> iterator(
      String scope, Predicate<String> wanted, BiFunction<String, Item, T> convert) {
    return new Iterator<>() {
      private final Deque<Map.Entry<String, Item>> page = new ArrayDeque<>();
      private Optional<String> after = Optional.empty();
      private boolean more = true;

      @Override
      public boolean hasNext() {
        while (page.isEmpty() && more) {
          ItemPage next = Outcome.of(backend.page(view, type, scope, after));
          next.items().entrySet().stream()
              .filter(one -> wanted.test(one.getKey()))
              .forEach(page::add);
          after = next.next();
          more = after.isPresent();
        }
        return !page.isEmpty();
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        Map.Entry<String, Item> item = page.remove();
        return convert.apply(item.getKey(), item.getValue());
      }
    };
  }

  private <T> CompletableFuture<Map<String, T>> listFrom(
      String scope,
      Optional<String> after,
      Predicate<String> wanted,
      BiFunction<String, Item, T> convert,
      Map<String, T> all) {
    return backend
        .page(view, type, scope, after)
        .thenCompose(
            page -> {
              page.items()
                  .forEach(
                      (name, item) -> {
                        if (wanted.test(name)) {
                          all.put(name, convert.apply(name, item));
                        }
                      });
              return page.next().isPresent()
                  ? listFrom(scope, page.next(), wanted, convert, all)
                  : CompletableFuture.completedFuture(Collections.unmodifiableMap(all));
            });
  }
}
