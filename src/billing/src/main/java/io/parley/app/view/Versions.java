package io.parley.app.view;

import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The definitions that a view has had. A change applies from a named period on, unless a statement
 * of that period was made without knowing of it. All versions agree on each entry's period, and a
 * later one only adds fields and values at the end, so one index serves them all.
 */
public final class Versions {
  /** The member of a stored definition that holds its earlier versions. */
  static final String MEMBER = "versions";

  /**
   * A definition that was changed.
   *
   * @param until the first period of the next version
   */
  public record Earlier(String until, ViewDefinition definition) {}

  private Versions() {}

  /** The version at a position, from the oldest. The last is the view's present definition. */
  static ViewDefinition get(ViewDefinition view, int index) {
    return index < view.earlier().size()
        ? view.earlier().get(index).definition()
        : view.withEarlier(List.of());
  }

  /** The position of the version that applies to a period. */
  static int indexAt(ViewDefinition view, String period) {
    // The names of periods sort in the order of time. The search begins at the newest
    // version, because a later change may begin at an earlier period, and then overrides
    // those before it.
    int index = view.earlier().size();
    while (index > 0 && period.compareTo(view.earlier().get(index - 1).until()) < 0) {
      index--;
    }
    return view.closed().versions().getOrDefault(period, index);
  }

  /** The definitions that still apply to some periods, in the order of those periods. */
  public static Map<PeriodRange, ViewDefinition> byRange(ViewDefinition view) {
    // The version can change only where one ends, or on either side of a closed period that keeps
    // its own. The name "" stands for the open start and end.
    SortedSet<String> bounds = new TreeSet<>();
    view.earlier().forEach(one -> bounds.add(one.until()));
    for (String kept : view.closed().versions().keySet()) {
      bounds.add(kept);
      bounds.add(view.periodAt(view.periodNamed(kept).end()).name());
    }
    Map<PeriodRange, ViewDefinition> ranges = new LinkedHashMap<>();
    String from = "";
    for (String bound : bounds) {
      if (indexAt(view, bound) != indexAt(view, from)) {
        ranges.put(new PeriodRange(from, bound), get(view, indexAt(view, from)));
        from = bound;
      }
    }
    ranges.put(new PeriodRange(from, ""), get(view, indexAt(view, from)));
    return ranges;
  }

  /** The position of the latest version with the meaning of a definition, or -1. */
  public static int indexOf(ViewDefinition view, ViewDefinition definition) {
    int index = view.earlier().size();
    while (index >= 0 && !get(view, index).hasMeaningOf(definition)) {
      index--;
    }
    return index;
  }

  /**
   * The same view, in which a closed period has the definition of its statement, if the view has
   * ever had that.
   */
  public static ViewDefinition keeping(ViewDefinition view, Period period, ViewDefinition signed) {
    if (view.earlier().isEmpty() || isEqual(view.at(period), signed)) {
      return view;
    }
    int index = indexOf(view, signed);
    return index < 0 ? view : view.with(view.closed().keeping(period.name(), index));
  }

  /** As {@link ViewDefinition#hasMeaningOf}, but first tries a comparison that needs no JSON. */
  private static boolean isEqual(ViewDefinition one, ViewDefinition other) {
    return one.withoutGrace().with(other.closed()).equals(other) || one.hasMeaningOf(other);
  }

  /**
   * Changes a view from a period on.
   *
   * @throws InvalidInputException if the next definition cannot follow the present one
   */
  public static ViewDefinition changed(ViewDefinition present, ViewDefinition next, String from) {
    Window unit = present.period();
    if (unit == null) {
      throw DefinitionJson.wrong("from", from, "it only for a view that has a period");
    }
    Period.parse("from", from, unit, present.calendar());
    requireSamePeriods(present, next);
    List<Earlier> earlier = new ArrayList<>(present.earlier());
    // If the present definition says the same and already applies from that period on, no version
    // is added, so that repeating a request changes nothing.
    if (present.hasMeaningOf(next)
        && (earlier.isEmpty() || earlier.get(earlier.size() - 1).until().compareTo(from) <= 0)) {
      return present.withGrace(next.grace());
    }
    earlier.add(
        new Earlier(from, present.withEarlier(List.of()).withoutGrace().with(ClosedBounds.NONE)));
    return ordered(present, next).withEarlier(List.copyOf(earlier));
  }

  /**
   * Whether both give each entry the same period, and the next only adds fields and values at the
   * end.
   */
  static boolean canFollow(ViewDefinition present, ViewDefinition next) {
    try {
      requireSamePeriods(present, next);
      return present.streams().equals(next.streams()) && ordered(present, next).equals(next);
    } catch (InvalidInputException e) {
      return false;
    }
  }

  private static ViewDefinition ordered(ViewDefinition present, ViewDefinition next) {
    return next.ordered(
        extended("fields", present.fields(), next.fields(), ViewDefinition.Field::name),
        extended(
            "values",
            present.values(),
            next.values(),
            value -> value.name() + " as " + value.kind().label()));
  }

  private static void requireSamePeriods(ViewDefinition present, ViewDefinition next) {
    requireSame("streams", Set.copyOf(present.streams()), Set.copyOf(next.streams()));
    requireSame(
        "time", present.formulas().sourceOf(present.time()), next.formulas().sourceOf(next.time()));
    if (TimeRules.mayMoveEntries(present)) {
      requireSame(
          "rules",
          present.rules() >= ViewDefinition.TIME_RULES,
          next.rules() >= ViewDefinition.TIME_RULES);
    }
    requireSame("zone", present.zone(), next.zone());
    requireSame("period", present.period(), next.period());
    requireSame("periodStart", present.calendar(), next.calendar());
    requireSame("since", present.since(), next.since());
  }

  private static void requireSame(String member, @Nullable Object present, @Nullable Object next) {
    if (!Objects.equals(present, next)) {
      throw new InvalidInputException(
          "%s: it cannot change from a period on, because it decides which period an entry belongs to. Keep it, or define a view under another name with \"since\""
              .formatted(member));
    }
  }

  /**
   * Orders the next definition's fields or values so that the present ones keep their positions,
   * and new ones follow. It refuses a definition that lacks a present one.
   */
  private static <T> List<T> extended(
      String member, List<T> present, List<T> next, Function<T, String> name) {
    Map<String, T> rest = new LinkedHashMap<>();
    next.forEach(one -> rest.put(name.apply(one), one));
    List<T> all = new ArrayList<>();
    for (T one : present) {
      T same = rest.remove(name.apply(one));
      if (same == null) {
        throw new InvalidInputException(
            "%s: it lacks %s, which earlier periods have. Keep it; its path may change"
                .formatted(member, name.apply(one)));
      }
      all.add(same);
    }
    all.addAll(rest.values());
    return List.copyOf(all);
  }
}
