package io.parley.app.sink.http;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.definition.DefinitionType;
import io.parley.api.definition.Definitions;
import io.parley.api.group.GroupRights;
import io.parley.api.problem.Confirmation;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.service.SinkStatus;
import io.parley.app.sink.service.Sinks;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.internal.kind.Definition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adapts sinks to the routes that all kinds of definitions share, and hides the sinks that the
 * caller may not see.
 *
 * @param only the sink that the request is about, so that no other's lag is counted; null for all
 * @param confirmation accepts the losses of a definition or a deletion
 */
record SinkType(Sinks sinks, Caller caller, @Nullable String only, Confirmation confirmation)
    implements DefinitionType {

  /** Lag and errors derive from all its streams, so a caller must be able to read them all. */
  static boolean isVisible(SinkStatus sink, Rights rights) {
    SinkDefinition definition = sink.definition();
    return definition == null
        ? rights.readsAllStreams()
        : GroupRights.readsStreams(rights, definition.patterns());
  }

  @Override
  public String kind() {
    return Sinks.KIND;
  }

  @Override
  public List<? extends Visible> visible() {
    return (only == null ? sinks.all() : List.of(sinks.status(only)))
        .stream()
            .filter(sink -> isVisible(sink, caller.rights()))
            .map(sink -> new SinkJson(sink, caller.rights(), caller.may(Role.ADMIN)))
            .toList();
  }

  /** The name of the sink's group. Fails alike if the sink is absent or hidden. */
  String group(String name) {
    return Sinks.groupOf(Definitions.find(kind(), visible(), name).stored().name());
  }

  @Override
  public Write<DefinitionService.Stored> putting(String name, String json) {
    return confirmation.guard(sinks.putting(name, json), () -> sinks.definitionLosses(name, json));
  }

  @Override
  public Write<Definition> deleting(String name) {
    return confirmation.guard(sinks.deleting(name), () -> sinks.deletionLosses(name));
  }
}
