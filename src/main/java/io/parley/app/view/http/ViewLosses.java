package io.parley.app.view.http;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.json.Pointer;
import io.parley.node.token.LinkedViews;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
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
    if (before.period() != null && next.period() == null) {
      losses.addAll(new ViewDeletion(views, statements, name).unbilledLosses());
    }
    List<String> shown = newlyShown(before, next);
    if (!shown.isEmpty()) {
      losses.add(
          "Customer links to this view would also show %s. Keep what customers must not see in a view without links."
              .formatted(String.join(" and ", shown)));
    }
    return losses;
  }

  /** A value that is only computed anew, as with a new price, shows nothing more. */
  private List<String> newlyShown(ViewDefinition before, ViewDefinition next) {
    List<String> shown = new ArrayList<>();
    List<String> values = before.values().stream().map(Measure::name).toList();
    for (Measure value : next.values()) {
      if (!values.contains(value.name()) && isLinked(value.name())) {
        shown.add("the value " + value.name());
      }
    }
    for (ViewDefinition.Field field : next.fields()) {
      int index = before.fieldIndex(field.name());
      Pointer path = index < 0 ? null : before.fields().get(index).path();
      if (!before.formulas().sourceOf(path).equals(next.formulas().sourceOf(field.path()))
          && isLinked(field.name())) {
        shown.add("the field " + field.name());
      }
    }
    if (!before.formulas().sourceOf(before.key()).equals(next.formulas().sourceOf(next.key()))
        && LinkedViews.contains(views.definitions(), name)) {
      shown.add("the entries that the new key selects");
    }
    return shown;
  }

  private boolean isLinked(String column) {
    return LinkedViews.shows(views.definitions(), name, column);
  }
}
