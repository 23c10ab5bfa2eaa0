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
import io.parley.client.internal.write.Write;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Builds and sends the batch lines for the <b>elements</b> of one {@link ParleySet} or {@link
 * ParleyMap}, which are its members or keys.
 *
 * @param expires a duration or a time; empty for never
 */
public record ElementLines(Nodes nodes, Type type, String name, String expires) {
  /** The condition that the element is absent. */
  public static final String IF_ABSENT = ",\"ifNoneMatch\":\"*\"";

  /** How many removals of one {@link #clear} are under way at once. */
  private static final int REMOVALS_AT_ONCE = 1000;

  private static final int PRECONDITION_FAILED = 412;

  /** The names of the operations, and of their field for the member or key. */
  public enum Type {
    SET("add", "remove", "member", "member"),
    MAP("putEntry", "removeEntry", "entry", "key");

    private final String write;
    private final String remove;
    private final String field;

    /** What a message calls the member or key. */
    private final String term;

    Type(String write, String remove, String field, String term) {
      this.write = write;
      this.remove = remove;
      this.field = field;
      this.term = term;
    }

    public String term() {
      return term;
    }
  }

  /**
   * Returns the field that limits a write or removal to the values that were read with this
   * version.
   */
  public static String replacing(String version) {
    return ",\"replaces\":" + Json.quoted(Objects.requireNonNull(version, "version"));
  }

  /** Returns the condition that the element still has this version. */
  public static String ifUnchanged(String version) {
    return ",\"ifMatch\":" + Json.quoted(version);
  }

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

  public ElementLines expiring(String text) {
    return new ElementLines(nodes, type, name, text);
  }

  /**
   * The batch line that writes an element.
   *
   * @param fields the value and the conditions, each after a comma
   */
  public String writing(String key, String fields) {
    return line(
        type.write,
        key,
        expires.isEmpty() ? fields : fields + ",\"expires\":" + Json.quoted(expires));
  }

  public String removing(String key, String fields) {
    return line(type.remove, key, fields);
  }

  private String line(String op, String key, String fields) {
    return ("{\"op\":\"" + op + "\",\"name\":" + Json.quoted(name))
        + (",\""
            + type.field
            + "\":"
            + Json.quoted(Arguments.element(type.term, key))
            + fields
            + "}");
  }

  public CompletableFuture<String> send(String line) {
    return nodes.write(Write.update(line));
  }

  public CompletableFuture<Written> write(String key, String fields) {
    return send(writing(key, fields)).thenApply(ElementLines::written);
  }

  /** The result says whether a value was removed. */
  public CompletableFuture<Boolean> remove(String key, String fields) {
    return send(removing(key, fields))
        .thenApply(response -> Json.members(response).findNumber("removed").orElse(0) > 0);
  }

  /** Reads all pages of the collection, by member or key. */
  public <T> CompletableFuture<Map<String, T>> list(Function<JsonObject, T> item) {
    boolean set = type == Type.SET;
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
            .map(one -> remove(one.getKey(), replacing(one.getValue())))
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
