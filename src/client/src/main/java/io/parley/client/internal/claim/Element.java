package io.parley.client.internal.claim;

import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds the operations and the path of one member or key that a {@link Claim} uses. */
record Element(ElementLines lines, String key) {
  private static final Value EMPTY = new Value("text/plain", new byte[0]);

  /**
   * An element for a claim's own use. It is in the set that has the name of the claimed map, or the
   * other way round. So the caller has the right to it, and no reader of the claimed collection
   * sees it.
   */
  Element beside(String name) {
    CollectionType other = isMember() ? CollectionType.MAP : CollectionType.SET;
    return new Element(new ElementLines(lines.nodes(), other, lines.name(), Expiry.NEVER), name);
  }

  private boolean isMember() {
    return lines.type() == CollectionType.SET;
  }

  /** The condition that it has exactly the values with these stamps, in a read's order. */
  static Condition having(List<String> stamps) {
    return stamps.isEmpty() ? Condition.ABSENT : new Condition.Unchanged(String.join("+", stamps));
  }

  Operation writing(Optional<Value> value, Condition condition) {
    return lines.writing(key, value, condition);
  }

  /** Writes it without content, for a limited time. */
  Operation leasing(Duration time, Condition condition) {
    return lines
        .expiring(new Expiry.After(time))
        .writing(key, isMember() ? Optional.empty() : Optional.of(EMPTY), condition);
  }

  Operation removing(Condition condition) {
    return lines.removing(key, condition);
  }

  String path() {
    return (isMember() ? "sets/%s/members/%s" : "maps/%s/entries/%s/values")
        .formatted(Nodes.segment(lines.name()), Nodes.segment(key));
  }
}
