package io.parley.app.view;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A definition that applied to some of a view's periods until a change took its place. A new price
 * that only ends the one before it drops nothing, and neither does an added field or value.
 *
 * @param terms what decided its figures, by the place in the definition
 * @param time of the definition that took its place; 0 while the view is deleted
 */
public record DroppedVersion(PeriodRange periods, Map<String, String> terms, long time) {
  private static final String NONE = "none";
  private static final List<String> SINGLE = List.of("where", "filter", "key");
  private static final List<String> NAMED = List.of("computed", "fields", "values");

  /** The members of a definition that its {@link #terms} have. */
  public static final List<String> MEMBERS =
      Stream.of(List.of("rules"), SINGLE, NAMED).flatMap(List::stream).toList();

  /**
   * What a change drops.
   *
   * @param next null for a deletion
   */
  public static List<DroppedVersion> between(
      ViewDefinition before, @Nullable ViewDefinition next, long time) {
    if (before.earlier().isEmpty()) {
      return List.of();
    }
    int known = before.earlier().size();
    String from =
        next != null && next.earlier().size() > known ? next.earlier().get(known).until() : "";
    return since(from, before, next, time);
  }

  /** What a concurrent change had from its own first period on, and the kept definition lacks. */
  public static List<DroppedVersion> lost(ViewDefinition lost, ViewDefinition kept, long time) {
    String from =
        lost.earlier().stream()
            .dropWhile(kept.earlier()::contains)
            .map(Versions.Earlier::until)
            .min(Comparator.naturalOrder())
            .orElse("");
    return since(from, lost, kept, time);
  }

  private static List<DroppedVersion> since(
      String from, ViewDefinition before, @Nullable ViewDefinition next, long time) {
    return Versions.byRange(before).entrySet().stream()
        .filter(one -> one.getKey().from().compareTo(from) >= 0)
        .map(one -> new DroppedVersion(one.getKey(), termsOf(one.getValue()), time))
        .filter(one -> next == null || one.warning(next).isPresent())
        .toList();
  }

  /**
   * Lets each version of a deleted view begin where it did. The statements show only the first
   * period that it has closed, and an open one before that would get the price before it.
   *
   * @param billed the view as its statements show it
   * @param dropped the view's dropped versions
   */
  public static ViewDefinition withFirstPeriods(
      ViewDefinition billed, List<DroppedVersion> dropped) {
    List<Versions.Earlier> earlier = new ArrayList<>();
    for (Versions.Earlier one : billed.earlier()) {
      Map<String, String> next = termsOf(Versions.get(billed, earlier.size() + 1));
      String first =
          dropped.stream()
              .filter(its -> its.time == 0 && its.terms.equals(next))
              .map(DroppedVersion::periods)
              .filter(periods -> periods.has(one.until()) && !periods.from().isEmpty())
              .map(PeriodRange::from)
              .findFirst()
              .orElse(one.until());
      earlier.add(new Versions.Earlier(first, one.definition()));
    }
    return billed.withEarlier(List.copyOf(earlier));
  }

  private static Map<String, String> termsOf(ViewDefinition view) {
    JsonObject json = view.json();
    Map<String, String> terms = new TreeMap<>(Map.of("rules", Integer.toString(view.rules())));
    for (String member : SINGLE) {
      terms.put(member, Objects.toString(json.get(member), NONE));
    }
    for (String member : NAMED) {
      json.getOrDefault(member, JsonValue.EMPTY_JSON_OBJECT)
          .asJsonObject()
          .forEach((name, value) -> terms.put(member + "." + name, value.toString()));
    }
    terms.replaceAll((place, text) -> Texts.shortened(text));
    return terms;
  }

  /** Says how a view differs from it in its periods; empty if the view has these terms again. */
  public Optional<String> warning(ViewDefinition view) {
    Set<String> changes = new TreeSet<>();
    for (Map.Entry<PeriodRange, ViewDefinition> version : Versions.byRange(view).entrySet()) {
      if (version.getKey().overlaps(periods)) {
        Map<String, String> present = termsOf(version.getValue());
        terms.forEach(
            (place, text) -> {
              String now = present.getOrDefault(place, NONE);
              if (!now.equals(text)) {
                changes.add("%s changes from %s to %s".formatted(place, text, now));
              }
            });
      }
    }
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the definition for %s is dropped: %s".formatted(periods, String.join("; ", changes)));
  }
}
