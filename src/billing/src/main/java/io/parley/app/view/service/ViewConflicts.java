package io.parley.app.view.service;

import io.parley.app.view.DroppedVersion;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.json.Differences;
import io.parley.node.state.DefinitionConflict;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a conflict between concurrent changes of one view's definition: which periods have lost
 * which definition, and how to settle it.
 */
public final class ViewConflicts {
  private ViewConflicts() {}

  /** The warning of a conflict. It names no stream, so anyone who may see the view may read it. */
  public static String warning(DefinitionConflict conflict) {
    return "view \"%s\" has a conflict: %s. %s"
        .formatted(conflict.name(), conflict.describe(ViewConflicts::differences), step(conflict));
  }

  private static String step(DefinitionConflict conflict) {
    if (conflict.kept().json() == null) {
      return "To settle it, define the view or delete it again";
    }
    ViewDefinition kept = parse(conflict.kept().json()).orElse(null);
    if (kept == null || kept.period() == null) {
      return "To settle it, define the view again, changed or not";
    }
    String step = "No period closes by itself until you define the view again, changed or not";
    return kept.earlier().isEmpty()
        ? step
        : "%s. To keep it as it is, add --from %s"
            .formatted(step, kept.earlier().get(kept.earlier().size() - 1).until());
  }

  /** How a lost definition differs from the kept one, for {@link DefinitionConflict#describe}. */
  public static List<String> differences(String lostJson, @Nullable String keptJson) {
    ViewDefinition lost = parse(lostJson).orElse(null);
    ViewDefinition kept = parse(keptJson).orElse(null);
    if (lost == null || (kept == null && keptJson != null)) {
      return List.of("this node needs an upgrade to compare them");
    }
    if (kept == null) {
      return Differences.between(lost.json(), null, ViewConflicts::shown);
    }
    List<String> all = new ArrayList<>();
    DroppedVersion.lost(lost, kept, 0).forEach(one -> one.warning(kept).ifPresent(all::add));
    List<String> named = all.isEmpty() ? List.of() : DroppedVersion.MEMBERS;
    all.addAll(
        Differences.between(
            Differences.without(lost.json(), named),
            Differences.without(kept.json(), named),
            ViewConflicts::shown));
    return Collections.unmodifiableList(all);
  }

  private static JsonObject shown(JsonObject definition) {
    return Differences.without(definition, List.of("streams"));
  }

  /** What the lost changes had, and the definition that settles the conflict lacks. */
  static List<DroppedVersion> dropped(DefinitionConflict conflict, ViewDefinition next, long time) {
    return conflict.lost().stream()
        .flatMap(one -> parse(one.json()).stream())
        .filter(lost -> lost.period() != null)
        .flatMap(lost -> DroppedVersion.lost(lost, next, time).stream())
        .toList();
  }

  /** Empty for a deletion, and for the definition of a later release. */
  static Optional<ViewDefinition> parse(@Nullable String json) {
    try {
      return Optional.ofNullable(json).map(ViewDefinition::parse);
    } catch (InvalidInputException e) {
      return Optional.empty();
    }
  }
}
