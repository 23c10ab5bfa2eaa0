package io.parley.client.internal.claim;

import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import java.time.Duration;
import java.util.List;

/** Builds the batch lines and the path of one member or key that a {@link Claim} uses. */
record Element(ElementLines lines, String key) {
  /**
   * An element for a claim's own use. It is in the set that has the name of the claimed map, or the
   * other way round. So the caller has the right to it, and no reader of the claimed collection
   * sees it.
   */
  Element beside(String name) {
    ElementLines.Type other = isMember() ? ElementLines.Type.MAP : ElementLines.Type.SET;
    return new Element(new ElementLines(lines.nodes(), other, lines.name(), ""), name);
  }

  private boolean isMember() {
    return lines.type() == ElementLines.Type.SET;
  }

  /** The condition that it has exactly the values with these stamps, in a read's order. */
  static String having(List<String> stamps) {
    return stamps.isEmpty()
        ? ElementLines.IF_ABSENT
        : ElementLines.ifUnchanged(String.join("+", stamps));
  }

  String writing(String fields) {
    return lines.writing(key, fields);
  }

  /** Writes it without content, for a limited time. */
  String leasing(Duration time, String condition) {
    return lines
        .expiring(time.toString())
        .writing(key, (isMember() ? "" : ",\"text\":\"\"") + condition);
  }

  String removing(String fields) {
    return lines.removing(key, fields);
  }

  String path() {
    return (isMember() ? "sets/%s/members/%s" : "maps/%s/entries/%s/values")
        .formatted(Nodes.segment(lines.name()), Nodes.segment(key));
  }
}
