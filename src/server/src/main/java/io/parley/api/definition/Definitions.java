package io.parley.api.definition;

import io.parley.api.http.TextBody;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.GroupCell;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/**
 * The routes that every kind of named definition has, such as a view or a sink, on a server or in
 * the in-memory cluster.
 */
public final class Definitions {
  private static final String CREATED = "created";

  private final DefinitionType type;

  public Definitions(DefinitionType type) {
    this.type = type;
  }

  public JsonObjectBuilder list() {
    return Json.object().add("items", Json.array(type.visible(), Definitions::json));
  }

  public JsonObjectBuilder one(String name) {
    return json(find(type.kind(), type.visible(), name));
  }

  /** Fails alike for a definition that does not exist, and for one that is hidden. */
  public static <V extends DefinitionType.Visible> V find(
      String kind, List<V> visible, String name) {
    GroupCell.requireName(kind, name);
    return visible.stream()
        .filter(one -> one.stored().name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new UnknownNameException("%s \"%s\": unknown at this node".formatted(kind, name)));
  }

  /**
   * Stores a definition. Respond with {@link #putStatus} of the result and with {@link #one}, which
   * may read the store and so cannot be part of the write.
   */
  public DataWrite<?> put(String name, byte[] body) {
    GroupCell.requireName(type.kind(), name);
    return new DataWrite<>(
        type.putting(name, TextBody.text(body)),
        stored -> Json.object().add(CREATED, stored.created()),
        List.of("define", type.kind(), name, body));
  }

  /** The HTTP status for the result of {@link #put}. */
  public static int putStatus(JsonObjectBuilder result) {
    return result.build().getBoolean(CREATED) ? 201 : 200;
  }

  /** Deletes a definition. Respond with 204. */
  public DataWrite<?> delete(String name) {
    GroupCell.requireName(type.kind(), name);
    return new DataWrite<>(
        type.deleting(name), deleted -> Json.object(), List.of("undefine", type.kind(), name));
  }

  private static JsonObjectBuilder json(DefinitionType.Visible one) {
    return Json.object()
        .add("name", one.stored().name())
        .add("definition", one.definition())
        .add("defined", Times.rfc3339(one.stored().time()))
        .addAll(one.status());
  }
}
