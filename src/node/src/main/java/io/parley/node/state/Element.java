package io.parley.node.state;

import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import java.util.List;

/**
 * A member of a set or an entry of a map, as a node has it at one moment.
 *
 * @param values the latest first; none if the element is absent
 */
public record Element(List<ElementCell> values) {
  public static Element of(List<ElementCell> cells, long now) {
    return new Element(Elements.values(cells, now));
  }

  public boolean isAbsent() {
    return values.isEmpty();
  }

  public ElementCell latest() {
    return values.get(0);
  }

  /** Names all its values. Nodes that have the same values give the same text. */
  public String version() {
    return ElementVersion.text(values);
  }
}
