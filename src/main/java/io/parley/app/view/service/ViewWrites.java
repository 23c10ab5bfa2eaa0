package io.parley.app.view.service;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.VersionVector;
import io.parley.json.DefinitionJson;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflicts;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Definition;
import io.parley.replica.internal.StatementStreams;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the writes that define and delete views. Each also updates, in the same batch, the records
 * that depend on the definition. Thread-safe.
 */
final class ViewWrites {
  private final Views views;
  private final DefinitionService definitions;
  private final Supplier<RemovalSet.Expiries> expiries;
  private volatile BiConsumer<WriteBatch, String> onDeleting = (batch, name) -> {};

  ViewWrites(Views views, DefinitionService definitions, Supplier<RemovalSet.Expiries> expiries) {
    this.views = views;
    this.definitions = definitions;
    this.expiries = expiries;
  }

  void onDeleting(BiConsumer<WriteBatch, String> listener) {
    onDeleting = listener;
  }

  Write<DefinitionService.Stored> defining(String name, ViewDefinition definition) {
    for (StreamPattern one : definition.streams()) {
      // The parser cannot refuse this, because a signed statement may hold such a view.
      if (definition.period() != null && StatementStreams.holdsNotices(one.text())) {
        throw DefinitionJson.wrong(
            "streams", one.text(), "no stream of notices in a view with a period");
      }
    }
    return withClosingRecords(
        name,
        definition,
        definitions.putting(Views.KIND, name, definition.stored(), ViewLimits.VIEWS));
  }

  Write<Definition> deleting(String name) {
    Write<Definition> write =
        withClosingRecords(name, null, definitions.deleting(Views.KIND, name));
    return new Write<>(
        batch -> {
          Definition deleted = write.operation().stage(batch);
          onDeleting.accept(batch, name);
          new StoredFormulas(views, name).deleteAll(batch);
          return deleted;
        },
        write.bytes());
  }

  /**
   * Adds to a write the updates of {@link Overruns} and {@link DroppedVersions}. Retention waits
   * only for a view that is defined, so later statements must know what has expired while it was
   * not.
   */
  private <T> Write<T> withClosingRecords(
      String name, @Nullable ViewDefinition next, Write<T> write) {
    // Apply pending removals first. The change may discard the index, and only its rows can give
    // the traces of those removals.
    views.all().stream()
        .filter(view -> view.name().equals(name) && view.hasPeriods())
        .forEach(view -> view.reach(VersionVector.EMPTY));
    return new Write<>(
        batch -> {
          ViewDefinition before = Overruns.withPeriods(batch, name);
          DefinitionConflict settled = DefinitionConflicts.in(batch, Views.KIND, name).orElse(null);
          T result = write.operation().stage(batch);
          Overruns.redefined(batch, name, before, next, expiries.get());
          DroppedVersions.redefined(batch, name, before, next, settled);
          return result;
        },
        write.bytes());
  }
}
