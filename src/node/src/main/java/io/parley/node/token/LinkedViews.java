package io.parley.node.token;

import io.parley.access.Scope;
import io.parley.json.JsonLibrary;
import io.parley.node.state.DefinitionService;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which views may have customer links. Links are not stored, so the record of each of the
 * {@link Runs} names the views of its links, and the values and fields that they show. That record
 * outlasts the links by up to a month.
 */
@NullMarked
public final class LinkedViews {
  private static final String RUN = "run";
  private static final String VIEWS = "views";

  private LinkedViews() {}

  /** Whether a link may show a value or field of this name, if the view has one. */
  public static boolean shows(DefinitionService definitions, String view, String column) {
    return contains(definitions, nameOf(view, column));
  }

  /** A record that names no views, as those of earlier releases, stands for all of them. */
  public static boolean contains(DefinitionService definitions, String view) {
    return isNamed(definitions, view)
        || runs(definitions).anyMatch(json -> !json.containsKey(VIEWS));
  }

  /** Whether a link is known to have been issued for a view of this name. */
  public static boolean isNamed(DefinitionService definitions, String view) {
    return runs(definitions)
        .anyMatch(
            json ->
                json.get(VIEWS) instanceof JsonArray views
                    && views.contains(JsonLibrary.PROVIDER.createValue(view)));
  }

  private static Stream<JsonObject> runs(DefinitionService definitions) {
    return definitions.all(Records.TOKEN).stream()
        .map(one -> ClaimsJson.parse(one.json()))
        .filter(json -> json.containsKey(RUN));
  }

  /** What a record lists for a link: its views, and each column as {@code view/column}. */
  static List<String> namesOf(List<String> views, Scope.Display display) {
    List<String> names = new ArrayList<>(views);
    for (String view : views) {
      Objects.requireNonNull(display.columnsOf(view)).forEach(one -> names.add(nameOf(view, one)));
    }
    return names;
  }

  private static String nameOf(String view, String column) {
    return view + "/" + column;
  }

  static String record(long run, Set<String> views) {
    JsonObjectBuilder json = JsonLibrary.PROVIDER.createObjectBuilder().add(RUN, run);
    // A name is ASCII, and needs two quotes and a comma.
    if (views.stream().mapToInt(name -> name.length() + 3).sum() < Definition.MAX_BYTES / 2) {
      json.add(VIEWS, JsonLibrary.PROVIDER.createArrayBuilder(views));
    }
    return json.build().toString();
  }
}
