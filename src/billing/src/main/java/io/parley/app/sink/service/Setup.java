package io.parley.app.sink.service;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.service.sql.SqlTarget;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.Views;
import io.parley.crdt.InvalidInputException;
import io.parley.group.Group;
import io.parley.replica.internal.kind.Definition;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A sink's stored definition, together with the {@link Target} that this node has made from it, or
 * the reason why it could make none.
 *
 * @param definition null if this release cannot read it
 * @param target null if it cannot be read, or the settings forbid it
 * @param refusal why there is no target
 */
record Setup(
    Definition stored,
    @Nullable SinkDefinition definition,
    @Nullable Target target,
    @Nullable String refusal) {

  static Setup of(Definition stored, Sinks.Parts parts) {
    SinkDefinition definition;
    try {
      definition = following(SinkDefinition.read(stored.json()), parts.views());
    } catch (InvalidInputException e) {
      String why = "This node cannot read the definition, and may need an upgrade: ";
      return new Setup(stored, null, null, why + e.getMessage());
    }
    try {
      return new Setup(
          stored, definition, parts.targets().of(stored.name(), definition, parts), null);
    } catch (InvalidInputException e) {
      return new Setup(stored, definition, null, e.getMessage());
    }
  }

  private static SinkDefinition following(SinkDefinition sink, Views views) {
    return views.all().stream()
        .filter(one -> one.name().equals(sink.view()) && one.isServed())
        .findFirst()
        .map(one -> sink.following(one.definition()))
        .orElse(sink);
  }

  /**
   * Whether this setup must be made again, because its view was changed from a billing period on,
   * or was changed back.
   */
  boolean isOutdated(Views views) {
    if (definition == null || definition.view() == null || hasView(definition, views)) {
      return false;
    }
    return !following(SinkDefinition.read(stored.json()), views).equals(definition);
  }

  private static boolean hasView(SinkDefinition sink, Views views) {
    return views.all().stream()
        .filter(one -> one.name().equals(sink.view()) && one.isServed())
        .anyMatch(one -> one.definition().forTables().equals(sink.reads()));
  }

  /**
   * Another target for the table. A target is not thread-safe, and the sink's thread uses {@link
   * #target}.
   */
  SqlTarget newTable(Sinks.Parts parts) {
    return parts.targets().table(stored.name(), Objects.requireNonNull(definition), parts);
  }

  /** A definition that this node cannot read may have a table too. */
  boolean mayHaveTable() {
    return definition == null || definition.destination() instanceof SinkDefinition.Sql;
  }

  /** Whether it fills a table from a view with periods. */
  boolean hasBilledTable() {
    ViewDefinition view = definition == null ? null : definition.reads();
    return mayHaveTable() && view != null && view.period() != null;
  }

  /** Why this node must not deliver; null if it may. */
  @Nullable String problem(@Nullable Group group, Views views) {
    if (definition == null || target == null) {
      return refusal;
    }
    if (group == null || !Sinks.fits(group, definition)) {
      return "Concurrent changes have removed or replaced its consumer group. Put the definition again";
    }
    String view = definition.view();
    if (view != null && !hasView(definition, views)) {
      return "View \"%s\" was changed or deleted. Restore it, or delete the sink, drop its table and define it again"
          .formatted(view);
    }
    return null;
  }
}
