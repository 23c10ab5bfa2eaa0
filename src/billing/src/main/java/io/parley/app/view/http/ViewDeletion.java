package io.parley.app.view.http;

import io.parley.api.definition.Definitions;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.NullMarked;

/** What is lost if a view is deleted. Only administrators may ask, so no stream is hidden. */
@NullMarked
public record ViewDeletion(Views views, BilledPeriods statements, String name) {
  /** The header in the response to a deletion. */
  public static final String UNBILLED = "Parley-Unbilled";

  /** The value of the header {@link #UNBILLED}, if deleting the view leaves entries unbilled. */
  public Optional<String> unbilled() {
    return periods()
        .map(periods -> Long.toString(sum(periods)))
        .or(() -> Optional.of("unknown"))
        .filter(count -> !count.equals("0"));
  }

  /** The losses as warnings. It refuses an unknown view as the deletion does. */
  public JsonObjectBuilder preview() {
    Definitions.find(Views.KIND, new ViewType(views, statements, EntryFilter.ALL).visible(), name);
    return WarningJson.addAlways(
        Json.object().add("name", name), losses().stream().map(Redefinition::warningOf).toList());
  }

  /** What the deletion loses, in sentences. */
  List<String> losses() {
    List<String> losses = new ArrayList<>(unbilledLosses());
    if (hasUnusedVersion()) {
      losses.add(
          "The view has a definition for some periods, such as a price, that no statement has used. Defining the view again would not bring it back.");
    }
    views.deletedWith(name).forEach(one -> losses.add(one.message()));
    return losses;
  }

  private boolean hasUnusedVersion() {
    int versions = billed().map(view -> view.definition().earlier().size()).orElse(0);
    // If the periods cannot be read, the deletion needs a confirmation anyway.
    return versions > 0
        && periods().isPresent()
        && versions > statements.billedDefinition(name).map(one -> one.earlier().size()).orElse(0);
  }

  /** What is lost if no statement follows. */
  List<String> unbilledLosses() {
    SortedMap<String, Long> periods = periods().orElse(null);
    if (periods == null) {
      return List.of(
          "The view cannot be read now, so it may have unbilled entries, which retention would no longer keep.");
    }
    if (periods.isEmpty()) {
      return List.of();
    }
    long count = sum(periods);
    return List.of(
        String.format(
            Locale.ROOT,
            "This would leave %,d %s unbilled, from %s on. Retention would no longer wait for a statement.",
            count,
            count == 1 ? "entry" : "entries",
            periods.firstKey()));
  }

  /** The unbilled entries of each period; empty if the view cannot tell. */
  private Optional<SortedMap<String, Long>> periods() {
    try {
      return Optional.of(billed().map(statements::unbilled).orElse(Collections.emptySortedMap()));
    } catch (RuntimeException e) {
      // A view that fails must still be deletable.
      return Optional.empty();
    }
  }

  private Optional<View> billed() {
    return views.find(name).filter(View::hasPeriods);
  }

  private static long sum(SortedMap<String, Long> periods) {
    return periods.values().stream().mapToLong(Long::longValue).sum();
  }
}
