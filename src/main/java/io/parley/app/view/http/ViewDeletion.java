package io.parley.app.view.http;

import io.parley.api.definition.Definitions;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Views;
import io.parley.replica.EntryFilter;
import io.parley.text.internal.Warning;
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

  private static final String RETENTION =
      ". Retention no longer waits for a statement, unless you define the view again";

  /** The value of the header {@link #UNBILLED}, if deleting the view leaves entries unbilled. */
  public Optional<String> unbilled() {
    return periods()
        .map(periods -> Long.toString(sum(periods)))
        .or(() -> Optional.of("unknown"))
        .filter(count -> !count.equals("0"));
  }

  /** The warnings. It refuses an unknown view as the deletion does. */
  public JsonObjectBuilder preview() {
    Definitions.find(Views.KIND, new ViewType(views, statements, EntryFilter.ALL).visible(), name);
    List<Warning> warnings = new ArrayList<>(views.deletedWith(name));
    SortedMap<String, Long> periods = periods().orElse(null);
    if (periods == null) {
      warnings.add(
          new Warning(
              "deletion-unchecked",
              "the view cannot be read now, so deleting it may leave entries unbilled"
                  + RETENTION));
    } else if (!periods.isEmpty()) {
      long count = sum(periods);
      warnings.add(
          new Warning(
              "deletion-leaves-unbilled",
              String.format(
                  Locale.ROOT,
                  "deleting the view leaves %,d %s unbilled, from %s on%s",
                  count,
                  count == 1 ? "entry" : "entries",
                  periods.firstKey(),
                  RETENTION)));
    }
    return WarningJson.addAlways(Json.object().add("name", name), warnings);
  }

  /** The unbilled entries of each period; empty if the view cannot tell. */
  private Optional<SortedMap<String, Long>> periods() {
    try {
      return Optional.of(
          views.all().stream()
              .filter(view -> view.name().equals(name) && view.hasPeriods())
              .findFirst()
              .map(statements::unbilled)
              .orElse(Collections.emptySortedMap()));
    } catch (RuntimeException e) {
      // A view that fails must still be deletable.
      return Optional.empty();
    }
  }

  private static long sum(SortedMap<String, Long> periods) {
    return periods.values().stream().mapToLong(Long::longValue).sum();
  }
}
