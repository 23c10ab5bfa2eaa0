package io.parley.app.view.query;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values and fields of a view that a caller may see. A query treats any other like a name that
 * the view lacks, because a filter or an order would reveal it too.
 *
 * @param names null for all
 */
public record Columns(@Nullable Set<String> names) {
  public static final Columns ALL = new Columns(null);

  public boolean has(String name) {
    return names == null || names.contains(name);
  }

  /** Whether it hides nothing of this definition. */
  public boolean cover(ViewDefinition view) {
    return fields(view).size() == view.fields().size()
        && values(view).size() == view.values().size();
  }

  /** Ends the error about an unknown name. It is the same whether or not the view has that name. */
  String advice() {
    return names == null
        ? ""
        : ". A link shows only the values and fields that its issuer has named";
  }

  public List<ViewDefinition.Field> fields(ViewDefinition view) {
    return view.fields().stream().filter(field -> has(field.name())).toList();
  }

  public List<Measure> values(ViewDefinition view) {
    return ofValues(view, view.values());
  }

  /** The visible part of a list that has an element for each of the view's values. */
  public <T extends @Nullable Object> List<T> ofValues(ViewDefinition view, List<T> all) {
    return valuePositions(view).stream().map(all::get).toList();
  }

  public List<Integer> valuePositions(ViewDefinition view) {
    return IntStream.range(0, view.values().size())
        .filter(i -> has(view.values().get(i).name()))
        .boxed()
        .toList();
  }

  public List<Integer> fieldPositions(ViewDefinition view) {
    return fields(view).stream().map(field -> view.fieldIndex(field.name())).toList();
  }
}
