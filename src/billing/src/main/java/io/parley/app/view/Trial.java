package io.parley.app.view;

import io.parley.app.view.formula.Formula;
import io.parley.app.view.payload.Payload;
import io.parley.json.JsonTree;
import io.parley.json.Numeral;
import io.parley.json.Pointer;
import io.parley.json.Selection;
import io.parley.json.UnreadableException;
import io.parley.replica.Entry;
import io.parley.text.internal.Spelling;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tries a definition on a sample of entries, and warns of paths and conditions that match none of
 * them, which are likely typing errors. For one thread.
 */
public final class Trial {
  /** The code of the warning that the filter skips entries which lack a value. */
  public static final String SKIPS_ABSENT = "filter-skips-absent";

  private final ViewDefinition view;
  private final List<Entry> entries;

  /** The parsed payloads of those entries that are JSON. */
  private final List<EntryValues> payloads = new ArrayList<>();

  private final List<Warning> warnings = new ArrayList<>();

  private Trial(ViewDefinition view, List<Entry> entries) {
    this.view = view;
    this.entries = entries;
    for (Entry entry : entries) {
      try {
        payloads.add(EntryValues.of(view, entry.payload(), Selection.ALL));
      } catch (UnreadableException e) {
        // Its rejection says so, if the view needs JSON.
      }
    }
  }

  /**
   * Tries a definition on the latest entries. Each warning begins with its place in the definition.
   */
  public static List<Warning> warnings(ViewDefinition view, List<Entry> latest) {
    Trial trial = new Trial(view, latest.stream().filter(Entry::hasBody).toList());
    if (trial.entries.isEmpty()) {
      return List.of(
          new Warning(
              "streams-empty",
              "streams: they have no entries yet, so the definition could not be tried. If you expected some, check the names of the streams"));
    }
    if (!trial.payloads.isEmpty()) {
      view.paths().forEach((place, paths) -> paths.forEach(path -> trial.checkPath(place, path)));
      view.where().forEach(trial::checkCondition);
      trial.checkFilter();
    }
    trial.checkReadings();
    return List.copyOf(trial.warnings);
  }

  private String none() {
    return "none of the latest %s entries".formatted(entries.size());
  }

  private void checkPath(String place, Pointer path) {
    if (path.root() == Pointer.PAYLOAD
        && payloads.stream().noneMatch(one -> hasValue(one.payload, path.tokens()))) {
      String hint =
          repaired(path.tokens())
              .map(
                  tokens ->
                      "; did you mean %s?"
                          .formatted(
                              path.text().startsWith("/")
                                  ? Pointer.textOf(tokens)
                                  : Formula.nameOf(tokens)))
              .orElse("");
      warnings.add(
          new Warning(
              "path-without-value",
              "%s at %s: %s has a value there%s".formatted(place, path, none(), hint)));
    }
  }

  private static boolean hasValue(Payload payload, List<String> tokens) {
    Object value = payload.at(tokens);
    return !payload.isAbsent(value) && !List.of().equals(value);
  }

  /** Guesses the path that was meant, by fixing spellings and adding {@code *} for arrays. */
  private Optional<List<String>> repaired(List<String> wrong) {
    List<String> tokens = new ArrayList<>();
    for (String token : wrong) {
      if (!token.equals(Pointer.EACH)
          && !token.matches("[0-9]+")
          && !tokens.contains(Pointer.EACH)
          && payloads.stream()
              .anyMatch(one -> one.payload.decoded(one.payload.at(tokens)) instanceof List)) {
        tokens.add(Pointer.EACH);
      }
      Set<String> names = membersAt(tokens);
      tokens.add(names.contains(token) ? token : Spelling.nearest(token, names).orElse(token));
    }
    return Optional.of(tokens)
        .filter(found -> payloads.stream().anyMatch(one -> hasValue(one.payload, found)));
  }

  private Set<String> membersAt(List<String> tokens) {
    Set<String> names = new TreeSet<>();
    for (EntryValues one : payloads) {
      Object value = one.payload.at(tokens);
      for (Object item :
          value instanceof List<?> items ? items : Collections.singletonList(value)) {
        if (one.payload.decoded(item) instanceof Map<?, ?> members) {
          members.keySet().forEach(name -> names.add(String.valueOf(name)));
        }
      }
    }
    return names;
  }

  private void checkCondition(ViewDefinition.Condition condition) {
    Set<String> seen = new TreeSet<>();
    for (EntryValues one : payloads) {
      try {
        if (Conditions.isMet(condition, one)) {
          return;
        }
        if (seen.size() < 5 && Numeral.asWritten(one.at(condition.path())) instanceof String text) {
          seen.add(JsonTree.shown(text));
        }
      } catch (UnreadableException e) {
        // Its rejection says so.
      }
    }
    warnings.add(
        new Warning(
            "condition-never-met",
            "where at %s: %s meets this condition%s"
                .formatted(
                    condition.path(),
                    none(),
                    seen.isEmpty() ? "" : "; they have " + String.join(", ", seen))));
  }

  private void checkFilter() {
    Formula filter = view.formulas().filter();
    if (filter == null) {
      return;
    }
    int passed = 0;
    int unknown = 0;
    for (EntryValues one : payloads) {
      try {
        Object result = filter.evaluate(one);
        passed += result instanceof Boolean truth && truth ? 1 : 0;
        unknown += result == null && Conditions.areMet(view, one) ? 1 : 0;
      } catch (UnreadableException e) {
        // Its rejection says so.
      }
    }
    if (passed == 0) {
      warnings.add(new Warning("filter-passes-nothing", "filter: %s passes it".formatted(none())));
    }
    if (unknown > 0) {
      warnings.add(
          new Warning(
              SKIPS_ABSENT,
              "filter: it skips %s of the latest %s entries because a value is absent. To keep them, use coalesce, is null or is distinct from"
                  .formatted(unknown, entries.size())));
    }
  }

  private void checkReadings() {
    EntryReader reader = new EntryReader(view);
    List<Reading> readings =
        entries.stream().flatMap(entry -> reader.read(entry).stream()).toList();
    List<String> reasons =
        readings.stream().flatMap(one -> Stream.ofNullable(one.rejection())).toList();
    if (!reasons.isEmpty()) {
      warnings.add(
          new Warning(
              "entries-rejected",
              "entries: %s of the latest %s are rejected, the newest because %s"
                  .formatted(reasons.size(), entries.size(), Rejections.plain(reasons.get(0)))));
      warnings.addAll(TimeRules.ofRejections(view));
    }
    for (int i = 0; i < view.fields().size(); i++) {
      int field = i;
      if (readings.stream()
          .anyMatch(
              one ->
                  one.rejection() == null
                      && one.fields().get(field).stream().anyMatch(Texts::isShortened))) {
        warnings.add(
            new Warning(
                "field-shortened",
                "fields.%s: texts of more than %s characters are shortened. To search all of them, add the path to \"text\""
                    .formatted(view.fields().get(i).name(), ViewLimits.TEXT_CHARS)));
      }
    }
  }
}
