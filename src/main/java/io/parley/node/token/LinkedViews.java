package io.parley.node.token;

import io.parley.json.JsonLibrary;
import io.parley.node.state.DefinitionService;
import io.parley.replica.internal.Definition;
import jakarta.json.JsonArray;
import jakarta.json.JsonObjectBuilder;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which views may have customer links. Links are not stored, so the record of each of the
 * {@link Runs} names the views of its links. That record outlasts the links by up to a month.
 */
@NullMarked
public final class LinkedViews {
  private static final String RUN = "run";
  private static final String VIEWS = "views";

  private LinkedViews() {}

  /** A record that names no views, as those of earlier releases, stands for all of them. */
  public static boolean contains(DefinitionService definitions, String view) {
    return definitions.all(Records.TOKEN).stream()
        .map(one -> ClaimsJson.parse(one.json()))
        .filter(json -> json.containsKey(RUN))
        .anyMatch(
            json ->
                !(json.get(VIEWS) instanceof JsonArray views)
                    || views.contains(JsonLibrary.PROVIDER.createValue(view)));
  }

  static String record(long run, Set<String> views) {
    JsonObjectBuilder json = JsonLibrary.PROVIDER.createObjectBuilder().add(RUN, run);
    // A view's name is ASCII, and needs two quotes and a comma.
    if (views.stream().mapToInt(name -> name.length() + 3).sum() < Definition.MAX_BYTES / 2) {
      json.add(VIEWS, JsonLibrary.PROVIDER.createArrayBuilder(views));
    }
    return json.build().toString();
  }
}
