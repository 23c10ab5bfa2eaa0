package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Erases payloads on all nodes, which needs the role {@code parley-admin}. The entries stay
 * provable. Readers see the reason, so keep personal data out of it. Immutable.
 *
 * <p>An erasure throws {@link ConfirmationRequiredException} if it would harm a bill or a total, or
 * take statement lines or others' entries, and {@link PartialResultException} if data would remain.
 * Nothing is erased then.
 *
 * @since 1.0.0
 */
public final class Erasures {
  private final Nodes nodes;
  private final @Nullable Boolean mentions;
  private final boolean confirmed;
  private final boolean partial;

  Erasures(Nodes nodes) {
    this(nodes, null, false, false);
  }

  private Erasures(Nodes nodes, @Nullable Boolean mentions, boolean confirmed, boolean partial) {
    this.nodes = nodes;
    this.mentions = mentions;
    this.confirmed = confirmed;
    this.partial = partial;
  }

  /** The same, with another replication level. */
  public Erasures withLevel(ReplicationLevel level) {
    return new Erasures(nodes.withLevel(level), mentions, confirmed, partial);
  }

  /**
   * The same, but an erasure may take unbilled entries, credits, statement lines, and others'
   * entries that have the key as a value.
   *
   * @since 2.0.0
   */
  public Erasures confirmed() {
    return new Erasures(nodes, mentions, true, partial);
  }

  /**
   * The same, but an erasure may leave data behind. {@link Erasure#warnings} then says where.
   *
   * @since 2.0.0
   */
  public Erasures allowPartial() {
    return new Erasures(nodes, mentions, confirmed, true);
  }

  /**
   * The same, but erasing a key takes its own statement lines without a confirmation. If it is
   * {@link #confirmed}, it also takes the entries that have the key within a longer text.
   */
  public Erasures withMentions() {
    return new Erasures(nodes, true, confirmed, partial);
  }

  /**
   * The same, but erasing a key leaves statement lines and others' entries. That implies {@link
   * #allowPartial}.
   *
   * @since 2.0.0
   */
  public Erasures withMentionsKept() {
    return new Erasures(nodes, false, confirmed, true);
  }

  /**
   * The same, but not {@link #confirmed}.
   *
   * @since 1.2.0
   * @deprecated every erasure that would lose a credit is refused unless it is confirmed
   */
  @Deprecated(since = "2.0.0")
  public Erasures withCreditsKept() {
    return new Erasures(nodes, mentions, false, partial);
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
   * Erases all earlier entries with this key, also those that have not reached the node yet, and
   * those that the node finds it in.
   */
  public Erasure eraseKey(String key, String reason) {
    return Outcome.of(eraseKeyAsync(key, reason));
  }

  /** As {@link #eraseKey}, without waiting. */
  public CompletableFuture<Erasure> eraseKeyAsync(String key, String reason) {
    return post(new HashMap<>(), key, reason);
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
        new HashMap<>(Map.of("stream", Json.quoted(Arguments.stream(stream)))), key, reason);
  }

  private CompletableFuture<Erasure> post(Map<String, String> all, String key, String reason) {
    all.put("key", Json.quoted(key));
    all.put("reason", Json.quoted(reason));
    if (mentions != null) {
      all.put("mentions", mentions.toString());
    }
    return call("POST", "log/erasures", Json.object(all));
  }

  private CompletableFuture<Erasure> call(String method, String path, String json) {
    String accepted = partial ? Nodes.withParameter(path, "partial", "true") : path;
    String target = confirmed ? Nodes.withParameter(accepted, "confirm", "true") : accepted;
    return Nodes.ifIncomplete(
        nodes
            .call(Request.json(method, target, json))
            .thenApply(Calls::object)
            .thenApply(Erasure::of));
  }
}
