package io.parley.app.view.http;

import io.parley.api.definition.DefinitionType;
import io.parley.api.text.Json;
import io.parley.app.view.index.Counts;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.StoredFormulas;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewStatus;
import io.parley.app.view.service.Views;
import io.parley.archive.format.Layout;
import io.parley.replica.internal.Definition;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The definition and status of one view as JSON, without what the caller may not see. */
final class VisibleView implements DefinitionType.Visible {
  final View view;
  private final Views views;
  private final ViewAccess access;
  private final Supplier<List<Warning>> ofChange;

  /**
   * @param ofChange gives the warnings of the request that has just defined the view
   */
  VisibleView(View view, Views views, ViewAccess access, Supplier<List<Warning>> ofChange) {
    this.view = view;
    this.views = views;
    this.access = access;
    this.ofChange = ofChange;
  }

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
      return Json.PROVIDER
          .createObjectBuilder(view.definition().json())
          .add("streams", Json.strings(access.readablePatterns(view)))
          .build();
    }
    try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(stored().json()))) {
      return reader.readObject();
    }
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

  private void addEarlier(JsonObjectBuilder json) {
    if (!view.definition().earlier().isEmpty()) {
      json.add(
          "earlier",
          Json.array(
              view.definition().earlier(),
              one ->
                  Json.object()
                      .add("until", one.until())
                      .add(
                          "definition",
                          Json.PROVIDER
                              .createObjectBuilder(one.definition().json())
                              .add("streams", Json.strings(access.readablePatterns(view))))));
    }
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
      addEarlier(json);
      json.addAll(new StoredFormulas(views, view.name()).status(view.definition()));
      json.addAll(ViewWarnings.json(views, view, counts, ofChange.get()));
    }
    String problem = status.problem();
    return problem == null
        ? json
        : json.add("problem", Layout.hidingStreams(problem, access.rights()::matchesStream));
  }
}
