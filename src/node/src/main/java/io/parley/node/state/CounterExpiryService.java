package io.parley.node.state;

import io.parley.node.error.UnknownNameException;
import io.parley.node.writer.Write;
import io.parley.replica.internal.CounterExpiry;
import java.util.Comparator;
import java.util.List;

/** Stores the rules by which idle counters expire. The cleaner applies them. Thread-safe. */
public record CounterExpiryService(DefinitionService definitions) {
  /** Each distinct idle time costs a scan of all counters and registers. */
  private static final int MAX_RULES = 100;

  /** By prefix. */
  public List<CounterExpiry> all() {
    return definitions.all(CounterExpiry.KIND).stream()
        .flatMap(definition -> CounterExpiry.of(definition).stream())
        .sorted(Comparator.comparing(CounterExpiry::prefix))
        .toList();
  }

  /** Creates or replaces the rule of a prefix. */
  public Write<DefinitionService.Stored> putting(CounterExpiry rule) {
    return definitions.putting(
        CounterExpiry.KIND, CounterExpiry.definitionName(rule.prefix()), rule.json(), MAX_RULES);
  }

  /** Deletes the rule of a prefix. Fails with an {@link UnknownNameException}. */
  public Write<?> deleting(String prefix) {
    String name = CounterExpiry.definitionName(prefix);
    Write<?> deletion = definitions.deleting(CounterExpiry.KIND, name);
    return new Write<>(
        batch -> {
          if (DefinitionService.present(batch, CounterExpiry.KIND, name).isEmpty()) {
            throw new UnknownNameException(
                "The prefix \"%s\" has no expiry at this node. List the expiries to see their prefixes"
                    .formatted(prefix));
          }
          return deletion.operation().stage(batch);
        },
        deletion.bytes());
  }
}
