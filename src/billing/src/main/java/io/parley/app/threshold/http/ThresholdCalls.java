package io.parley.app.threshold.http;

import io.parley.access.Scope;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.TextBody;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.app.threshold.service.Threshold;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.threshold.service.Usage;
import io.parley.app.view.Period;
import io.parley.app.view.ViewRights;
import io.parley.app.view.http.OmissionsJson;
import io.parley.app.view.http.ViewType;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.View;
import io.parley.node.state.DefinitionService;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes of one view's thresholds for one caller, on a server or in the in-memory cluster. */
public final class ThresholdCalls {
  private final Thresholds thresholds;
  private final ViewType views;
  private final EntryFilter rights;
  private final String viewName;

  /**
   * @param rights selects the streams that the caller may read
   */
  public ThresholdCalls(Thresholds thresholds, EntryFilter rights, String viewName) {
    this.thresholds = thresholds;
    this.views = new ViewType(thresholds.parts.views(), thresholds.parts.statements(), rights);
    this.rights = rights;
    this.viewName = viewName;
  }

  /**
   * A page of the thresholds, by name.
   *
   * @param key lists only the thresholds that apply to this key; null for all
   */
  public JsonObjectBuilder list(
      @Nullable String key, @Nullable String limit, @Nullable String after) {
    EntryAttributes.check("key", key);
    int max = Paging.limit(limit);
    View view = covered(views.get(viewName));
    List<Threshold> found =
        thresholds.of(viewName).stream()
            .filter(one -> after == null || one.name().compareTo(after) > 0)
            .filter(one -> key == null || one.key() == null || key.equals(one.key()))
            .toList();
    Function<Threshold, Optional<String>> erasingSites = thresholds.erasingSites();
    List<Threshold> items = found.stream().limit(max).toList();
    JsonObjectBuilder page =
        Json.object()
            .add("items", Json.array(items, one -> json(one, view, erasingSites)))
            .add("more", found.size() > max);
    return found.size() > max ? page.add("next", items.getLast().name()) : page;
  }

  public JsonObjectBuilder one(String name) {
    View view = covered(views.get(viewName));
    return thresholds.of(viewName).stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .map(one -> json(one, view, thresholds.erasingSites()))
        .orElseThrow(() -> DefinitionService.unknown("threshold", name));
  }

  /**
   * The write that sets a threshold. Respond with {@link #one} afterwards: the write's own result
   * may be stored beyond an erasure, and so has no key.
   */
  public DataWrite<?> put(String name, byte[] body) {
    return new DataWrite<>(
        thresholds.putting(views.get(viewName), name, TextBody.text(body)),
        stored -> Json.object().add("created", stored.created()),
        List.of("define", "threshold", viewName, name, body));
  }

  public DataWrite<?> delete(String name) {
    return new DataWrite<>(
        thresholds.deleting(viewName, name),
        deleted -> Json.object(),
        List.of("undefine", "threshold", viewName, name));
  }

  /**
   * A key's totals beside its thresholds. It waits for the view.
   *
   * @param scope null unless the caller has come with a link, whose views the guard has checked
   */
  public JsonObjectBuilder usage(
      @Nullable String key,
      @Nullable String period,
      @Nullable String partial,
      @Nullable Scope scope) {
    boolean accepted = QueryFlag.of("partial", partial);
    EntryAttributes.check("key", key);
    View view = views.get(viewName);
    List<String> keys = scope == null ? keysOfUser(view, key) : keysOfLink(view, key, scope);
    if (!view.hasPeriods()) {
      return Json.object().add("items", Json.array());
    }
    Period asked =
        period == null ? thresholds.presentPeriod(view) : view.definition().periodNamed(period);
    ViewType type = views.within(scope);
    Slice slice = type.slice(view, Map.of());
    List<Usage> usage =
        type.caughtUp(() -> thresholds.usage(view, asked, keys, slice)).stream()
            .filter(one -> slice.columns().has(one.threshold().value()))
            .toList();
    usage.forEach(one -> OmissionsJson.require(one.omissions(), accepted, viewName));
    return Json.object()
        .add("period", asked.name())
        .add("items", Json.array(usage, ThresholdCalls::json));
  }

  private List<String> keysOfUser(View view, @Nullable String key) {
    covered(view);
    if (key == null) {
      throw RequestException.invalid("key: got none, want the key whose usage to show");
    }
    return List.of(key);
  }

  private List<String> keysOfLink(View view, @Nullable String key, Scope scope) {
    Slice slice = views.within(scope).slice(view, Map.of("key", Stream.ofNullable(key).toList()));
    // A threshold is about a key's total over all sites, which a link that is limited to
    // some sites must not reveal.
    if (!scope.sites().isEmpty()) {
      return List.of();
    }
    return key == null ? List.copyOf(slice.keys()) : List.of(key);
  }

  /** Returns the view, unless the caller may not read all its streams. */
  private View covered(View view) {
    if (!ViewRights.covers(rights, view.definition())) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "The thresholds of view \"%s\" need the right to read all its streams. Ask an administrator for it."
              .formatted(viewName));
    }
    return view;
  }

  private static JsonObjectBuilder json(
      Threshold threshold, View view, Function<Threshold, Optional<String>> erasingSites) {
    JsonObjectBuilder json = threshold.json().add("defined", Times.rfc3339(threshold.defined()));
    threshold.problem(view.definition()).ifPresent(problem -> json.add("problem", problem));
    // If keys come from the payload, a key that is written as a JSON number may be read as another
    // text. The response shows that text.
    Optional.ofNullable(threshold.key())
        .filter(key -> view.definition().key() != null)
        .flatMap(view.definition()::numberReadAs)
        .ifPresent(text -> json.add("numberReadAs", text));
    erasingSites.apply(threshold).ifPresent(site -> json.add("keyErasedAt", site));
    return json;
  }

  private static JsonObjectBuilder json(Usage usage) {
    JsonObjectBuilder json =
        usage
            .threshold()
            .json()
            .add("key", usage.key())
            .add("total", usage.total())
            .add("crossed", usage.isCrossed());
    return usage.omissions().isEmpty() ? json : json.add("partial", true);
  }
}
