package io.parley.access;

import io.parley.crdt.InvalidInputException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The names of the values and fields that a view has, or that the issuer of a link asks for. */
@NullMarked
public record LinkColumns(List<String> values, List<String> fields) {
  /**
   * The names that a link with this request shows of each view. The link keeps them, so that what a
   * view gains later stays hidden.
   */
  public Map<String, Set<String>> choose(Disclosure shows, Map<String, LinkColumns> views) {
    boolean all = shows == Disclosure.EVERYTHING;
    if (all && !(values.isEmpty() && fields.isEmpty())) {
      throw new InvalidInputException(
          "shows: got everything, whose payloads and formulas would reveal the other values and fields. Want totals or fields, or no list of values and fields");
    }
    requireKnown("values", LinkColumns::values, views);
    requireKnown("fields", LinkColumns::fields, views);
    Map<String, Set<String>> chosen = new LinkedHashMap<>();
    views.forEach((name, view) -> chosen.put(name, (all ? view : within(name, view)).names()));
    return chosen;
  }

  private void requireKnown(
      String member, Function<LinkColumns, List<String>> names, Map<String, LinkColumns> views) {
    List<String> known = views.values().stream().map(names).flatMap(List::stream).toList();
    for (String name : names.apply(this)) {
      if (!known.contains(name)) {
        throw new InvalidInputException(
            "%s: got \"%.100s\", want one of %s".formatted(member, name, known));
      }
    }
  }

  private LinkColumns within(String name, LinkColumns view) {
    List<String> shown =
        values.isEmpty()
            ? List.of(view.values.getFirst())
            : values.stream().filter(view.values::contains).toList();
    if (shown.isEmpty()) {
      throw new InvalidInputException(
          "values: got none of view %s, want one of %s".formatted(name, view.values));
    }
    return new LinkColumns(shown, fields.stream().filter(view.fields::contains).toList());
  }

  /** No field of a view has the name of a value, so one set can hold both. */
  private Set<String> names() {
    return Stream.concat(values.stream(), fields.stream()).collect(Collectors.toUnmodifiableSet());
  }
}
