package io.parley.app.view.http;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.node.token.LinkedViews;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The harm that a new definition of a view does, in sentences. It needs a confirmation. */
@NullMarked
record ViewLosses(Views views, BilledPeriods statements, String name) {
  /** How a dry run shows a loss. */
  static Warning warning(String loss) {
    return new Warning("confirmation-required", loss);
  }

  /** All losses of a change. */
  List<String> of(Redefinition change, ViewDefinition next) {
    List<String> losses = new ArrayList<>();
    change.dropped(next).forEach(one -> losses.add("T" + one.substring(1) + "."));
    if (!losses.isEmpty()) {
      losses.add("To keep what those periods bill, change the view from a later period on.");
    }
    losses.addAll(besidesDropped(change, next));
    return losses;
  }

  /** The losses other than {@link Redefinition#dropped}, which a dry run lists separately. */
  List<String> besidesDropped(Redefinition change, ViewDefinition next) {
    List<String> losses = new ArrayList<>();
    ViewDefinition before = change.present().orElse(null);
    List<String> known = before == null ? List.of() : views.hardLimitsOn(before);
    views.hardLimitsOn(next).stream()
        .filter(policy -> !known.contains(policy))
        .map("The hard limit of \"%s\" can delete entries before this view bills them."::formatted)
        .forEach(losses::add);
    if (before == null) {
      return losses;
    }
    if (before.json().containsKey("period") && !next.json().containsKey("period")) {
      losses.addAll(new ViewDeletion(views, statements, name).unbilledLosses());
    }
    List<String> shown = newlyShown(before.json(), next.json());
    if (!shown.isEmpty()) {
      losses.add(
          "Customer links to this view would also show %s. Keep what customers must not see in a view without links."
              .formatted(String.join(" and ", shown)));
    }
    return losses;
  }

  /** A value that is only computed anew, as with a new price, shows nothing more. */
  private List<String> newlyShown(JsonObject before, JsonObject next) {
    JsonObject fields = member(before, "fields");
    return Stream.of(
            member(next, "values").keySet().stream()
                .filter(value -> !member(before, "values").containsKey(value))
                .filter(this::isLinked)
                .map(value -> "the value " + value),
            member(next, "fields").entrySet().stream()
                .filter(field -> !field.getValue().equals(fields.get(field.getKey())))
                .filter(field -> isLinked(field.getKey()))
                .map(field -> "the field " + field.getKey()),
            Stream.of("the entries that the new key selects")
                .filter(text -> !Objects.equals(before.get("key"), next.get("key")))
                .filter(text -> LinkedViews.contains(views.definitions(), name)))
        .flatMap(texts -> texts)
        .toList();
  }

  private boolean isLinked(String column) {
    return LinkedViews.shows(views.definitions(), name, column);
  }

  private static JsonObject member(JsonObject definition, String member) {
    return definition.getOrDefault(member, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
  }
}
