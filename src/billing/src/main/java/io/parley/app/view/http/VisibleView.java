package io.parley.app.view.http;

import io.parley.api.definition.DefinitionType;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.view.FormulaWarnings;
import io.parley.app.view.TimeRules;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.DroppedVersions;
import io.parley.app.view.service.StoredFormulas;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewConflicts;
import io.parley.app.view.service.ViewStatus;
import io.parley.app.view.service.Views;
import io.parley.archive.format.Layout;
import io.parley.json.Differences;
import io.parley.replica.internal.kind.Definition;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The definition and status of one view as JSON, without what the caller may not see.
 *
 * @param ofChange gives the warnings of the request that has just defined the view
 */
record VisibleView(View view, Views views, ViewAccess access, Supplier<List<Warning>> ofChange)
    implements DefinitionType.Visible {
  static final String DROPPED = "definition-dropped";

  @Override
  public Definition stored() {
    return view.stored();
  }

  @Override
  public JsonObject definition() {
    if (access.scope() != null) {
      return ScopedJson.definition(view.definition(), access.columns(view), access.showsPayloads())
          .build();
    }
    if (view.isServed()) {
      return shown(view.definition()).build();
    }
    return Differences.read(stored().json());
  }

  /** A definition with only those streams that the caller may read. */
  private JsonObjectBuilder shown(ViewDefinition definition) {
    return Json.PROVIDER
        .createObjectBuilder(definition.json())
        .add("streams", Json.strings(access.readablePatterns(view)));
  }

  /**
   * The counts of only those entries that the caller's link opens. Unlike the whole view's, they
   * need a query.
   */
  private Counts countsOfSlice() {
    Selection own = Selection.of(access.rights()::matchesStream, access.slice(view, Map.of()));
    return access
        .caughtUp(() -> view.read(true, Tolerance.before(own.to()), rows -> counts(rows, own)))
        .value();
  }

  private static Counts counts(ViewReader rows, Selection own) {
    long entries = rows.countByPeriod(own).values().stream().mapToLong(Long::longValue).sum();
    return rows.omitted(own).plus(new Counts(entries, 0, 0, 0));
  }

  @Override
  public JsonObjectBuilder status() {
    ViewStatus status = view.status(access.rights()::matchesStream);
    Counts counts = access.scope() == null ? status.counts() : countsOfSlice();
    JsonObjectBuilder json =
        Json.object()
            .add("state", Json.label(status.state()))
            .add("lag", status.lag())
            .add("progress", Math.floor(status.progress() * 1000) / 1000)
            .add("entries", counts.entries())
            .add("duplicates", counts.duplicates())
            .add("conflicts", counts.conflicts())
            .add("rejected", counts.rejected());
    if (access.scope() != null) {
      return json;
    }
    json.add("voided", counts.voided());
    status.rebuilding().ifPresent(share -> json.add("rebuilding", Math.floor(share * 1000) / 1000));
    access.size(view).ifPresent(bytes -> json.add("bytes", bytes));
    if (view.isServed()) {
      json.add("rules", view.definition().rules());
      List<Versions.Earlier> earlier = view.definition().earlier();
      if (!earlier.isEmpty()) {
        json.add(
            "earlier",
            Json.array(
                earlier,
                one ->
                    Json.object()
                        .add("until", one.until())
                        .add("definition", shown(one.definition()))));
      }
      json.addAll(new StoredFormulas(views, view.name()).status(view.definition()));
      json.addAll(warnings(counts));
    }
    String problem = status.problem();
    return problem == null
        ? json
        : json.add("problem", Layout.hidingStreams(problem, access.rights()::matchesStream));
  }

  /** The members of the status that warn. It may read the store. */
  private JsonObjectBuilder warnings(Counts counts) {
    ViewDefinition definition = view.definition();
    JsonObjectBuilder json = Json.object();
    List<Warning> warnings = new ArrayList<>(FormulaWarnings.of(definition));
    if (counts.rejected() > 0) {
      warnings.addAll(TimeRules.ofRejections(definition));
    }
    // Each dropped version records the time of the definition that has dropped it. Only
    // those that the present definition has dropped are reported.
    DroppedVersions.of(views, view.name()).stream()
        .filter(one -> one.time() == view.stored().time())
        .flatMap(one -> one.warning(definition).stream())
        .forEach(text -> warnings.add(new Warning(DROPPED, text)));
    views
        .definitions()
        .conflicts()
        .of(Views.KIND, view.name())
        .map(ViewConflicts::warning)
        .ifPresent(
            conflict -> {
              warnings.add(new Warning("definition-conflict", conflict));
              json.add("definitionConflict", conflict);
            });
    warnings.addAll(ofChange.get());
    return WarningJson.add(json, warnings);
  }
}
