package io.parley.api.definition;

import io.parley.api.text.Json;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.List;

/** What {@link Definitions} needs to know about one kind of definition, for one caller. */
public interface DefinitionType {
  /** A definition as the caller may see it. */
  interface Visible {
    Definition stored();

    /** The definition's JSON, without what the caller may not learn. */
    default JsonObject definition() {
      // It is not validated, so that one from a later release can be shown.
      try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(stored().json()))) {
        return reader.readObject();
      }
    }

    /** The fields that say how it works at this node. */
    JsonObjectBuilder status();
  }

  /** As in {@link Definition#kind}. */
  String kind();

  /** The definitions that the caller may see, sorted by name. */
  List<? extends Visible> visible();

  /** Validates a definition, and returns the write that stores it. */
  Write<DefinitionService.Stored> putting(String name, String json);

  Write<Definition> deleting(String name);
}
