package io.parley.client;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Erases payloads on all nodes, which needs the role {@code parley-admin}. The entries stay
 * provable. Readers see the reason, so keep personal data out of it. Immutable.
 *
 * @since 1.0.0
 */
public final class Erasures {
  private final Nodes nodes;
  private final boolean mentions;
  private final boolean keepsCredits;

  Erasures(Nodes nodes) {
    this(nodes, false, false);
  }

  private Erasures(Nodes nodes, boolean mentions, boolean keepsCredits) {
    this.nodes = nodes;
    this.mentions = mentions;
    this.keepsCredits = keepsCredits;
  }

  /** The same, with another replication level. */
  public Erasures withLevel(ReplicationLevel level) {
    return new Erasures(nodes.withLevel(level), mentions, keepsCredits);
  }

  /**
   * The same, but erasing a key also takes the entries and statement lines that have it as a view's
   * key or as a field's value.
   */
  public Erasures withMentions() {
    return new Erasures(nodes, true, keepsCredits);
  }

  /**
   * The same, but the node refuses an erasure that would lose a credit, or if a view cannot tell. A
   * credit is lost if a billed entry was voided or replaced, and is erased before its period is
   * closed again. The {@link RefusedException} then has the type {@code confirmation-required}.
   *
   * <p>Erasing many {@linkplain #withMentions mentions} takes several requests, so some may be
   * erased before one is refused.
   *
   * @since 1.2.0
   */
  public Erasures withCreditsKept() {
    return new Erasures(nodes, mentions, true);
  }

  /**
   * Erases one entry; a second time changes nothing.
   *
   * @throws RefusedException if its stream forbids erasure, or the node does not have it
   */
  public Erasure erase(Appended id, String reason) {
    return Outcome.of(eraseAsync(id, reason));
  }

  /** As {@link #erase(Appended, String)}, without waiting. */
  public CompletableFuture<Erasure> eraseAsync(Appended id, String reason) {
    return eraseAsync(id.origin(), id.sequence(), reason);
  }

  /** As {@link #erase(Appended, String)}, by the two parts that identify an entry. */
  public Erasure erase(String origin, long sequence, String reason) {
    return Outcome.of(eraseAsync(origin, sequence, reason));
  }

  /** As {@link #erase(String, long, String)}, without waiting. */
  public CompletableFuture<Erasure> eraseAsync(String origin, long sequence, String reason) {
    String path = "log/entries/" + Nodes.segment(origin) + "/" + sequence + "/payload";
    return call("DELETE", Nodes.withParameter(path, "reason", reason), "");
  }

  /**
   * Erases all earlier entries with this key, also those that have not reached the node yet. Check
   * {@link Erasure#skippedStreams}.
   */
  public Erasure eraseKey(String key, String reason) {
    return Outcome.of(eraseKeyAsync(key, reason));
  }

  /** As {@link #eraseKey}, without waiting. */
  public CompletableFuture<Erasure> eraseKeyAsync(String key, String reason) {
    return post(Map.of("key", Json.quoted(key), "reason", Json.quoted(reason)));
  }

  /**
   * As {@link #eraseKey}, in one stream.
   *
   * @throws RefusedException if it forbids erasure
   */
  public Erasure eraseKeyIn(String stream, String key, String reason) {
    return Outcome.of(eraseKeyInAsync(stream, key, reason));
  }

  /** As {@link #eraseKeyIn}, without waiting. */
  public CompletableFuture<Erasure> eraseKeyInAsync(String stream, String key, String reason) {
    return post(
        Map.of(
            "stream",
            Json.quoted(Arguments.stream(stream)),
            "key",
            Json.quoted(key),
            "reason",
            Json.quoted(reason)));
  }

  private CompletableFuture<Erasure> post(Map<String, String> body) {
    if (!mentions) {
      return call("POST", "log/erasures", Json.object(body));
    }
    Map<String, String> all = new HashMap<>(body);
    all.put("mentions", "true");
    return eraseMentions(Json.object(all), Long.MAX_VALUE);
  }

  /**
   * Erases a key with its mentions. One request erases only a limited number, so it is repeated as
   * long as some remain and their number falls.
   *
   * @param before how many erasable mentions the previous request has left
   */
  private CompletableFuture<Erasure> eraseMentions(String json, long before) {
    return send("POST", "log/erasures", json)
        .thenCompose(
            result -> {
              Erasure erasure = Erasure.of(result);
              long left =
                  result.objects("remaining", place -> place).stream()
                      .filter(place -> place.isTrue("erasable"))
                      .mapToLong(place -> place.number("count"))
                      .sum();
              return left > 0 && left < before
                  ? eraseMentions(json, left).thenApply(later -> later.plus(erasure))
                  : CompletableFuture.completedFuture(erasure);
            });
  }

  private CompletableFuture<Erasure> call(String method, String path, String json) {
    return send(method, path, json).thenApply(Erasure::of);
  }

  private CompletableFuture<JsonObject> send(String method, String path, String json) {
    String target = keepsCredits ? Nodes.withParameter(path, "keepCredits", "true") : path;
    return nodes.call(MemberCalls.request(method, target, json)).thenApply(Calls::object);
  }
}
