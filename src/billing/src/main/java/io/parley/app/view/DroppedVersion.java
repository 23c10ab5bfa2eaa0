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
 * A version of a view's definition that a change has overwritten, such as a price that had been set
 * for some periods. It is kept in order to warn that those periods are billed differently. A new
 * price that only ends the one before it drops nothing, and neither does an added field or value.
 *
 * @param terms the members that decided its figures, as texts by their place, such as {@code
 *     values.amount}
 * @param time the time of the definition that took its place; 0 while the view is deleted
 */
public record DroppedVersion(PeriodRange periods, Map<String, String> terms, long time) {
  private static final String NONE = "none";
  private static final List<String> SINGLE = List.of("where", "filter", "key");
  private static final List<String> NAMED = List.of("computed", "fields", "values");

  /** The members of a definition that its {@link #terms} have. */
  public static final List<String> MEMBERS =
      Stream.of(List.of("rules"), SINGLE, NAMED).flatMap(List::stream).toList();

  /**
   * The versions that a change from one definition to the next drops.
   *
   * @param next null for a deletion
   */
  public static List<DroppedVersion> between(
      ViewDefinition before, @Nullable ViewDefinition next, long time) {
    if (before.earlier().isEmpty()) {
      return List.of();
    }
    // A change from a period on appends one earlier version, whose "until" is that period. Any
    // other change replaces all periods, for which "" stands.
    int known = before.earlier().size();
    String from =
        next != null && next.earlier().size() > known ? next.earlier().get(known).until() : "";
    return since(from, before, next, time);
  }

  /** The versions that the loser of two concurrent changes had set, and that the winner lacks. */
  public static List<DroppedVersion> lost(ViewDefinition lost, ViewDefinition kept, long time) {
    // The earlier versions that both have are their common history. The loser's own changes begin
    // at the first period that any of its remaining versions names.
    String from =
        lost.earlier().stream()
            .dropWhile(kept.earlier()::contains)
            .map(Versions.Earlier::until)
            .min(Comparator.naturalOrder())
            .orElse("");
    return since(from, lost, kept, time);
  }

  /**
   * The versions of {@code before} that begin at {@code from} or later, and whose terms {@code
   * next} changes.
   */
  private static List<DroppedVersion> since(
      String from, ViewDefinition before, @Nullable ViewDefinition next, long time) {
    return Versions.byRange(before).entrySet().stream()
        .filter(one -> one.getKey().from().compareTo(from) >= 0)
        .map(one -> new DroppedVersion(one.getKey(), termsOf(one.getValue()), time))
        .filter(one -> next == null || one.warning(next).isPresent())
        .toList();
  }

  /**
   * Restores the first period of each version of a deleted view. Its statements show only the first
   * period that a version has closed, so an open period before that would get the previous price.
   *
   * @param billed the view as its statements show it
   * @param dropped the view's dropped versions
   */
  public static ViewDefinition withFirstPeriods(
      ViewDefinition billed, List<DroppedVersion> dropped) {
    List<Versions.Earlier> earlier = new ArrayList<>();
    for (Versions.Earlier one : billed.earlier()) {
      // This version ends where the following one begins. So look for the following one among
      // those that the deletion has dropped (time 0), and take the first period that it had then.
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

  /** Says how a view differs from this version in this version's periods; empty if it does not. */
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
