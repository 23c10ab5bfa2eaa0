package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.outbox.OrderedWrite;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Names an event of a stream in order to correct it, which needs the role {@code parley-corrector}.
 * The original stays in the log. Views and tables follow the last correction, and a supplement
 * credits what was billed. Repeating a correction changes nothing. Immutable.
 *
 * <pre>{@code
 * parley.stream("sales").eventWithId("100-02").replace(sale, codec, "typo in the total");
 * }</pre>
 *
 * @since 1.0.0
 */
public final class LoggedEvent {
  private final Nodes nodes;
  private final String stream;

  /** The members of a request that name the event, each in JSON. */
  private final Map<String, String> name;

  /** In JSON; empty if a replacement keeps the event's key. */
  private final String key;

  LoggedEvent(Nodes nodes, String stream, Map<String, String> name) {
    this(nodes, stream, name, "");
  }

  private LoggedEvent(Nodes nodes, String stream, Map<String, String> name, String key) {
    this.nodes = nodes;
    this.stream = stream;
    this.name = name;
    this.key = key;
  }

  /**
   * The same event, whose replacement gets this key. Otherwise the key follows the stream's
   * customer column, if it has one, or stays.
   */
  public LoggedEvent withNewKey(String newKey) {
    return new LoggedEvent(nodes, stream, name, Json.quoted(Arguments.attribute("key", newKey)));
  }

  /** The same event, whose replacement gets no key. */
  public LoggedEvent withoutKey() {
    return new LoggedEvent(nodes, stream, name, "null");
  }

  /**
   * Replaces its payload, also if it is void.
   *
   * @param reason 1 to 512 characters, which the stream's readers see
   * @throws RefusedException with the status 404 if the node finds no such event, 409 if it finds
   *     several or the event's values are gone, and 403 if correcting is not allowed. It is 400 if
   *     the payload is empty or a view cannot read it, and 409 if a member that had the key changes
   *     without {@link #withNewKey}
   */
  public <T> Corrected replace(T value, Codec<? super T> codec, String reason) {
    return Outcome.of(replaceAsync(value, codec, reason));
  }

  /** As {@link #replace}, without waiting. */
  public <T> CompletableFuture<Corrected> replaceAsync(
      T value, Codec<? super T> codec, String reason) {
    return post(replacing(value, codec, reason));
  }

  <T> Map<String, String> replacing(T value, Codec<? super T> codec, String reason) {
    Map<String, String> request = request(reason);
    request.put("mediaType", Json.quoted(codec.mediaType()));
    request.put("base64", Json.quoted(Base64.getEncoder().encodeToString(codec.encode(value))));
    if (!key.isEmpty()) {
      request.put("key", key);
    }
    return request;
  }

  /** Takes it back, so that it counts nowhere. It fails as {@link #replace} does. */
  public Corrected markVoid(String reason) {
    return Outcome.of(markVoidAsync(reason));
  }

  /** As {@link #markVoid}, without waiting. */
  public CompletableFuture<Corrected> markVoidAsync(String reason) {
    return post(voiding(reason));
  }

  Map<String, String> voiding(String reason) {
    Map<String, String> request = request(reason);
    request.put("op", Json.quoted("void"));
    return request;
  }

  private Map<String, String> request(String reason) {
    Map<String, String> request = new LinkedHashMap<>(name);
    request.put("reason", Json.quoted(Arguments.attribute("reason", reason)));
    return request;
  }

  private CompletableFuture<Corrected> post(Map<String, String> request) {
    return nodes
        .call(Request.json("POST", path(), Json.object(request)))
        .thenApply(Calls::object)
        .thenApply(Corrected::new);
  }

  OrderedWrite forOutbox(Map<String, String> request) {
    byte[] event = (stream + new TreeMap<>(name)).getBytes(StandardCharsets.UTF_8);
    return new OrderedWrite(
        path(), nodes.level(), UUID.nameUUIDFromBytes(event).toString(), Json.object(request));
  }

  private String path() {
    return "streams/" + stream + "/corrections";
  }
}
