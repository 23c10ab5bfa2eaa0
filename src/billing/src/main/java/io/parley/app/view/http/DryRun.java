package io.parley.app.view.http;

import io.parley.api.http.Paging;
import io.parley.api.http.TextBody;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.view.EntryReader;
import io.parley.app.view.FormulaWarnings;
import io.parley.app.view.Reading;
import io.parley.app.view.Rejections;
import io.parley.app.view.Texts;
import io.parley.app.view.Trial;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.query.Columns;
import io.parley.app.view.service.Views;
import io.parley.json.JsonTree;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.GroupCell;
import io.parley.replica.internal.stream.Corrections;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shows what a definition makes of the latest entries, on a server or in the in-memory cluster. */
public final class DryRun {
  private static final int DEFAULT_LIMIT = 20;

  /**
   * The least number of entries on which the warnings are based, however few are shown. A smaller
   * sample would often lack a rare member, and report its path as wrong.
   */
  private static final int SAMPLE = 500;

  private static final Pattern NEGATION = Pattern.compile("(?i)<>|!=|\\bnot\\b");

  /** Reads the end of the log. */
  @FunctionalInterface
  public interface Latest {
    /** At most {@code max} selected entries, newest first, with the bodies that still exist. */
    List<Entry> read(EntryFilter filter, int max);
  }

  private DryRun() {}

  /** The JSON of the response. Only administrators ask, and they may read every stream. */
  public static byte[] of(
      ViewType views, String name, byte[] body, @Nullable String limit, Latest latest) {
    GroupCell.requireName(Views.KIND, name);
    int max = Paging.limit(limit, DEFAULT_LIMIT, Paging.MAX);
    Redefinition change = views.change(name, TextBody.text(body));
    ViewDefinition view = views.caughtUp(change::next);
    List<String> dropped = change.dropped(view);
    EntryReader reader = new EntryReader(view);
    List<Entry> sample = sample(view, latest, max);
    List<Warning> warnings = new ArrayList<>(Trial.warnings(view, sample));
    if (view.rules() == ViewDefinition.STRICT_RULES && !warnings.isEmpty()) {
      warnings.add(
          new Warning(
              "strict-rules",
              "rules: this view keeps rules 1, which read no JSON in texts, no * and no NULL. Add \"rules\":4 to change that, from an open period on if the view has statements"));
    }
    warnings.addAll(FormulaWarnings.of(view));
    change.otherLosses(view).forEach(loss -> warnings.add(Redefinition.warningOf(loss)));
    JsonObjectBuilder notes = WarningJson.add(Json.object(), warnings);
    if (!dropped.isEmpty()) {
      notes
          .add("dropped", Json.strings(dropped))
          .add(
              "droppedCodes",
              Json.strings(Collections.nCopies(dropped.size(), VisibleView.DROPPED)));
    }
    return Paging.bytes(
        sample.subList(0, Math.min(max, sample.size())), entry -> item(view, reader, entry), notes);
  }

  /**
   * Warns if a filter such as {@code a <> 'x'} also skips recent entries that have no {@code a},
   * which is rarely meant. A change gets this warning even without a dry run. It may block.
   */
  static List<Warning> ofAbsentValues(ViewDefinition view, Latest latest) {
    Formula filter = view.formulas().filter();
    if (filter == null || !NEGATION.matcher(filter.text()).find()) {
      return List.of();
    }
    try {
      return Trial.warnings(view, sample(view, latest, 0)).stream()
          .filter(one -> one.code().equals(Trial.SKIPS_ABSENT))
          .toList();
    } catch (RuntimeException e) {
      // A view must be definable while the archive is down.
      return List.of(
          new Warning(
              "filter-not-tried",
              "filter: the latest entries cannot be read now, so it is unknown whether it skips some because a value is absent. Try a dry run later"));
    }
  }

  /** The latest entries without corrections. It asks for {@code least} of them, or for more. */
  private static List<Entry> sample(ViewDefinition view, Latest latest, int least) {
    return latest.read(view.filter(), Math.max(least, SAMPLE)).stream()
        .filter(entry -> !Corrections.isCorrection(entry.mediaType(), entry.attributes().writer()))
        .toList();
  }

  private static byte[] item(ViewDefinition view, EntryReader reader, Entry entry) {
    Reading reading = entry.hasBody() ? reader.read(entry).orElse(null) : null;
    JsonObjectBuilder json = Json.object();
    if (reading == null) {
      json.add("outcome", "skipped");
    } else if (reading.rejection() != null) {
      json.add("outcome", "rejected").add("reason", Rejections.plain(reading.rejection()));
    } else {
      json.add("outcome", "counted").addAll(ViewJson.reading(view, Columns.ALL, reading));
    }
    if (entry.hasBody() && !view.formulas().computed().isEmpty()) {
      addComputed(json, reader.preview(entry));
    }
    return ViewJson.item(entry, json);
  }

  private static void addComputed(JsonObjectBuilder json, Map<String, EntryReader.Preview> all) {
    JsonObjectBuilder computed = Json.object();
    JsonObjectBuilder errors = Json.object();
    all.forEach(
        (name, one) -> {
          computed.add(
              name,
              one.value() instanceof List<?> items
                  ? Json.strings(
                          items.stream()
                              .filter(Objects::nonNull)
                              .limit(ViewLimits.ELEMENTS)
                              .map(DryRun::shown)
                              .toList())
                      .build()
                  : ViewJson.text(one.value() == null ? null : shown(one.value())));
          if (one.error() != null) {
            errors.add(name, one.error());
          }
        });
    JsonObject failed = errors.build();
    if (!all.isEmpty()) {
      json.add("computed", computed);
    }
    if (!failed.isEmpty()) {
      json.add("errors", failed);
    }
  }

  private static String shown(Object value) {
    return JsonTree.isScalar(value) ? Texts.shortened(value.toString()) : JsonTree.shown(value);
  }
}
