package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.watch.Selector;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * The counters whose names begin with a prefix.
 *
 * @since 1.0.0
 */
public final class Counters {
  private static final String EXPIRIES = "counter-expiries";

  private final Nodes nodes;
  private final String prefix;
  private final boolean confirmed;

  Counters(Nodes nodes, String prefix) {
    this(nodes, prefix, false);
  }

  private Counters(Nodes nodes, String prefix, boolean confirmed) {
    this.confirmed = confirmed;
    this.nodes = nodes;
    this.prefix = prefix;
  }

  /**
   * The same, but a change of their expiry may reset counters at once.
   *
   * @since 2.0.0
   */
  public Counters confirmed() {
    return new Counters(nodes, prefix, true);
  }

  /** Their values, ordered by name. Each 1,000 take a request, so this is no snapshot. */
  public Map<String, BigInteger> list() {
    return Outcome.of(listAsync());
  }

  /** As {@link #list}, without waiting. */
  public CompletableFuture<Map<String, BigInteger>> listAsync() {
    return nodes.items(ItemType.COUNTER).list(prefix, _ -> true, (_, item) -> Counter.value(item));
  }

  /**
   * Their values in memory, which follow the cluster. A counter that was reset has none. It returns
   * at once, so the map is empty and stale at first.
   *
   * @since 1.2.0
   */
  public LiveMap<BigInteger> map() {
    return new LiveMap<>(
        nodes,
        Selector.prefix(Selector.Kind.COUNTER, prefix),
        event -> new BigInteger(event.text("value")));
  }

  /**
   * As {@link Counter#watch}, for each counter that exists or is created. Reports name and value.
   */
  public Watch watch(BiConsumer<String, BigInteger> listener) {
    return new Watch(
        nodes,
        Selector.prefix(Selector.Kind.COUNTER, prefix),
        (name, event) -> listener.accept(name, Counter.shown(event)));
  }

  /**
   * Resets each of these counters once no node has changed it for this long, which also frees its
   * name. Where prefixes overlap, the longest applies. Nothing expires while a registered node is
   * away. It needs the role {@code parley-admin}.
   *
   * @param idle at least a second
   * @throws ConfirmationRequiredException if some are idle already, unless {@link #confirmed}
   * @since 1.2.0
   */
  public void expireWhenIdle(Duration idle) {
    Outcome.of(expireWhenIdleAsync(idle));
  }

  /**
   * As {@link #expireWhenIdle}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Void> expireWhenIdleAsync(Duration idle) {
    return change("PUT", Json.object(Map.of("idle", Json.quoted(idle.toString()))))
        .thenAccept(response -> {});
  }

  /**
   * Undoes {@link #expireWhenIdle} for exactly this prefix, and returns whether it had an expiry.
   *
   * @throws ConfirmationRequiredException if a shorter prefix's expiry would then reset counters at
   *     once, unless {@link #confirmed}
   * @since 1.2.0
   */
  public boolean removeExpiry() {
    return Outcome.of(removeExpiryAsync());
  }

  /**
   * As {@link #removeExpiry}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Boolean> removeExpiryAsync() {
    return Nodes.ifKnown(change("DELETE", "")).thenApply(Optional::isPresent);
  }

  /**
   * The idle time that was set for exactly this prefix.
   *
   * @since 1.2.0
   */
  public Optional<Duration> expiry() {
    return Outcome.of(expiryAsync());
  }

  /**
   * As {@link #expiry}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Optional<Duration>> expiryAsync() {
    return RepeatableCall.read(nodes, EXPIRIES)
        .thenApply(
            page ->
                Json.items(page.json("items")).stream()
                    .map(Json::members)
                    .filter(rule -> rule.text("prefix").equals(prefix))
                    .findFirst()
                    .map(rule -> Duration.parse(rule.text("idle"))));
  }

  private CompletableFuture<String> change(String method, String json) {
    if (prefix.isEmpty()) {
      throw new IllegalArgumentException(
          "An expiry needs a prefix, so that it cannot reset all counters. Name one in counters(prefix)");
    }
    String path = EXPIRIES + "/" + Nodes.segment(prefix) + (confirmed ? "?confirm=true" : "");
    return nodes.call(Request.json(method, path, json)).thenApply(Calls::json);
  }
}
