package io.parley.app.view;

import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.Names;
import io.parley.app.view.formula.Type;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.json.Pointer;
import io.parley.text.internal.Spelling;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The formulas of a definition. A name in them means a computed value if there is one, and
 * otherwise a member of the payload. In a computed value's own formula, its name means the member.
 *
 * @param computed a {@link Pointer#root} is a position in this list
 * @param filter null: every entry passes
 */
public record Formulas(List<Computed> computed, @Nullable Formula filter) {
  /** A value that a formula gives for each entry. */
  public record Computed(String name, Formula formula) {}

  /**
   * Parses the members {@code computed} and {@code filter} of a definition, and refuses cycles.
   *
   * @param texts the formula of each computed value
   */
  static Formulas parse(Map<String, @Nullable Object> texts, @Nullable Object filter) {
    List<String> names = List.copyOf(texts.keySet());
    List<Computed> computed = new ArrayList<>();
    for (String name : names) {
      String field = "computed." + name;
      computed.add(
          new Computed(
              name, Formula.parse(field, text(field, texts.get(name)), meanings(names, name))));
    }
    Formulas formulas =
        new Formulas(
            List.copyOf(computed),
            filter == null
                ? null
                : Formula.parseCondition("filter", text("filter", filter), meanings(names, null)));
    for (int i = 0; i < names.size(); i++) {
      if (formulas.needs(computed.get(i).formula().paths()).get(i)) {
        throw new InvalidInputException(
            "computed.%s: it needs another computed value that needs it in turn. Rename one of them"
                .formatted(names.get(i)));
      }
    }
    return formulas;
  }

  private static String text(String field, @Nullable Object value) {
    if (value instanceof String text) {
      return text;
    }
    throw DefinitionJson.wrong(field, value, "a formula in a string");
  }

  private static Names meanings(List<String> names, @Nullable String own) {
    return written -> {
      List<String> tokens = written.tokens();
      int index = tokens.get(0).equals(own) ? -1 : names.indexOf(tokens.get(0));
      return new Names.Meaning(
          index < 0
              ? written
              : new Pointer(written.text(), index, tokens.subList(1, tokens.size())),
          Type.ANY);
    };
  }

  /** What decides the value at a path, in a form that can be compared. */
  public Map<String, String> sourceOf(@Nullable Pointer path) {
    Map<String, String> texts = new TreeMap<>();
    if (path != null) {
      texts.put("", path.text());
      needs(List.of(path)).stream()
          .mapToObj(computed::get)
          .forEach(one -> texts.put(one.name(), one.formula().text()));
    }
    return texts;
  }

  /** The members of a payload from which the value at a path comes, directly or by formulas. */
  public List<List<String>> inputsOf(@Nullable Pointer path) {
    return Stream.ofNullable(path)
        .flatMap(
            one ->
                Stream.concat(
                    Stream.of(one),
                    needs(List.of(one)).stream()
                        .boxed()
                        .flatMap(index -> computed.get(index).formula().paths().stream())))
        .filter(one -> one.root() == Pointer.PAYLOAD)
        .map(Pointer::tokens)
        .toList();
  }

  /** The positions of the computed values that some paths read, directly or not. */
  BitSet needs(List<Pointer> paths) {
    BitSet found = new BitSet();
    for (Deque<Pointer> open = new ArrayDeque<>(paths); !open.isEmpty(); ) {
      int root = open.remove().root();
      if (root != Pointer.PAYLOAD && !found.get(root)) {
        found.set(root);
        open.addAll(computed.get(root).formula().paths());
      }
    }
    return found;
  }

  /** Reads a path of the definition, which is a JSON Pointer or the name of a computed value. */
  Pointer pointer(String field, @Nullable Object value) {
    List<String> names = computed.stream().map(Computed::name).toList();
    if (!(value instanceof String text)) {
      throw DefinitionJson.wrong(field, value, "a JSON Pointer such as /data/amount");
    }
    if (names.contains(text)) {
      return new Pointer(text, names.indexOf(text), List.of());
    }
    String others =
        Spelling.nearest(text, names)
            .map(name -> "; did you mean \"" + name + "\"?")
            .orElse(". A formula goes into \"computed\", and its name here");
    return Pointer.parse(text)
        .orElseThrow(
            () ->
                DefinitionJson.wrong(
                    field,
                    value,
                    "a JSON Pointer such as /data/amount, or the name of a computed value"
                        + others));
  }

  boolean isEmpty() {
    return computed.isEmpty() && filter == null;
  }

  /** Each formula by its place in the definition. */
  Map<String, Formula> byPlace() {
    Map<String, Formula> all = new LinkedHashMap<>();
    computed.forEach(one -> all.put("computed." + one.name(), one.formula()));
    if (filter != null) {
      all.put("filter", filter);
    }
    return all;
  }

  public List<ZoneId> zones() {
    return byPlace().values().stream()
        .flatMap(one -> one.traits().zones().stream())
        .distinct()
        .toList();
  }

  /** Whether they use what only the {@link ViewDefinition#CANONICAL_RULES} know. */
  public boolean needCanonicalRules() {
    return !zones().isEmpty()
        || byPlace().values().stream().anyMatch(one -> one.traits().extracts("second"));
  }
}
