package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.DefinitionParser;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.query.DerivationParser;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.json.JsonTree;
import io.parley.merkle.Hash;
import io.parley.node.error.LimitReachedException;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The formulas over totals that one view stores. Each is a definition of its own, which no
 * statement signs and no index depends on.
 */
public final class StoredFormulas {
  public static final String KIND = "formula";

  private static final int LABEL_CHARS = 100;
  private static final List<String> MEMBERS = List.of("formula", "label", "unit");

  private final Views views;
  private final String view;

  public StoredFormulas(Views views, String view) {
    this.views = views;
    this.view = view;
  }

  /** The definition's name, which is a hash, because both names together can be too long. */
  private String storedName(String name) {
    return Hash.sha256((view + "\n" + name).getBytes(UTF_8)).hex().substring(0, 32);
  }

  /** The members of each formula, by its name. */
  private Map<String, Map<String, @Nullable Object>> all() {
    Map<String, Map<String, @Nullable Object>> all = new TreeMap<>();
    for (Definition one : views.definitions().all(KIND)) {
      Map<String, @Nullable Object> members = DefinitionJson.parse(one.json());
      if (view.equals(members.get("view"))) {
        all.put(String.valueOf(members.get("name")), members);
      }
    }
    return all;
  }

  /** The text of each formula, by its name. */
  public Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    all().forEach((name, members) -> texts.put(name, String.valueOf(members.get("formula"))));
    return texts;
  }

  /** The member of a view's status, unless it has no formulas. */
  public JsonObjectBuilder status(ViewDefinition definition) {
    JsonArrayBuilder items = JsonTree.PROVIDER.createArrayBuilder();
    var all = all();
    all.forEach(
        (name, members) -> {
          JsonObjectBuilder item = json(name, members);
          try {
            item.add(
                "needsWindow",
                DerivationParser.ofStored(definition, name, String.valueOf(members.get("formula")))
                    .needsWindow());
          } catch (InvalidInputException e) {
            item.add("problem", String.valueOf(e.getMessage()));
          }
          items.add(item);
        });
    return all.isEmpty() ? DefinitionJson.object() : DefinitionJson.object().add("formulas", items);
  }

  private static JsonObjectBuilder json(String name, Map<String, @Nullable Object> members) {
    JsonObjectBuilder json = DefinitionJson.object().add("name", name);
    for (String member : MEMBERS) {
      if (members.get(member) instanceof String text) {
        json.add(member, text);
      }
    }
    return json;
  }

  /** Creates or replaces a formula. */
  public Write<DefinitionService.Stored> putting(
      ViewDefinition definition, String name, String body) {
    Map<String, @Nullable Object> members = DefinitionJson.parse(body, MEMBERS);
    if (!(members.get("formula") instanceof String formula)) {
      throw DefinitionJson.wrong(
          "formula", members.get("formula"), "a text such as round(tips / amount, 4)");
    }
    DerivationParser.ofStored(definition, name, formula);
    checkText("label", members.get("label"), LABEL_CHARS);
    checkText("unit", members.get("unit"), ViewLimits.UNIT_CHARS);
    if (!all().containsKey(name) && all().size() >= ViewLimits.DERIVED) {
      throw new LimitReachedException(
          "The view has %d formulas, which is the limit. Delete one first"
              .formatted(ViewLimits.DERIVED));
    }
    return views
        .definitions()
        .putting(
            KIND,
            storedName(name),
            json(name, members).add("view", view).build().toString(),
            ViewLimits.VIEWS * ViewLimits.DERIVED);
  }

  private static void checkText(String member, @Nullable Object value, int max) {
    if (value != null
        && !(value instanceof String text && !text.isBlank() && text.length() <= max)) {
      throw DefinitionJson.wrong(member, value, "a text of 1 to " + max + " characters");
    }
  }

  /** Deletes a formula. The view need not exist, as a formula can outlast a concurrent deletion. */
  public Write<Definition> deleting(String name) {
    String stored = storedName(DefinitionParser.name(KIND, name));
    Write<Definition> write = views.definitions().deleting(KIND, stored);
    return new Write<>(
        batch -> {
          if (DefinitionService.present(batch, KIND, stored).isEmpty()) {
            throw DefinitionService.unknown(KIND, name);
          }
          return write.operation().stage(batch);
        },
        write.bytes());
  }

  void deleteAll(WriteBatch batch) {
    all().keySet().forEach(name -> DefinitionService.record(batch, KIND, storedName(name), null));
  }
}
