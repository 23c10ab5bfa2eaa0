package io.parley.app.view.query;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.Names;
import io.parley.app.view.formula.Scope;
import io.parley.app.view.formula.Type;
import io.parley.crdt.InvalidInputException;
import io.parley.json.JsonTree;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import io.parley.text.internal.Spelling;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The formula of a query's parameter {@code filter}, which selects entries. Each name in it is
 * resolved to a number, its {@link Pointer#root}, that stands for a field, a value, the key, the
 * stream or the site.
 *
 * @param kinds the kinds of the view's values
 * @param zone the view's time zone
 */
public record Filter(Formula formula, List<Measure.Kind> kinds, ZoneId zone) {
  /** A {@link Pointer#root} below this is a field's position, and one from here on is a value's. */
  public static final int VALUES = ViewLimits.FIELDS;

  /** The roots of the other names. */
  public static final int KEY = VALUES + ViewLimits.VALUES;

  public static final int STREAM = KEY + 1;
  public static final int SITE = KEY + 2;

  static Filter parse(ViewDefinition view, Columns shown, String text) {
    Map<String, Integer> roots = new LinkedHashMap<>();
    shown.fieldPositions(view).forEach(i -> roots.put(view.fields().get(i).name(), i));
    shown.valuePositions(view).forEach(i -> roots.put(view.values().get(i).name(), VALUES + i));
    roots.put("key", KEY);
    roots.put("stream", STREAM);
    roots.put("site", SITE);
    return new Filter(
        Formula.parseCondition("filter", text, written -> meaning(view, roots, written)),
        view.values().stream().map(Measure::kind).toList(),
        view.zone());
  }

  private static Names.Meaning meaning(
      ViewDefinition view, Map<String, Integer> roots, Pointer written) {
    String name = String.join(".", written.tokens());
    Integer root = roots.get(name);
    if (root == null) {
      String advice =
          name.equals("time")
              ? "Select times with from and to"
              : "To filter by a member of the payload, add it to the view's fields"
                  + (written.text().startsWith("\"") ? ". A text needs single quotes" : "");
      Optional<String> nearest = Spelling.nearest(name, roots.keySet());
      throw new InvalidInputException(
          "unknown name %s; %s%s"
              .formatted(
                  JsonTree.shown(name),
                  Spelling.hint(name, roots.keySet()),
                  nearest.isPresent() ? "" : ". " + advice));
    }
    Measure.Kind kind =
        root >= VALUES && root < KEY ? view.values().get(root - VALUES).kind() : null;
    if (kind == Measure.Kind.COUNT) {
      throw new InvalidInputException(
          "%s is a count, but a filter tests single entries. To test the groups, use having"
              .formatted(name));
    }
    return new Names.Meaning(
        new Pointer(written.text(), root, List.of()),
        kind != null && kind.readsNumbers() ? Type.NUMBER : Type.ANY);
  }

  /** The positions of the fields that it reads. */
  public List<Integer> fields() {
    return formula.paths().stream()
        .map(Pointer::root)
        .filter(root -> root < VALUES)
        .distinct()
        .toList();
  }

  /** Whether it reads an entry's own values, which a statement does not keep. */
  public boolean readsValues() {
    return formula.paths().stream().anyMatch(path -> path.root() >= VALUES && path.root() < KEY);
  }

  /** What a formula gets for the texts of a field or a value. */
  public static @Nullable Object valueOf(List<String> texts) {
    return texts.size() > 1 ? texts : texts.isEmpty() ? null : texts.get(0);
  }

  /**
   * Tests an entry, or a group of them. Call it only for those that the caller may read, because an
   * error shows a value.
   *
   * @param values may be empty unless it {@link #readsValues}
   */
  public boolean passes(Label label, List<List<String>> values) {
    Scope scope =
        name ->
            switch (name.root()) {
              case KEY -> label.key();
              case STREAM -> label.stream();
              case SITE -> label.site();
              default ->
                  name.root() < VALUES
                      ? valueOf(label.fields().get(name.root()))
                      : measured(name.root() - VALUES, values);
            };
    try {
      for (Formula part : formula.conjuncts()) {
        if (!part.holds(scope.in(zone))) {
          return false;
        }
      }
      return true;
    } catch (UnreadableException e) {
      throw failure(String.valueOf(e.getMessage()));
    }
  }

  private @Nullable Object measured(int index, List<List<String>> values) {
    Object value = valueOf(values.get(index));
    return value instanceof String text && kinds.get(index).readsNumbers()
        ? new BigDecimal(text)
        : value;
  }

  /** The error of a query whose filter cannot be evaluated for an entry. */
  public static InvalidInputException failure(String reason) {
    return new InvalidInputException(
        "filter: it fails for an entry: %s. Leave such entries out with an earlier condition"
            .formatted(reason));
  }
}
